// Parts B and C: an old state arrives after a newer one, or an element has an old dot when it is added again.

import { labTest } from '@netsplit/harness';
import type { Crdts, SetUpdate } from '../../contract.ts';
import { at, History, merges, toldSteps } from '../history.ts';
import { DELTAS, SETS } from '../readings.ts';
import { jsonLength } from '../sizes.ts';
import { add, ADD_WINS_SET, DELTA_SET, remove, SET_MAP } from '../specifications.ts';

export const oldContext = labTest<Crdts>({
  id: 'B15',
  title: 'an old state does not make a context forget a dot',
  reading: SETS,
  guide:
    'First make B3 and B5 pass. Merge takes the maximum of each entry of the two contexts. With a lower entry, a replica takes a removed dot for a new one, and uses a dot again.',
  run: async (subject) => {
    for (const type of [ADD_WINS_SET, SET_MAP]) {
      const atA = (update: SetUpdate) =>
        at('a', type === SET_MAP ? { ...update, key: 'home' } : update);
      const steps = [
        ...[add('milk'), add('tea'), remove('tea')].map(atA),
        merges('a', 2),
        merges('a', 2),
        atA(add('jam')),
        merges('a', 4),
      ];
      new History(subject.functions(), type, steps).expectValues(
        (step) => `in ${type.name}, ${toldSteps(steps.slice(0, step)).join('; ')}. Now `,
      );
    }
  },
});

export const repeatedAdds = labTest<Crdts>({
  id: 'C17',
  title: 'the delta of an add replaces the older dots of its element',
  reading: DELTAS,
  guide:
    'First make C2 pass. The context of the delta of an add has the new dot, and the dots that the element had before.',
  run: async (subject) => {
    const functions = subject.functions();
    const adds = Array.from({ length: 40 }, () => at('a', add('milk')));
    const history = new History(functions, DELTA_SET, adds);
    history.expectRight(history.after(-1), 'replica a adds milk 40 times. Its state');
    const growth = jsonLength(history.after(-1).state) - jsonLength(history.after(2).state);
    functions.expect(
      growth <= 100,
      `replica a adds milk 40 times. Its state grew by ${growth} characters after the second add; 100 are allowed`,
    );
    const round = [at('a', add('milk')), merges('b'), at('b', add('milk')), merges('a')];
    const turns = new History(functions, DELTA_SET, Array.from({ length: 20 }, () => round).flat());
    const story =
      'replicas a and b take turns: each adds milk 20 times, and the other merges its state';
    turns.expectRight(turns.after(-1), `${story}. The last state`);
    const excess =
      jsonLength(turns.after(-1).state) - jsonLength(turns.after(2 * round.length).state);
    functions.expect(
      excess <= 100,
      `${story}. The state of a grew by ${excess} characters after the second round; 100 are allowed`,
      undefined,
      'First make C2 pass. Each replica numbers its own dots 1, 2, 3, whatever the numbers of the others are: a skipped number is a gap that never closes. An add also replaces the dots that other replicas gave its element.',
    );
  },
});
