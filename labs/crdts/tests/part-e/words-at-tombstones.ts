// Part E: two writers type where a character has just been removed.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { INTERLEAVING } from '../readings.ts';
import { expectRightSession, SYNC_ALL } from '../text-rules.ts';
import { edits, types } from './text-cases.ts';

export const wordsAtTombstones = labTest<Crdts>({
  id: 'E16',
  title: 'words stay whole where a character has been removed',
  reading: INTERLEAVING,
  guide:
    'First make E6 and E14 pass. A tombstone counts as a right child, also at the end of the text. Otherwise the first character of a word goes behind the tombstone, and the next one before it.',
  run: async (subject) => {
    // A wrong parent shows only with one of the two orders of siblings.
    for (const [first, other] of [
      ['e1', 'e3'],
      ['e3', 'e1'],
    ] as const) {
      for (const place of [0, 1]) {
        const steps = [
          edits(first, 0, 'ab'),
          edits(first, place, '', 1),
          ...SYNC_ALL,
          ...types('e2', place, 'xy', true),
          ...types(other, place, '12', true),
          ...SYNC_ALL,
        ];
        expectRightSession(subject.functions(), steps, ['xy', '12']);
      }
    }
  },
});
