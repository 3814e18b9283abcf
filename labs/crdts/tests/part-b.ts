import { labTest, type LabTest } from '@netsplit/harness';
import type { Crdts } from '../contract.ts';
import { expectRightHistory } from './advised-history.ts';
import { leftoversIn } from './causes/growth.ts';
import { adviceOnDots } from './causes/wrong-dots.ts';
import { at, examplesOf, History, lawsOf, merges, type Step } from './history.ts';
import { SETS } from './readings.ts';
import { addWinsAcrossACut, setsConverge, setsInEveryRun } from './set-replicas.ts';
import { jsonLength } from './sizes.ts';
import {
  add,
  ADD_WINS_SET,
  remove,
  SET_MAP,
  TOMBSTONE_SET,
  type Update,
} from './specifications.ts';

const [milk, noMilk, tea] = [add('milk'), remove('milk'), add('tea')];

const SET_EXAMPLES: readonly (readonly Step[])[] = [
  [at('a', milk), at('a', noMilk), at('a', milk), merges('a', 1)],
  // A remove arrives, and then an old state that still has the element.
  [at('a', milk), merges('b'), at('a', noMilk), merges('b'), merges('a'), merges('a', 4)],
  // The add of an element that is already there wins over a concurrent remove.
  [at('a', milk), merges('b'), at('a', milk), at('b', noMilk, 9), merges('a'), merges('b', 2)],
  // The second add leaves the value as it is. The add after it must not get its tag.
  [at('a', milk), at('a', milk), merges('b'), at('b', noMilk), at('a', tea), merges('b')],
  // Both sides of the last merge have the element, and each has removed the other side's add.
  [
    at('a', milk),
    at('b', milk),
    at('a', noMilk),
    at('b', noMilk),
    merges('a', 2),
    merges('b', 4),
    merges('a'),
  ],
  // c needs the dots of both concurrent adds, whichever is removed.
  ...['a', 'b', 'c'].map((remover) => [
    at('a', milk),
    at('b', milk),
    merges('c'),
    merges('c', 2),
    at(remover, noMilk),
    merges('c'),
  ]),
];

const under = (key: string, update: Update): Update => ({ ...update, key }) as Update;
const clear = (key: string): Update => ({ kind: 'clear', key });

export const partB: readonly LabTest[] = [
  examplesOf(
    TOMBSTONE_SET,
    {
      id: 'B1',
      title: 'with tombstones, a remove cancels only the adds that it has seen',
      reading: SETS,
      guide:
        'In sets.ts, give every add a new tag. A remove makes tombstones of the tags that it sees, and a tombstone stays for ever.',
    },
    SET_EXAMPLES,
  ),
  lawsOf(TOMBSTONE_SET, {
    id: 'B2',
    title: 'the set with tombstones obeys the laws of merge',
    reading: SETS,
    guide:
      'Merge is the union of the adds and the union of the tombstones. Check that no two adds can get the same tag.',
  }),
  labTest<Crdts>({
    id: 'B3',
    title: 'with a causal context, a remove cancels only the adds that it has seen',
    reading: SETS,
    guide:
      'Every add gets a new dot. Merge dot by dot: a dot stays if both sides have it, or if the context of the other side lacks it.',
    run: async (subject) => {
      for (const steps of SET_EXAMPLES)
        expectRightHistory(subject.functions(), ADD_WINS_SET, { steps, advice: adviceOnDots });
    },
  }),
  lawsOf(ADD_WINS_SET, {
    id: 'B4',
    title: 'the set with a causal context obeys the laws of merge',
    reading: SETS,
    guide:
      'Write down the dots and the context of both merged states. Decide about each dot with the contexts from before the merge. Skip no merge because one context covers the other: a remove adds no dot.',
  }),
  examplesOf(
    SET_MAP,
    {
      id: 'B5',
      title: 'a cleared key keeps only the elements that were added concurrently',
      reading: SETS,
      guide:
        'Every add gets a new dot, even if its key has the element. Merge as in B3, with one causal context for the whole map. That holds for a key that only one side has, too: the other side may have cleared it. An add, a remove or a clear drops only dots under exactly its key, and leaves the context as it is. So skip no merge because one context covers the other.',
    },
    [
      [
        at('a', under('home', milk)),
        merges('b'),
        at('b', under('home', tea)),
        at('a', clear('home')),
        merges('b'),
        merges('a', 2),
      ],
      [
        at('a', under('home', milk)),
        at('a', clear('home')),
        at('a', under('home', tea)),
        merges('a', 2),
      ],
      [at('a', under('home', milk)), at('a', under('work', milk)), at('a', under('home', noMilk))],
      [at('a', under('home', milk)), merges('b'), at('b', under('work', milk))],
      // A key and an element that are joined into one string must come apart again.
      [at('a', under('homework', tea)), at('a', clear('home'))],
      [at('a', under('at 9:30', add('tea: 1/2 kg, green'))), at('a', clear('at 9'))],
      ...SET_EXAMPLES.map((steps) =>
        steps.map((step) =>
          'update' in step ? at(step.replica, under('home', step.update)) : step,
        ),
      ),
    ],
  ),
  lawsOf(SET_MAP, {
    id: 'B6',
    title: 'the map of sets obeys the laws of merge',
    reading: SETS,
    guide:
      'First make B5 pass: all keys share one causal context, which a clear leaves as it is. Merge a key that one side lacks as if it had an empty set there. Leave keys without elements out of the value.',
  }),
  labTest<Crdts>({
    id: 'B7',
    title: 'removed elements, cleared keys and repeated adds leave nothing behind',
    reading: SETS,
    guide:
      'After these rounds, a state needs only milk with its latest dot, and one version vector with a number for each replica.',
    run: async (subject) => {
      const functions = subject.functions();
      for (const type of [ADD_WINS_SET, SET_MAP]) {
        const steps = Array.from({ length: 40 }, (_, round) => {
          const name = `item${round}`;
          return type === SET_MAP
            ? [
                at('a', under('home', milk)),
                at('a', under(name, tea)),
                merges('b'),
                at('b', clear(name)),
                merges('a'),
              ]
            : [at('a', milk), at('a', add(name)), merges('b'), at('b', remove(name)), merges('a')];
        });
        const history = new History(functions, type, steps.flat());
        const story =
          type === SET_MAP
            ? 'in each of 40 rounds, a adds milk under home and tea under a new key of setMap, and b clears the new key'
            : 'in each of 40 rounds, a adds milk and a new item to addWinsSet, and b removes the item';
        history.expectRight(history.after(-1), `${story}. The last state`);
        // Only merges can rid b of the older dots of milk.
        for (const [back, replica] of ['a', 'b'].entries()) {
          const [early, last] = [history.after(10 - back).state, history.after(-1 - back).state];
          const growth = jsonLength(last) - jsonLength(early);
          functions.expect(
            growth <= 100,
            `${story}. The state of ${replica} grew by ${growth} characters after the second round; 100 are allowed${leftoversIn(early, last)}`,
          );
        }
      }
    },
  }),
  addWinsAcrossACut('set', {
    id: 'B8',
    title: 'an add wins across a partition, and no dot is used again after a restart',
    reading: SETS,
    guide:
      'SetReplica is your replica of part A around the set of B3. First make A8 to A11, B3 and B4 pass.',
  }),
  setsConverge('set', {
    id: 'B9',
    title: 'sets reach the right elements after loss, copies, partitions and crashes',
    reading: SETS,
    guide:
      'First make B4 and B8 pass. Then follow the dot of the named element through the run. If the state is right in the end, only the output is missing: a set can change and keep its size.',
  }),
  setsInEveryRun('set', {
    id: 'B10',
    title: 'in every short run, a set shows only values that its writer has had',
    reading: SETS,
    guide: 'First make B8 pass. Then look for the old state or the restart in the run.',
  }),
];
