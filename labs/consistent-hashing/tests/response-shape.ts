// Code with type errors runs, too. This rule ends a run at a malformed response, before a test reads its fields.

import { brief, invariant } from '@netsplit/harness';
import type { ConsistentHashing, Response } from '../contract.ts';

interface Field {
  readonly name: string;
  readonly shape: string;
  readonly fits: (value: unknown) => boolean;
  readonly advice: string;
}

function isTexts(value: unknown): boolean {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}

/** False for lists, maps and sets. */
function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !(Symbol.iterator in value);
}

const VALUES: Field = {
  name: 'values',
  shape: 'a list of strings',
  fits: isTexts,
  advice: 'List the values themselves, not their versions. If there is none, give `values: []`.',
};

const CONTEXT: Field = {
  name: 'context',
  shape: 'a list',
  fits: Array.isArray,
  advice: 'Before part F, give `context: []`. From then on, use contextOf of given.ts.',
};

const HINTS: Field = {
  name: 'hints',
  shape: 'an object with a list of strings for each keeper',
  fits: (value) => isRecord(value) && Object.values(value).every(isTexts),
  advice:
    'Without hints, as before part G, give `hints: {}`. With one, it looks like `hints: { n2: ["one"] }`.',
};

const MEMBERS: Field = {
  name: 'members',
  shape: 'a list of names',
  fits: isTexts,
  advice: 'Give `members: this.membersNow()`.',
};

const FIELDS: readonly (readonly [Response['kind'], ...Field[]])[] = [
  ['done'],
  ['refused'],
  ['stored'],
  ['found', VALUES, CONTEXT],
  ['kept', VALUES, HINTS, MEMBERS],
];

export const responsesFitTheContract = invariant<ConsistentHashing>(
  'a response has the fields of the type Response in contract.ts',
  (report) => (act) => {
    if (act.kind !== 'responded') return;
    const given: unknown = act.response;
    const response = isRecord(given) ? given : {};
    const [kind, ...fields] = FIELDS.find(([one]) => one === response['kind']) ?? [];
    if (kind === undefined) {
      report(`${act.node} answered ${act.id} with ${brief(given)}, which has no known \`kind\``);
      return;
    }
    const wrong = fields.find(({ name, fits }) => !fits(response[name]));
    if (wrong === undefined) return;
    const value = response[wrong.name];
    const flaw =
      value === undefined
        ? `lacks \`${wrong.name}\``
        : `has ${brief(value)} as \`${wrong.name}\`, instead of ${wrong.shape}`;
    report(`the answer '${kind}' of ${act.node} to ${act.id} ${flaw}`, act, wrong.advice);
  },
  {
    advice: `Respond with an object whose \`kind\` is one of ${FIELDS.map(([kind]) => `'${kind}'`).join(', ')}.`,
  },
);
