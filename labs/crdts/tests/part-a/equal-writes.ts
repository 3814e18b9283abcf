// Part A: two writes of a register have the same string, and stay two writes.

import { at, examplesOf, merges } from '../history.ts';
import { REGISTERS } from '../readings.ts';
import { assign, MV_REGISTER } from '../specifications.ts';

const [red, blue] = [assign('red'), assign('blue')];

export const equalWrites = examplesOf(
  MV_REGISTER,
  {
    id: 'A16',
    title: 'two writes of the same string stay two writes, and the value has each string once',
    reading: REGISTERS,
    guide:
      'First make A5 pass. A write gets a new version even if the register has its string. Merge tells writes apart by their versions, and only the method value drops equal strings.',
  },
  [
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
    // A plain object that tracks equal strings seems to have this one already.
    [at('a', assign('constructor'))],
  ],
);
