// Scenes of E12: many changes wait, or changes wait for long. One change frees all of them at once, because a long chain would take
// cubic time in right code that searches its tree for each waiting change.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { BACKSPACE } from '../../given.ts';
import { play, type TestStep } from '../isolated-session.ts';
import { edits, gets } from './text-cases.ts';

/** More than the usual limits of a queue or of tries: 100, 128, 200 and 256. */
const MANY = 260;

const countOf = (character: string, text: string): number => text.split(character).length - 1;
const numbersUpTo = (last: number): number[] =>
  Array.from({ length: last }, (_, index) => index + 1);

/** The text of e2, which gets the long insert of e1 after the edits that need it. */
function textAfterWait(functions: CalledFunctions<Crdts>, steps: readonly TestStep[]): string {
  const [text = ''] = play(functions, [
    edits('e1', 0, 'a'.repeat(MANY)),
    ...steps,
    ...gets('e2', ...numbersUpTo(MANY), 0),
    { kind: 'read', replica: 'e2' },
  ]).texts;
  return text;
}

export function expectAnyNumberToWait(functions: CalledFunctions<Crdts>): void {
  const inserts = numbersUpTo(MANY).map((place) => edits('e1', MANY + 1 - place, 'b'));
  const removes: TestStep = { kind: 'type', replica: 'e1', at: MANY, keys: BACKSPACE.repeat(MANY) };
  for (const [steps, act, expected] of [
    [inserts, 'inserts a "b" behind each "a"', 'ab'.repeat(MANY)],
    [[removes], 'removes each "a"', ''],
  ] as const) {
    const text = textAfterWait(functions, steps);
    functions.expect(
      text === expected,
      `e1 inserts ${MANY} times "a" in one edit, and then ${act} in an edit of its own. e2 gets the first change last. It has ${countOf('a', text)} times "a" and ${countOf('b', text)} times "b", instead of ${expected === '' ? 'no text' : `${MANY} times "ab"`}`,
      undefined,
      'First make E3 pass. Keep every early insert and every early remove, however many wait. A change may never arrive again.',
    );
  }
}

export function expectWaitToOutlastOthers(functions: CalledFunctions<Crdts>): void {
  const [text = ''] = play(functions, [
    edits('e1', 0, 'a'),
    edits('e1', 1, 'b'),
    edits('e1', 0, '', 1),
    { kind: 'type', replica: 'e3', at: 0, keys: 'x'.repeat(MANY) },
    ...gets('e2', ...numbersUpTo(MANY + 2), 0),
    { kind: 'read', replica: 'e2' },
  ]).texts;
  const rest = text.replaceAll('x', '');
  functions.expect(
    rest === 'b' && countOf('x', text) === MANY,
    `e1 inserts "a", inserts "b" behind it, and removes "a". e3 types ${MANY} times "x". e2 gets the last two changes of e1, then those of e3, and then the first change. It has "${rest}" and ${countOf('x', text)} times "x", instead of "b" and ${MANY} times "x"`,
    undefined,
    'First make E3 pass. Never give up on an early change, however many other changes arrive while it waits. It may never arrive again.',
  );
}
