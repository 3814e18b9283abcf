// Names and keys that go wrong when code takes a text apart, tidies it, or looks it up in a plain object.

import type { Functions } from '../contract.ts';
import type { Membership } from '../given.ts';
import { type Called, expectOneEach } from './placement.ts';

interface Case {
  readonly names: readonly string[];
  readonly keys: readonly string[];
  readonly advice?: string;
}

const PLAIN_NAMES = ['a', 'b', 'c', 'd'];
const PLAIN_KEYS = Array.from({ length: 40 }, (_, index) => `k${index + 1}`);

/** The plain case is first. So the advice of the others reaches only code that is right for plain texts. */
const CASES: readonly Case[] = [
  { names: PLAIN_NAMES, keys: PLAIN_KEYS },
  {
    names: ['db#1', '10.0.0.7:8080', 'Rack 2/a|b', 'eu-west_1,c'],
    keys: PLAIN_KEYS,
    advice:
      'Your answers are right for plain names. A name may contain #, a colon, a space or any other sign. Keep each name whole, in a field of its own: do not cut it out of a longer text such as the name of a point.',
  },
  {
    names: ['n1', 'n10', 'n100', '1', '01'],
    keys: PLAIN_KEYS,
    advice:
      'Your answers are right for plain names. Here some names are part of others, and some look like numbers. Compare whole names, as texts: includes on a text also finds n1 in n10.',
  },
  {
    names: ['constructor', '__proto__', 'toString', 'a'],
    keys: PLAIN_KEYS,
    advice:
      "Your answers are right for plain names. Every plain object seems to have 'constructor', '__proto__' and 'toString' already. Keep what you know about members in a Map or a Set.",
  },
  {
    names: PLAIN_NAMES,
    keys: PLAIN_KEYS.map((key) => ` ${key.toUpperCase()}#a:b,c `),
    advice:
      'Your answers are right for plain keys. Use the key as it is: its capitals, signs and spaces count, also at its ends.',
  },
  {
    names: PLAIN_NAMES,
    keys: PLAIN_KEYS.map((key) => `${key} caf\u00e9 cafe\u0301`),
    advice:
      'Your answers are right for plain keys. This key spells é in two ways: as one character, and as e with an accent behind it. Hash the key as it is: normalize() changes its bytes, and so its place.',
  },
];

type Scheme = (membership: Membership, keys: readonly string[]) => readonly unknown[];

/** Fails the test unless `ask`, which calls the function under test, agrees with `right` for all these texts. */
export function expectAnyNames(
  functions: Called,
  by: keyof Functions,
  ask: Scheme,
  right: Scheme,
): void {
  for (const { names, keys, advice } of CASES) {
    // No points share a place on this ring, so the names decide no tie.
    const membership = { bits: 53, points: 8, members: names.map((name) => ({ name })) };
    const answers = ask(membership, keys);
    expectOneEach(functions, by, answers, keys, advice);
    for (const [index, expected] of right(membership, keys).entries()) {
      const [is, should] = [JSON.stringify(answers[index]), JSON.stringify(expected)];
      if (is === should) continue;
      functions.expect(
        false,
        `the members are ${JSON.stringify(names)}. For the key ${JSON.stringify(keys[index])}, ${by} says ${is} instead of ${should}`,
        answers,
        advice,
      );
    }
  }
}
