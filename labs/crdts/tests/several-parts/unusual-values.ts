// Parts A to C: data types get numbers of two digits and unusual strings, which random histories never draw.

import { type CalledFunctions, labTest } from '@netsplit/harness';
import type { Crdts, SetUpdate } from '../../contract.ts';
import { expectRightHistory } from '../advised-history.ts';
import { at, History } from '../history.ts';
import { DELTAS, REGISTERS, SETS } from '../readings.ts';
import { jsonLength } from '../sizes.ts';
import {
  add,
  ADD_WINS_SET,
  assign,
  DELTA_SET,
  MV_REGISTER,
  remove,
  SET_MAP,
  type Specification,
  told,
  TOMBSTONE_SET,
} from '../specifications.ts';
import { expectAnyElementToWork } from './any-text.ts';

const TWELVE = Array.from({ length: 12 }, (_, index) => `item${index + 1}`);

/** The tag of item12 begins like an earlier tag, and item10 begins like item1. Each remove must tell them apart, and 01 from 1. */
const SET_UPDATES: readonly SetUpdate[] = [
  ...TWELVE.map(add),
  remove('item12'),
  remove('item1'),
  add(''),
  remove(''),
  add('Item2'),
  remove('Item2'),
  add('1'),
  remove('01'),
];

function expectRightSet(functions: CalledFunctions<Crdts>, type: Specification): void {
  const steps = SET_UPDATES.map((update) =>
    at('a', type === SET_MAP ? { ...update, key: 'home' } : update),
  );
  const history = new History(functions, type, steps);
  const story = (step: number): string =>
    [
      `in ${type.name}, replica a adds item1 to item${Math.min(step, TWELVE.length)}`,
      ...SET_UPDATES.slice(TWELVE.length, step).map(
        ({ kind, element }) => `${kind}s ${told(element)}`,
      ),
    ].join(', then ');
  for (let step = 1; step <= steps.length; step++)
    history.expectRight(history.after(step), `${story(step)}. Its state`);
  const step = SET_UPDATES.findIndex(({ element }) => element === '') + 1;
  history.expectRight(
    history.merge(history.after(step), history.after(step)),
    `${story(step)}. The merge of its state with a copy`,
  );
  const [old, last] = [history.after(9), history.after(-1)];
  for (const merged of [history.merge(old, last), history.merge(last, old)])
    history.expectRight(
      merged,
      `${story(steps.length)}. The merge of its state with that after the 9th add`,
    );
}

/** A design that keeps plain numbers after a gap needs this many to exceed the limit. */
const MANY_DOTS = 55;

function expectManyDotsToClose(functions: CalledFunctions<Crdts>): void {
  const adds = Array.from({ length: MANY_DOTS }, () => at('a', add('milk')));
  const history = new History(functions, DELTA_SET, adds);
  const deltas = history.versions.slice(3).map(({ delta, seen }) => ({
    state: functions.need(delta, 'deltaSet returned no delta'),
    seen,
  }));
  // The last merge closes the only gap, and no later one can finish its work.
  const all = history.merge(...deltas.toReversed(), history.after(2));
  const name = `replica a adds milk ${MANY_DOTS} times. The merge of its deltas from the last to the third, and of its state after the second add,`;
  history.expectRight(all, name);
  const excess = jsonLength(all.state) - jsonLength(history.after(-1).state);
  functions.expect(
    excess <= 100,
    `${name} has no gap, but is ${excess} characters larger than the state of a; 100 are allowed`,
  );
}

/** The dot of tea lies between two dots of milk. Both are in the context of one delta. */
function expectDotBetweenToStay(functions: CalledFunctions<Crdts>): void {
  expectRightHistory(functions, DELTA_SET, {
    steps: [at('a', add('milk')), at('a', add('tea')), at('a', add('milk'))],
    advice:
      'The context of the last delta has the old and the new dot of milk, and no dot between them. If you keep ranges, join two only if they touch.',
  });
}

export const tenthWrite = labTest<Crdts>({
  id: 'A13',
  title: 'the tenth write of a multi-value register replaces the earlier ones',
  reading: REGISTERS,
  guide: 'First make A5 pass. Compare versions as numbers. As text, 10 sorts before 9.',
  run: async (subject) => {
    const writes = TWELVE.map((value) => at('a', assign(value)));
    const history = new History(subject.functions(), MV_REGISTER, writes);
    const [old, last] = [history.after(9), history.after(-1)];
    for (const merged of [history.merge(old, last), history.merge(last, old)])
      history.expectRight(
        merged,
        'replica a writes item1 to item12. The merge of its state with that after the 9th write',
      );
  },
});

export const unusualElements = labTest<Crdts>({
  id: 'B12',
  title: 'sets and maps stay right with twelve adds, similar elements and the empty string',
  reading: SETS,
  guide:
    'Compare the numbers of tags and dots as numbers: as text, 10 sorts before 9. Compare whole tags and elements: item1 is neither item10 nor Item1, and 1 is not 01. The empty string is an element, too.',
  run: async (subject) => {
    for (const type of [TOMBSTONE_SET, ADD_WINS_SET, SET_MAP])
      expectRightSet(subject.functions(), type);
  },
});

export const unusualDeltas = labTest<Crdts>({
  id: 'C14',
  title: 'deltas stay right and small with many dots, similar elements and the empty string',
  reading: DELTAS,
  guide:
    'First make B12 and C9 pass. Sort the dots after a gap as numbers: sort() without a function puts 10 before 2. The empty string is an element, too.',
  run: async (subject) => {
    expectRightSet(subject.functions(), DELTA_SET);
    expectAnyElementToWork(subject.functions(), DELTA_SET);
    expectManyDotsToClose(subject.functions());
    expectDotBetweenToStay(subject.functions());
  },
});
