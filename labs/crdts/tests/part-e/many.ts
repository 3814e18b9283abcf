// Part E: a writer has more characters than a random session gives it.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { play, type TestStep } from '../isolated-session.ts';
import { FUGUE } from '../readings.ts';
import { told } from '../specifications.ts';
import { expectAnyNumberToWait, expectWaitToOutlastOthers } from './long-waits.ts';
import { edits, gets } from './text-cases.ts';
import { expectRightSession } from '../text-rules.ts';
import { expectWaitToChangeNothing } from './while-waiting.ts';

const LINE = 'abcdefghijklmnopqrstuvwxy'.repeat(4);
const TWELVE = LINE.slice(0, 12);

export const longWait = labTest<Crdts>({
  id: 'E12',
  title: 'a hundred changes arrive backwards or shuffled, and any number may wait',
  reading: FUGUE,
  guide:
    'First make E3 pass. Keep every early change. Each change that you apply may free another one, so go on until none is free.',
  run: async (subject) => {
    const functions = subject.functions();
    const backwards = Array.from({ length: LINE.length }, (_, index) => index).toReversed();
    // These need dozens of passes over the waiting changes, in either direction.
    const shuffled = backwards.map((index) => (37 * index) % LINE.length);
    for (const [order, how] of [
      [backwards, 'from the last to the first'],
      [shuffled, 'shuffled, with the first one last'],
    ] as const) {
      const steps: readonly TestStep[] = [
        { kind: 'type', replica: 'e1', at: 0, keys: LINE },
        ...gets('e2', ...order),
        { kind: 'read', replica: 'e2' },
      ];
      const [text = ''] = play(functions, steps).texts;
      functions.expect(
        text === LINE,
        `e1 types ${LINE.length} letters, and e2 gets the changes ${how}. e2 has ${told(text)} instead of ${told(LINE)}`,
      );
    }
    expectAnyNumberToWait(functions);
    expectWaitToOutlastOthers(functions);
  },
});

export const longIds = labTest<Crdts>({
  id: 'E13',
  title: 'ids stay unique when numbers and names have two digits',
  reading: FUGUE,
  guide:
    'First make E4 pass. Compare the numbers of ids as numbers: as text, 10 sorts before 9. Keep the name and the number apart: e1 with 11 is not e11 with 1.',
  run: async (subject) => {
    expectRightSession(subject.functions(), [
      edits('e1', 0, TWELVE),
      { kind: 'restart', replica: 'e1' },
      edits('e1', 1, 'xy'),
      { kind: 'sync', replica: 'e2' },
    ]);
    expectRightSession(subject.functions(), [
      edits('e1', 0, TWELVE),
      edits('e11', 0, 'xy'),
      { kind: 'sync', replica: 'e1' },
      { kind: 'sync', replica: 'e11' },
    ]);
    // The next ids of the two writers have the same digits, and their characters become siblings.
    const exchange = ['e1', 'e11'].map((replica) => ({ kind: 'sync', replica }) as const);
    expectRightSession(subject.functions(), [
      edits('e1', 0, TWELVE.slice(0, 11)),
      edits('e11', 0, 'x'),
      ...exchange,
      edits('e1', 0, 'y'),
      edits('e11', 0, 'z'),
      ...exchange,
    ]);
  },
});

export const sharedWait = labTest<Crdts>({
  id: 'E15',
  title: 'several changes wait for one character, and one change waits for several',
  reading: FUGUE,
  guide:
    'First make E3 pass. Keep a list of the early changes that need a character, and not only the latest one. A remove must reach each of its characters, whichever arrives last. Two early changes of one writer may have the same counter, because a remove needs no new id.',
  run: async (subject) => {
    const functions = subject.functions();
    const start = [edits('e1', 0, 'a'), ...gets('e2', 0), edits('e2', 1, 'x')];
    expectRightSession(functions, [
      ...start,
      edits('e1', 1, 'b'),
      edits('e1', 0, '', 1),
      ...gets('e3', 1, 2, 3, 0),
    ]);
    expectRightSession(functions, [
      ...start,
      ...gets('e1', 1),
      edits('e1', 0, '', 2),
      ...gets('e3', 0, 2, 1),
    ]);
    // Only the middle of the removed range is missing.
    expectRightSession(functions, [
      edits('e1', 0, 'ab'),
      ...gets('e2', 0),
      edits('e2', 1, 'x'),
      ...gets('e1', 1),
      edits('e1', 0, '', 3),
      ...gets('e3', 0, 2, 1),
    ]);
    // A remove needs no new id, so the counter of e1 does not tell these early changes apart.
    expectRightSession(functions, [
      edits('e1', 0, 'ab'),
      edits('e1', 0, '', 1),
      edits('e1', 1, 'c'),
      ...gets('e3', 1, 2, 0),
    ]);
    // A remove may name consecutive ids as one range, of which only one end has arrived.
    for (const order of [
      [0, 2, 1],
      [1, 2, 0],
    ]) {
      expectRightSession(functions, [
        edits('e1', 0, 'a'),
        edits('e1', 1, 'b'),
        edits('e1', 0, '', 2),
        ...gets('e3', ...order),
      ]);
    }
    expectWaitToChangeNothing(functions);
  },
});
