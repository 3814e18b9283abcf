import { type CalledFunctions, functionProperty, labTest, type LabTest } from '@netsplit/harness';
import fc from 'fast-check';
import type { Crdts } from '../contract.ts';
import { SETTLE_MS } from '../given.ts';
import { causeOfLargeMessage } from './causes/large-message.ts';
import { at, histories, History, severalWriters, type Step, toldSteps } from './history.ts';
import { expectIntervalsToBeCarried } from './part-c/carried-intervals.ts';
import { DELTAS, INTERVALS } from './readings.ts';
import { ask, cut, expectSettled, reboot, replicas, settle } from './replicas.ts';
import { elementsOf, wrongSet } from './rules.ts';
import { addWinsAcrossACut, setRules, setsConverge, setsInEveryRun } from './set-replicas.ts';
import { adviceOnSize, jsonLength, storedBy } from './sizes.ts';
import { add, DELTA_SET, remove, told, written } from './specifications.ts';

/** These elements take 10,000 characters, far more than any design needs for its own data. */
const LONG_ELEMENTS = Array.from({ length: 20 }, (_, index) => `item${index}`.padEnd(500, '.'));
const SMALL = 2000;

const deltasInAnyOrder = functionProperty<Crdts, { steps: Step[]; early: number[] }>({
  id: 'C1',
  title: 'deltas give the right set in any order, and any number of times',
  reading: DELTAS,
  guide:
    'In deltas.ts, the context of a delta has only the dots that the update adds or removes. A version vector cannot say that: keep the dots after a gap in a list. If a removed element stays, look at the delta of the remove. If it lacks a dot of the element, mend delta. If it has them all, mend merge: a context has seen the dots of that list, too.',
  violates: 'a delta is a state that contains one update',
  cases: fc.record({ steps: histories(DELTA_SET), early: fc.array(fc.nat(13), { maxLength: 5 }) }),
  told: ({ steps }) => toldSteps(steps),
  check: (functions, { steps, early }) => {
    const history = new History(functions, DELTA_SET, steps);
    history.expectValues();
    const updates = steps.flatMap((step, index) => ('update' in step ? [index + 1] : []));
    const order = [
      ...early.flatMap((pick) => updates[pick % updates.length] ?? []),
      ...updates.toReversed(),
    ];
    let group = history.after(0);
    for (const [index, step] of order.entries()) {
      const { delta, seen } = history.after(step);
      functions.expect(
        delta !== undefined,
        'deltaSet returned no delta: its class needs the method delta, and no method update',
      );
      const next = { state: delta, seen: new Set([...seen].slice(-1)) };
      group = index % 2 === 0 ? history.merge(group, next) : history.merge(next, group);
      const name = `the merge of the deltas that made the states ${order.slice(0, index + 1).join(', ')}`;
      const made = [...group.seen];
      // While an earlier update is missing, designs differ in which removed elements they still show.
      if (made.every(({ past }) => [...past].every((earlier) => made.includes(earlier))))
        history.expectRight(group, name);
      const shown = elementsOf(group.value);
      const lost = written(made).find((element) => !shown.includes(element));
      functions.expect(
        lost === undefined,
        `${name} has the value ${told(group.value)}. It lacks ${lost}, whose add none of these updates cancels`,
      );
    }
  },
  needs: [severalWriters],
});

/** Random histories rarely give a replica ten dots, where numbers and texts begin to sort differently. */
function expectGapsToStay(functions: CalledFunctions<Crdts>): void {
  const items = Array.from({ length: 12 }, (_, index) => `item${index + 1}`);
  const updates = [...items.map(add), ...['item1', 'item3', 'item11'].map(remove)];
  const history = new History(
    functions,
    DELTA_SET,
    updates.map((update) => at('a', update)),
  );
  const removes = history.versions.slice(-3).map(({ delta, seen }) => ({ state: delta, seen }));
  history.expectRight(
    history.merge(history.after(items.length), history.merge(...removes)),
    'replica a adds item1 to item12, and removes item1, item3 and item11. The merged deltas of the removes have a context with gaps and a number of two digits. Their merge with the state after the adds',
  );
}

/** A context may be a list of ranges. The dot of the first remove lies inside of one. */
function expectContextToKeepItsEnd(functions: CalledFunctions<Crdts>): void {
  const updates = [add('milk'), add('tea'), remove('milk'), add('jam'), remove('jam')];
  const history = new History(
    functions,
    DELTA_SET,
    updates.map((update) => at('a', update)),
  );
  for (const [step, expected] of [
    [4, ['tea', 'jam']],
    [5, ['tea']],
  ] as const) {
    const { value, result } = history.after(step);
    const story = updates.slice(0, step).map(({ kind, element }) => `${kind}s ${element}`);
    functions.expect(
      told(value) === told(expected),
      `replica a ${story.join(', ')}. Its state has the value ${told(value)} instead of ${told(expected)}`,
      [history.after(3).result, result],
      'Check that jam gets a dot of its own. The context after the remove of milk still has the dots of both adds: the merge of an old dot must not shorten it.',
    );
  }
}

/** The context of a group of deltas may begin after a gap. A copy brings a dot from the middle of that range. */
function expectRangeToKeepItsEnd(functions: CalledFunctions<Crdts>): void {
  const items = ['item1', 'item2', 'item3', 'item4'];
  const history = new History(
    functions,
    DELTA_SET,
    [...items.map(add), remove('item4')].map((update) => at('a', update)),
  );
  const deltas = [2, 3, 4, 5, 3].map((step) => {
    const { delta, seen } = history.after(step);
    return { state: delta, seen };
  });
  const group = history.merge(...deltas);
  const { value, result } = history.merge(history.after(items.length), group);
  const expected = items.slice(0, -1);
  functions.expect(
    told(value) === told(expected),
    `replica a adds item1 to item4, and removes item4. Another replica merges all deltas but the first, and then the delta of item3 arrives again. The merge of its state with the state after the adds has the value ${told(value)} instead of ${told(expected)}`,
    [group.result, result],
    'After the deltas, the context must have the dots of item2, item3 and item4. A copy takes no dot out of it. If you join two ranges of dots, keep the greater end.',
  );
}

function expectGapsToClose(functions: CalledFunctions<Crdts>): void {
  const rounds = Array.from({ length: 40 }, () => [at('a', add('milk')), at('a', remove('milk'))]);
  const history = new History(functions, DELTA_SET, rounds.flat());
  const growth = jsonLength(history.after(-1).state) - jsonLength(history.after(4).state);
  functions.expect(
    growth <= 100,
    `in each of 40 rounds, a adds and removes milk. The state grew by ${growth} characters after the second round; 100 are allowed. Let merge move each dot that follows no gap into the version vector`,
  );
}

export const partC: readonly LabTest[] = [
  deltasInAnyOrder,
  labTest<Crdts>({
    id: 'C2',
    title: 'deltas and contexts stay small and right when the set is large',
    reading: DELTAS,
    guide:
      'The delta of an add has one element with its new dot. The delta of a remove has no element, only the removed dots in its context. Merge compares dots as numbers, and closes a gap only when it has every dot of the gap.',
    run: async (subject) => {
      const functions = subject.functions();
      const updates = [
        ...Array.from({ length: 100 }, (_, index) => add(`item${index}`)),
        remove('item50'),
      ];
      const history = new History(
        functions,
        DELTA_SET,
        updates.map((update) => at('a', update)),
      );
      history.expectValues((step) => `replica a makes ${step} updates. Now `);
      for (const [step, name] of [
        [-2, 'the 100th add'],
        [-1, 'a remove from 100 elements'],
      ] as const) {
        const size = jsonLength(functions.need(history.after(step).delta, `${name} has no delta`));
        functions.expect(
          size <= 400,
          `the delta of ${name} has ${size} characters; 400 are allowed`,
        );
      }
      expectContextToKeepItsEnd(functions);
      expectGapsToStay(functions);
      expectRangeToKeepItsEnd(functions);
      expectGapsToClose(functions);
    },
  }),
  addWinsAcrossACut('delta', {
    id: 'C3',
    title: 'deltas are repeated until they arrive, also after a restart',
    reading: INTERVALS,
    guide:
      'Every GOSSIP_MS, send each peer the merge of the deltas that it has not acknowledged, or the whole state if you no longer have them. A remove is news although it has no new dot.',
  }),
  labTest<Crdts>({
    id: 'C4',
    title: 'a replica passes on the deltas of others, in causal order',
    reading: INTERVALS,
    guide:
      'Put a received delta into the buffer like one of your own. Drop a delta only when every peer has acknowledged it.',
    run: async (subject) => {
      const cluster = replicas(subject, { delta: 3 }, setRules);
      cluster.partition(['d1', 'd2'], ['d3']);
      await ask(cluster, 'd1', add('question'));
      await cluster.runFor(1050);
      cluster.heal();
      cluster.partition(['d1'], ['d2', 'd3']);
      await ask(cluster, 'd2', add('answer'));
      await cluster.runFor(500);
      cluster.heal();
      cluster.cutOneWay('d1', 'd3');
      cluster.cutOneWay('d3', 'd1');
      await ask(cluster, 'd1', add('thanks'));
      await expectSettled(cluster, ['question', 'answer', 'thanks'], 'd1 and d3 can both reach d2');
      await expectIntervalsToBeCarried(replicas(subject, { delta: 3 }, setRules));
    },
  }),
  labTest<Crdts>({
    id: 'C5',
    title: 'an acknowledgement stays true when its sender or its receiver restarts',
    reading: INTERVALS,
    guide:
      'If d2 lacks milk or tea: save a received delta before you acknowledge it. If it lacks only jam: repeat every message until it is acknowledged, also one with the whole state. And an old acknowledgement must not stand for a new delta. So give each delta a new number, record the number that an acknowledgement carries, and save your own number with the state, also after a received delta.',
    run: async (subject) => {
      for (const [restarted, writer] of [
        ['d2', 'd1'],
        ['d1', 'd1'],
        ['d1', 'd3'],
      ] as const) {
        const cluster = replicas(subject, { delta: writer === 'd3' ? 3 : 2 }, setRules);
        // The deltas of d3 get their numbers for d2 in onMessage of d1.
        if (writer === 'd3') cut(cluster, ['d2', 'd3']);
        cluster.inject({ kind: 'link', atMs: 0, from: 'd2', to: 'd1', delayMs: 1000, forMs: 500 });
        for (const element of ['milk', 'tea']) await ask(cluster, writer, add(element));
        await cluster.runFor(500);
        cluster.cutOneWay('d1', 'd2');
        await reboot(cluster, restarted);
        await ask(cluster, 'd1', add('jam'));
        await cluster.runFor(1100);
        cluster.heal();
        if (writer === 'd3') cut(cluster, ['d2', 'd3']);
        await expectSettled(
          cluster,
          ['milk', 'tea', 'jam'],
          `d1 added jam after ${restarted} had restarted, and then got messages of d2 from before the restart`,
        );
      }
    },
  }),
  labTest<Crdts>({
    id: 'C6',
    title: 'a small update sends small messages, and acknowledged deltas are dropped',
    reading: INTERVALS,
    guide:
      'In every round, send each peer the deltas that it has not acknowledged. A peer that lacks nothing must not end the round for the others. Acknowledge every delta to its sender alone, with the number that came with it, but buffer it only if it changed your state.',
    run: async (subject) => {
      const cluster = replicas(subject, { delta: 3 }, setRules);
      for (const element of LONG_ELEMENTS) await ask(cluster, 'd1', add(element));
      await cluster.runFor(SETTLE_MS);
      const since = cluster.eventCount;
      cluster.inject({
        kind: 'partition',
        atMs: cluster.nowMs,
        groups: [['d1', 'd2'], ['d3']],
        forMs: 300,
      });
      await ask(cluster, 'd2', add('milk'));
      await cluster.runFor(SETTLE_MS);
      const [large] = cluster.sent((act) => act.event > since && jsonLength(act.message) > SMALL);
      if (large !== undefined) {
        const { sentence, advice } = causeOfLargeMessage(cluster, large, SMALL);
        cluster.expect(
          false,
          `${large.node} sent ${jsonLength(large.message)} characters to ${large.to}, although only the add of milk is new; ${SMALL} are allowed. ${sentence}`,
          large,
          advice,
        );
      }
      await settle(cluster, wrongSet);
      for (const element of LONG_ELEMENTS) await ask(cluster, 'd3', remove(element));
      await expectSettled(cluster, ['milk'], 'd3 removed all other elements');
      for (const node of cluster.nodes) {
        const size = storedBy(cluster, node);
        cluster.expect(
          size <= 2 * SMALL,
          `${node} keeps ${size} characters in its fields and on its disk for a set of one short element; ${2 * SMALL} are allowed`,
          undefined,
          adviceOnSize(
            cluster,
            node,
            'Drop a delta from the buffer when every peer has acknowledged it.',
          ),
        );
      }
    },
  }),
  setsConverge('delta', {
    id: 'C7',
    title: 'deltas give the right elements after loss, copies, partitions and crashes',
    reading: INTERVALS,
    guide:
      'First make C13 pass: a delta can be news although the value stays the same. Then find the replica that has the missing update, and the acknowledgement that made it stop sending. An acknowledgement must name the last delta that arrived.',
  }),
  setsInEveryRun('delta', {
    id: 'C8',
    title: 'in every short run, no delta overtakes an earlier one',
    reading: INTERVALS,
    guide:
      'Each message must begin at the first delta that its receiver has not acknowledged. A restart must not change the number of a delta: save the number with the state, and send the whole state if the buffer does not reach back far enough. The receiver merges a whole state like a delta, and never replaces its own.',
  }),
];
