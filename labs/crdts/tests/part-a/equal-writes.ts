// Part A: two writes of a register have the same string, and stay two writes. A string may be any text.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { expectRightHistory } from '../advised-history.ts';
import { at, History, merges, toldSteps } from '../history.ts';
import { REGISTERS } from '../readings.ts';
import { PUNCTUATED } from '../several-parts/any-text.ts';
import { assign, LWW_REGISTER, MV_REGISTER } from '../specifications.ts';
import { expectOneWinner } from './similar-writes.ts';

const [red, blue] = [assign('red'), assign('blue')];

const EQUAL_STRINGS = [
  [at('a', red), merges('b'), at('b', red), at('a', blue), merges('b')],
  // c needs both concurrent writes, whichever is replaced.
  ...['a', 'b'].map((writer) => [
    at('a', red),
    at('b', red),
    merges('c'),
    merges('c', 2),
    at(writer, blue),
    merges('c'),
  ]),
];

const STRINGS = [
  [
    'constructor',
    'Every plain object inherits `constructor`, so object[name] finds it. Drop equal strings with a Set.',
  ],
  [
    PUNCTUATED,
    'A string may contain any separator. Keep it apart from its timestamp or version, and from other strings.',
  ],
] as const;

export const equalWrites = labTest<Crdts>({
  id: 'A16',
  title: 'two writes of the same string stay two writes, and a register takes any string',
  reading: REGISTERS,
  guide:
    'First make A5 pass. A write gets a new version even if the register has its string. Merge tells writes apart by their versions, and only the method value drops equal strings.',
  run: async (subject) => {
    const functions = subject.functions();
    for (const steps of EQUAL_STRINGS) {
      new History(functions, MV_REGISTER, steps).expectValues(
        (step) => `${toldSteps(steps.slice(0, step)).join('; ')}. Now `,
      );
    }
    for (const [value, advice] of STRINGS) {
      const steps = [at('a', assign(value)), at('b', red), merges('a')];
      for (const type of [MV_REGISTER, LWW_REGISTER])
        expectRightHistory(functions, type, { steps, advice });
    }
    expectOneWinner(
      functions,
      [at('a', red), at('b', assign('Red'))],
      'Let the names of the replicas decide between equal timestamps. If the strings decide, compare them exactly, with < and >.',
    );
  },
});
