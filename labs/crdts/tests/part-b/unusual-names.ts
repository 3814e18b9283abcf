// Part B: a key or an element has a name that every plain object inherits, or has punctuation. A key is empty.

import { type CalledFunctions, labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { at, History, merges, toldSteps } from '../history.ts';
import { SETS } from '../readings.ts';
import { addedAndRemoved, expectAnyElementToWork, SEPARATORS } from '../several-parts/any-text.ts';
import { add, ADD_WINS_SET, remove, SET_MAP, told, TOMBSTONE_SET } from '../specifications.ts';

const NAME = 'constructor';

const HISTORIES = [
  [SET_MAP, addedAndRemoved({ ...add('milk'), key: NAME }, { kind: 'clear', key: NAME })],
  [SET_MAP, addedAndRemoved({ ...add(NAME), key: 'home' }, { ...remove(NAME), key: 'home' })],
] as const;

/** With a separator between key and element, two different pairs give the same string. */
function expectPairsToStayApart(functions: CalledFunctions<Crdts>): void {
  const history = new History(functions, SET_MAP, []);
  for (const mark of SEPARATORS) {
    const one = { ...add('shop'), key: `home${mark}work` };
    const other = { ...add(`work${mark}shop`), key: 'home' };
    const both = history.update([history.update([], at('a', one))], at('a', other));
    const { value, result } = both;
    const expected = told({ [one.key]: [one.element], [other.key]: [other.element] });
    functions.expect(
      told(value) === expected,
      `in setMap, a adds "${one.element}" under "${one.key}", and "${other.element}" under "${other.key}". Its state has the value ${told(value)} instead of ${expected}`,
      result,
      'First make B5 pass. A key and an element may contain any separator. Keep the two apart, or join them with JSON.stringify([key, element]).',
    );
    const cleared = history.update([both], at('a', { kind: 'clear', key: other.key }));
    const rest = told({ [one.key]: [one.element] });
    functions.expect(
      told(cleared.value) === rest,
      `in setMap, a has the keys "${one.key}" and "${other.key}", and clears "${other.key}". Its state has the value ${told(cleared.value)} instead of ${rest}`,
      cleared.result,
      'First make B5 pass. A clear compares whole keys. One key may begin with another one and a separator.',
    );
  }
}

function expectEmptyKeyToCount(functions: CalledFunctions<Crdts>): void {
  const history = new History(functions, SET_MAP, [
    at('a', { ...add('milk'), key: '' }),
    at('b', { ...add('tea'), key: 'home' }),
    merges('b', 1),
    at('b', { kind: 'clear', key: '' }),
  ]);
  const added = 'in setMap, a adds milk under the key ""';
  const merged = `${added}. b adds tea under "home", and merges the state of a`;
  for (const [step, story, expected] of [
    [1, added, { '': ['milk'] }],
    [3, merged, { '': ['milk'], home: ['tea'] }],
    [4, `${merged}. Then it clears the key ""`, { home: ['tea'] }],
  ] as const) {
    const { value, result } = history.after(step);
    functions.expect(
      told(value) === told(expected),
      `${story}. Its state has the value ${JSON.stringify(value)} instead of ${JSON.stringify(expected)}`,
      result,
      'First make B5 pass. The empty string is a key, too, but `if (key)` takes it for a missing one.',
    );
  }
}

export const unusualNames = labTest<Crdts>({
  id: 'B14',
  title: 'a key or an element may be called constructor, or contain punctuation',
  reading: SETS,
  guide:
    "First make B1, B3 and B5 pass. Every plain object inherits `constructor`, so object[name] and `name in object` find it. Ask with Object.hasOwn, or keep lists of pairs. Build the map's value with Object.fromEntries.",
  run: async (subject) => {
    for (const type of [TOMBSTONE_SET, ADD_WINS_SET])
      expectAnyElementToWork(subject.functions(), type);
    for (const [type, steps] of HISTORIES) {
      new History(subject.functions(), type, steps).expectValues(
        (step) => `in ${type.name}, ${toldSteps(steps.slice(0, step)).join('; ')}. Now `,
      );
    }
    expectPairsToStayApart(subject.functions());
    expectEmptyKeyToCount(subject.functions());
  },
});
