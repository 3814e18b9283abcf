import { labTest, type LabTest } from '@netsplit/harness';
import type { Crdts } from '../contract.ts';
import { convergence, everyRun } from './convergence.ts';
import { at, examplesOf, History, lawsOf, merges } from './history.ts';
import { CONVERGENCE, COUNTERS, REGISTERS } from './readings.ts';
import { ask, expectSettled, expectShown, reboot, replicas, settle, shownBy } from './replicas.ts';
import { updatesAreLocal, wrongCount } from './rules.ts';
import { jsonLength } from './sizes.ts';
import {
  assign,
  count,
  counts,
  G_COUNTER,
  LWW_REGISTER,
  MV_REGISTER,
  PN_COUNTER,
  told,
} from './specifications.ts';

const invariants = [updatesAreLocal];
const [red, blue, green, pink] = [assign('red'), assign('blue'), assign('green'), assign('pink')];

export const partA: readonly LabTest[] = [
  lawsOf(G_COUNTER, {
    id: 'A1',
    title: 'the grow-only counter obeys the laws of merge, and counts each increment once',
    reading: COUNTERS,
    guide:
      'In counters.ts, keep a number for each replica. A replica raises only its own number, and merge takes the maximum of each.',
  }),
  lawsOf(PN_COUNTER, {
    id: 'A2',
    title: 'the PN-counter obeys the laws of merge, and loses no decrement',
    reading: COUNTERS,
    guide:
      'Count increments and decrements apart, each by its full amount, and let value subtract the two sums. Both only grow, because the maximum of a merge undoes a number that fell. Merge takes the maximum for each replica in both, even if one of them has nothing new.',
  }),
  examplesOf(
    LWW_REGISTER,
    {
      id: 'A3',
      title: 'the last writer wins although clocks are wrong or equal',
      reading: REGISTERS,
      guide:
        'In registers.ts, give a write a timestamp above the one that it replaces. A merge returns the write with the greater timestamp, on whichever side it is. Let the name of the replica decide between equal timestamps. Compare timestamps as numbers: as text, 10 sorts before 9.',
    },
    [
      [at('a', red, 900), merges('b'), at('b', blue, 100), merges('a')],
      [at('b', red, 5), merges('a'), at('a', blue, 5), merges('b')],
      [at('a', red, 5), merges('b'), at('a', blue, 5), merges('b'), merges('a', 3)],
      [at('a', red, 5), at('b', blue, 5), merges('a'), merges('b', 2)],
      // Timestamps that are compared as text go wrong at the tenth write.
      [...Array.from({ length: 9 }, () => at('a', red)), at('a', blue), merges('a', 1)],
    ],
  ),
  lawsOf(LWW_REGISTER, {
    id: 'A4',
    title: 'the last-writer-wins register obeys the laws of merge',
    reading: REGISTERS,
    guide:
      'All replicas must put all writes into the same order. Merge keeps the later write, with its own timestamp and writer.',
  }),
  examplesOf(
    MV_REGISTER,
    {
      id: 'A5',
      title: 'concurrent writes stay side by side until a write has seen them all',
      reading: REGISTERS,
      guide:
        'Give each write a version vector that covers the vectors of all values that it replaces.',
    },
    [
      [at('a', red), at('b', blue), merges('a'), at('a', green), merges('b'), merges('b', 4)],
      [at('a', red), at('a', green), at('b', blue), merges('a')],
      [
        at('a', red),
        at('b', red),
        merges('c'),
        merges('c', 2),
        at('a', blue),
        merges('c'),
        at('b', green),
        merges('c'),
      ],
      [
        at('a', red),
        at('b', blue),
        at('c', green),
        merges('a'),
        merges('a', 2),
        at('a', pink),
        merges('b'),
        merges('c', 1),
      ],
      // Both siblings have an entry for the first writer. The write of c must cover the greater one, whichever sibling has it.
      ...(
        [
          ['a', 'b'],
          ['b', 'a'],
        ] as const
      ).map(([first, second]) => [
        at(first, red),
        merges(second),
        at(second, blue),
        at(first, green),
        merges('c'),
        merges('c', 2),
        at('c', pink),
        merges(first),
      ]),
      [
        at('a', red),
        merges('b'),
        at('a', green),
        at('b', blue),
        merges('c'),
        merges('c', 2),
        at('c', pink),
        merges('a'),
      ],
    ],
  ),
  lawsOf(MV_REGISTER, {
    id: 'A6',
    title: 'the multi-value register obeys the laws of merge',
    reading: REGISTERS,
    guide:
      'Merge drops a write only if the other side has a later one. A write that both sides have stays, once.',
  }),
  labTest<Crdts>({
    id: 'A7',
    title: 'counters and registers do not grow with the number of updates',
    reading: COUNTERS,
    guide:
      'First make A1 pass. If the value is wrong, merge the states entry by entry: two states with the same value may have different updates. If the state grows, keep a summary for each replica instead of a list of all updates, and let merge keep nothing twice.',
    run: async (subject) => {
      const functions = subject.functions();
      for (const [type, update] of [
        [G_COUNTER, count(1)],
        [PN_COUNTER, count(-1)],
        [LWW_REGISTER, red],
        [MV_REGISTER, red],
      ] as const) {
        const history = new History(functions, type, []);
        let [a, b] = [history.after(0), history.after(0)];
        let early = 0;
        for (let round = 1; round <= 40; round++) {
          [a, b] = [
            history.update([a, b], at('a', update)),
            history.update([b, a, b], at('b', update)),
          ];
          if (round === 2) early = jsonLength(history.merge(b, a, b).state);
        }
        const last = history.merge(b, a, b);
        history.expectRight(last, `after 40 updates at each of two replicas, ${type.name}`);
        const growth = jsonLength(last.state) - early;
        functions.expect(
          growth <= 100,
          `the state of ${type.name} grew by ${growth} characters between the 4th and the 80th update; 100 are allowed`,
        );
      }
    },
  }),
  labTest<Crdts>({
    id: 'A8',
    title: 'replicas count during a partition, and agree through a third replica',
    reading: CONVERGENCE,
    guide:
      'In state-replica.ts, answer each update at once. Send the whole state to the peers every GOSSIP_MS, for ever, and merge each state that arrives.',
    run: async (subject) => {
      const cluster = replicas(subject, { counter: 3 }, invariants);
      cluster.partition(['c1'], ['c2'], ['c3']);
      await ask(cluster, 'c1', count(5));
      await ask(cluster, 'c3', count(-2));
      await cluster.runFor(5000);
      cluster.heal();
      cluster.cutOneWay('c1', 'c3');
      cluster.cutOneWay('c3', 'c1');
      await expectSettled(cluster, 3, 'c1 counted 5, c3 counted -2, and both can reach c2 again');
    },
  }),
  labTest<Crdts>({
    id: 'A9',
    title: 'a replica that restarts counts on from its own last number',
    reading: CONVERGENCE,
    guide:
      'Write the state to the disk and sync it before you show it, send it or answer. Read it in onStart.',
    run: async (subject) => {
      for (const afterEffects of [undefined, 1, 2, 3, 4, 5]) {
        const cluster = replicas(subject, { counter: 2 }, invariants);
        await ask(cluster, 'c1', count(10));
        if (afterEffects !== undefined) cluster.crash('c1', { afterEffects, ignoreTimers: true });
        const second = cluster.request('c1', count(5));
        await cluster.runFor(10);
        cluster.partition(['c1'], ['c2']);
        cluster.resume('c1');
        const wasShown = shownBy(cluster, 'c1')?.data?.value === 15;
        await reboot(cluster, 'c1');
        if (second.answered)
          expectShown(cluster, ['c1'], 15, 'it answered the updates 10 and 5 before its crash');
        if (wasShown)
          expectShown(
            cluster,
            ['c1'],
            15,
            'it showed its own update before it had saved it, and crashed',
          );
        await ask(cluster, 'c1', count(1));
        cluster.heal();
        await settle(cluster, wrongCount);
      }
    },
  }),
  convergence({
    id: 'A10',
    title: 'counters reach the right sum after loss, copies, partitions and crashes',
    reading: CONVERGENCE,
    guide:
      'Find the update that is missing or doubled. Check that it was on the disk before it was sent or answered, and that gossip goes on after a restart. If the state has every update, only the output is missing: show each new value, also 0.',
    nodes: { counter: [2, 3] },
    to: 'counter',
    request: counts,
    invariants,
    judge: wrongCount,
  }),
  everyRun({
    id: 'A11',
    title: 'in every short run, a counter shows only sums of its updates',
    reading: CONVERGENCE,
    guide: 'First make A2, A8 and A9 pass. Then look for the copy or the restart in the run.',
    violates:
      'a counter contains each update at most once, and the updates of a replica in their order',
    roles: { counter: 2 },
    updates: [
      ['c1', count(5)],
      ['c1', count(-2)],
      ['c2', count(100)],
    ],
    timers: 2,
    objection: (outputs) => {
      const wrong = outputs.find(
        ({ data }) => ![0, 5, 3, 100, 105, 103].some((sum) => sum === data?.value),
      );
      return (
        wrong &&
        `${wrong.node} shows ${told(wrong.data?.value)}, but c1 counts 5 and then -2, and c2 counts 100`
      );
    },
    goal: 'a replica shows the sum of all updates',
    isGoal: (_node, data) => data?.value === 103,
  }),
];
