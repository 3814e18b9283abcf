// Part E: edits beside a tombstone that only a long or a lucky random session has.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { FUGUE } from '../readings.ts';
import { expectTombstonesToCount } from './concurrent-tombstones.ts';
import { expectSameLettersToBeNew } from './same-letters.ts';
import { edits } from './text-cases.ts';
import { expectRightSession, SYNC_ALL } from '../text-rules.ts';

export const besideTombstones = labTest<Crdts>({
  id: 'E14',
  title: 'an edit finds its place where a character has been removed',
  reading: FUGUE,
  guide:
    'First make E2 pass. A tombstone counts as a right child, and as the next character of the walk. Apply the inserts of a change even if its removes have been applied before.',
  run: async (subject) => {
    // A wrong parent shows only with one of the two orders of siblings.
    for (const [one, other] of [
      ['e1', 'e2'],
      ['e2', 'e1'],
    ] as const) {
      for (const last of [
        [edits(one, 1, '', 1), ...SYNC_ALL, edits(other, 1, 'x')],
        [edits(one, 1, 'x', 1), ...SYNC_ALL, edits(other, 1, 'y')],
        [...SYNC_ALL, edits(one, 1, 'x', 1), edits(other, 1, 'y', 1)],
      ]) {
        const start = [edits(one, 0, 'c'), edits(one, 0, 'ab')];
        expectRightSession(subject.functions(), [...start, ...last, ...SYNC_ALL]);
      }
    }
    for (const at of [0, 1, 2]) {
      expectRightSession(
        subject.functions(),
        [
          edits('e1', 0, 'abc'),
          ...SYNC_ALL,
          edits('e1', at, '', 1),
          edits('e2', 0, '', 3),
          ...SYNC_ALL,
        ],
        [],
        'Two writers may remove the same character. Go on with the other characters of a remove when one of them is a tombstone already.',
      );
    }
    expectTombstonesToCount(subject.functions());
    expectSameLettersToBeNew(subject.functions());
  },
});
