import { clusterExploration, clusterProperty, labTest, linkFaults } from '@netsplit/harness';
import { explained, oneWayCuts, partitions, requests, scene } from '@netsplit/harness';
import type { Cluster, ClusterSpec, Finding, LabTest, Need, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { Bank, Snapshot, Transfer } from '../contract.ts';
import { expectListsNotSwapped, expectNoLimitOnLists } from './causes/swapped-lists.ts';
import { linkTimers, OPENING_BALANCE } from '../given.ts';
import { USE_THE_LINKS } from './causes/link-misuse.ts';
import { markerOn, whyNotComplete } from './causes/not-complete.ts';
import {
  expectConsistentCut,
  isComplete,
  moneyIsKept,
  recordsOnce,
  snapshotsOf,
} from './snapshot.ts';
import { numbered } from './many-peers.ts';
import { wrongTransfer } from './causes/transfers.ts';
import { withOutputsExplained } from './causes/output-fields.ts';

// Part G: consistent cuts.

const WORK = 'chandy-lamport-1985';
export const OUTLINE = { work: WORK, section: '3.2 Global-State-Detection Algorithm Outline' };
const MOTIVATION = { work: WORK, section: '3.1 Motivation for the Steps of the Algorithm' };
const TERMINATION = { work: WORK, section: '3.3 Termination of the Algorithm' };
const RECORDED_STATE = { work: WORK, section: '4. Properties of the Recorded Global State' };
const THREE = { p1: 'branch', p2: 'branch', p3: 'branch' };
const RULES = [moneyIsKept, recordsOnce];
const CALM = { delayMs: 5 };
const EVENTUALLY_MS = 20_000;

const moneyMoves = labTest<Bank>({
  id: 'G1',
  title: 'money goes from branch to branch, and a branch pays only what it has',
  reading: { work: WORK, section: '2. Model of a Distributed System' },
  guide:
    "In Branch.onRequest, for a transfer that the balance covers: output('paid', { to, amount }) and " +
    `transmit the money: send() goes around the links. In onDelivery: output('received', { from, amount }). ${USE_THE_LINKS}`,
  run: async (subject) => {
    const cluster = bank(subject, {});
    cluster.request('p1', transfer('p2', 70));
    cluster.request('p1', transfer('p3', 40));
    cluster.request('p3', transfer('p3', 10));
    // By then p2 has 170, and pays all of it.
    cluster.request('p2', transfer('p3', 170), { atMs: 20 });
    // Now p1 could pay the 40 that it refused.
    cluster.request('p3', transfer('p1', 50), { atMs: 40 });
    cluster.request('p1', transfer('p2', 5), { atMs: 60 });
    await cluster.runFor(2000);
    const moves = cluster.acts.flatMap((act) => {
      if (act.kind !== 'output') return [];
      if (act.output === 'paid') return [`${act.node} paid ${act.data.amount} to ${act.data.to}`];
      return act.output === 'received' ? [`${act.node} received ${act.data.amount}`] : [];
    });
    const expected = [
      'p1 paid 70 to p2',
      'p2 received 70',
      'p2 paid 170 to p3',
      'p3 received 170',
      'p3 paid 50 to p1',
      'p1 received 50',
      'p1 paid 5 to p2',
      'p2 received 5',
    ];
    if (moves.join() === expected.join()) return;
    const cause = wrongTransfer(cluster);
    if (cause !== undefined) cluster.expect(false, cause.sentence, cause.at, cause.advice);
    cluster.expect(
      false,
      `with ${OPENING_BALANCE} at each branch it should be: ${expected.join(', ')}; and it was: ${moves.join(', ') || 'nothing'}`,
    );
  },
});

const aBankAtRest = labTest<Bank>({
  id: 'G2',
  title: 'a snapshot of a bank at rest has each branch once, and each channel once and empty',
  reading: TERMINATION,
  guide:
    'The branch that is asked records itself and sends a marker on each channel. One that gets its first marker ' +
    'does the same. Each marker ends the recording of the channel that it came on.',
  run: async (subject) => {
    // In the later runs p1 has nothing left. It learns of the snapshot from a marker, and then from a request.
    for (const [amount, asked] of [
      [30, 'p2'],
      [OPENING_BALANCE, 'p2'],
      [OPENING_BALANCE, 'p1'],
    ] as const) {
      const cluster = bank(subject, {});
      cluster.request('p1', transfer('p2', amount));
      await cluster.runFor(100);
      cluster.request(asked, snapshot('at rest'));
      await theSnapshotIsComplete(cluster, 'at rest', 500);
      await cluster.runFor(200);
      expectConsistentCut(cluster, 'at rest');
    }
  },
});

/** Explains a failure in a later run of G2. The code has passed the first, in which every branch had money. */
function aBranchHasNothing(cluster: Cluster<Bank>): Finding<Bank> | undefined {
  const payment = cluster.outputs('paid').find(({ data }) => data.amount === OPENING_BALANCE);
  if (payment === undefined) return undefined;
  return {
    sentence: `${payment.node} has had a balance of 0 since #${payment.event}`,
    advice:
      'A balance of 0 is a balance, but `if (balance)` takes it for none. Ask whether a snapshot is recorded with has(), or with `!== undefined`.',
  };
}

const moneyOnItsWay = labTest<Bank>({
  id: 'G3',
  title:
    'money that is on its way when the snapshot is taken is found on its channel, among seven branches too',
  reading: MOTIVATION,
  guide:
    'p2 was recorded, and then money comes in on a channel whose marker has not come: it was paid before p1 was ' +
    'recorded. It is in no balance, so it has to be in the state of the channel.',
  run: async (subject) => {
    const cluster = bank(subject, {
      faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p2', delayMs: 90, forMs: 60 }],
    });
    cluster.request('p1', transfer('p2', 30));
    cluster.request('p1', transfer('p2', 5), { atMs: 2 });
    cluster.request('p2', snapshot('on its way'), { atMs: 20 });
    await theSnapshotIsComplete(cluster, 'on its way', 1000);
    await cluster.runFor(200);
    expectConsistentCut(cluster, 'on its way');
    const many = bank(subject, { nodes: numbered(7, 'branch') });
    many.request('p1', snapshot('on every channel'));
    for (const [at, node] of many.nodes.filter((other) => other !== 'p1').entries()) {
      many.request(node, transfer('p1', at + 1));
    }
    await theSnapshotIsComplete(many, 'on every channel', 1000);
    expectConsistentCut(many, 'on every channel');
  },
});

const moneyAfterTheMarker = labTest<Bank>({
  id: 'G4',
  title: 'money that is paid after the marker is not in the snapshot',
  reading: MOTIVATION,
  guide:
    'The marker is sent before anything else, in the same event in which the branch is recorded, and it ends the ' +
    'recording of its channel at the other end: what comes after it was paid later.',
  run: async (subject) => {
    const cluster = bank(subject, {
      faults: [{ kind: 'link', atMs: 0, from: 'p3', to: 'p2', delayMs: 200, forMs: 100 }],
    });
    cluster.request('p1', snapshot('before'));
    cluster.request('p1', transfer('p2', 30), { atMs: 1 });
    cluster.request('p1', transfer('p2', 40), { atMs: 60 });
    await theSnapshotIsComplete(cluster, 'before', 1000);
    await cluster.runFor(200);
    expectConsistentCut(cluster, 'before');
  },
});

const twoAtOnce = labTest<Bank>({
  id: 'G5',
  title: 'two or twenty snapshots at once do not disturb each other',
  reading: OUTLINE,
  guide:
    'Keep what is recorded for each snapshot apart, by its name: money that comes in may belong to a channel of ' +
    'one of them, of both, or of none.',
  run: async (subject) => {
    const cluster = bank(subject, {
      faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p3', delayMs: 60, forMs: 100 }],
    });
    cluster.request('p1', transfer('p3', 10));
    cluster.request('p1', snapshot('one'), { atMs: 1 });
    cluster.request('p1', transfer('p3', 20), { atMs: 2 });
    cluster.request('p3', snapshot('two'), { atMs: 3 });
    cluster.request('p2', transfer('p1', 30), { atMs: 4 });
    await expectBothSnapshots(cluster);
    // Both wait at p3 for a marker of p2, and the money belongs only to 'two'. p3 records 'two' first in one run, and last in the other.
    for (const atMs of [3, 10]) {
      const waiting = bank(subject, {
        faults: [{ kind: 'cut', atMs: 0, links: [['p2', 'p3']], forMs: 30 }],
      });
      waiting.request('p1', snapshot('one'));
      waiting.request('p3', snapshot('two'), { atMs });
      waiting.request('p1', transfer('p3', 10), { atMs: atMs + 1 });
      await expectBothSnapshots(waiting);
    }
    // One amount belongs to all of these snapshots.
    const names = Array.from({ length: 20 }, (_, index) => `no. ${index + 1}`);
    const busy = bank(subject, { nodes: numbered(2, 'branch') });
    for (const name of names) busy.request('p1', snapshot(name));
    busy.request('p2', transfer('p1', 10));
    for (const name of names) await theSnapshotIsComplete(busy, name, 1000);
    expectNoLimitOnLists(busy, names);
    for (const name of names) expectConsistentCut(busy, name);
    // The markers reach p1 in another order than it recorded the snapshots, and the money belongs only to 'one'.
    const crossed = bank(subject, { nodes: numbered(2, 'branch') });
    crossed.request('p1', snapshot('one'));
    crossed.request('p2', transfer('p1', 10));
    crossed.request('p2', snapshot('two'), { atMs: 1 });
    for (const name of ['two', 'one']) await theSnapshotIsComplete(crossed, name, 1000);
    expectListsNotSwapped(crossed, 'one', 'two');
    for (const name of ['two', 'one']) expectConsistentCut(crossed, name);
  },
});

async function expectBothSnapshots(cluster: Cluster<Bank>): Promise<void> {
  for (const name of ['one', 'two']) await theSnapshotIsComplete(cluster, name, 1000);
  await cluster.runFor(200);
  for (const name of ['one', 'two']) expectConsistentCut(cluster, name);
}

const aCutDelayedAMarker: Need<Bank> = {
  mark: 'a cut kept a marker from arriving',
  when: ({ acts }) =>
    acts.some(
      (act) =>
        act.kind === 'dropped' &&
        act.why === 'cut' &&
        act.message.kind === 'data' &&
        act.message.payload.kind === 'marker',
    ),
};

const moneyWasOnAChannel: Need<Bank> = {
  mark: 'a snapshot found money on a channel',
  when: (cluster) => cluster.outputs('channel').some(({ data }) => data.amounts.length > 0),
};

const moneyCameAfterAMarker: Need<Bank> = {
  mark: 'money came in while a snapshot was under way, on a channel that was closed',
  // The markers tell which channels are closed. The outputs do not: a branch may keep them until its last marker.
  when: (cluster) =>
    cluster.outputs('received').some(({ node, event, data }) =>
      snapshotsOf(cluster).some((name) => {
        const closed = cluster.nodes.filter(
          (from) => (markerOn(cluster, name, from, node)?.act.event ?? Infinity) < event,
        );
        return closed.includes(data.from) && closed.length < cluster.nodes.length - 1;
      }),
    ),
};

const everySnapshotIsACut = clusterProperty<Bank>({
  id: 'G6',
  title: 'every snapshot is a consistent cut with all the money in it, whatever the network does',
  reading: RECORDED_STATE,
  guide:
    'The failure says which money is missing, twice there, or on the wrong side. Look where the marker of that ' +
    'channel was, when it was sent and when it arrived.',
  violates: 'the recorded global state is one that the system may have been in',
  scene: scene({
    nodes: { branch: [2, 4] },
    network: { lossProbability: [0, 0.2], duplicateProbability: [0, 0.2], delayMs: [1, 40] },
    workload: requests<Bank>({
      to: 'branch',
      request: fc.oneof(
        {
          weight: 4,
          arbitrary: fc
            .record({ to: fc.constantFrom('b1', 'b2'), amount: fc.integer({ min: 1, max: 40 }) })
            .map(({ to, amount }) => transfer(to, amount)),
        },
        { weight: 1, arbitrary: fc.constantFrom('one', 'two').map((name) => snapshot(name)) },
      ),
    }),
    operations: [3, 20],
    withinMs: 400,
    faults: [
      partitions({ forMs: [50, 400] }),
      oneWayCuts(),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [50, 200], forMs: [10, 300] }),
    ],
  }),
  invariants: RULES,
  liveness: {
    goal: (cluster) => snapshotsOf(cluster).every((name) => isComplete(cluster, name)),
    withinMs: EVENTUALLY_MS,
    what: 'every snapshot has all branches and all channels in it',
    cause: whyNotComplete,
  },
  check: async (cluster) => {
    await cluster.runFor(500);
    for (const name of snapshotsOf(cluster)) expectConsistentCut(cluster, name);
  },
  needs: [aCutDelayedAMarker, moneyWasOnAChannel, moneyCameAfterAMarker],
});

const inEveryRun = clusterExploration<Bank>({
  id: 'G7',
  title: 'in every run of three branches, two transfers and a snapshot, no money is missing in it',
  reading: RECORDED_STATE,
  guide:
    'Send the marker in the event in which the branch is recorded, before any money. At the other end, money that comes before ' +
    'the marker belongs to the channel, and later money does not. Only the marker closes a channel: use no timeout. This test tries every order of the messages.',
  violates: 'the recorded global state has all the money in it',
  explore: {
    nodes: THREE,
    requests: [
      { node: 'p1', request: transfer('p2', 10) },
      { node: 'p2', request: transfer('p1', 20) },
      { node: 'p3', request: snapshot('one') },
    ],
    network: 'fifo',
    idleTimers: linkTimers(Object.keys(THREE)),
    draws: [0.5],
    outputs: ['recorded', 'channel'],
    properties: [
      {
        kind: 'always',
        name: 'a snapshot that is complete has all the money in it',
        holds: ({ histories }) => {
          const told = Object.keys(THREE).flatMap((node) => amountsIn(histories[node] ?? []));
          if (told.length < 9) return true;
          const total = told.reduce((sum, amount) => sum + amount, 0);
          return (
            total === 3 * OPENING_BALANCE ||
            `the snapshot has ${total} in it, and the bank has ${3 * OPENING_BALANCE}`
          );
        },
      },
      {
        kind: 'sometimes',
        name: 'a snapshot is complete, and has money on a channel',
        holds: ({ histories }) => {
          const told = Object.keys(THREE).flatMap((node) => amountsIn(histories[node] ?? []));
          return told.length === 9 && told.some((amount) => amount === 10 || amount === 20);
        },
      },
    ],
  },
});

/** The recorded balance of a branch, and the sum on each recorded channel. Three branches have 9 of these in a complete snapshot. */
function amountsIn(
  history: readonly { readonly kind: string; readonly data?: unknown }[],
): readonly number[] {
  return history.flatMap(({ kind, data }) => {
    if (kind !== 'output') return [];
    const told = data as { readonly balance?: number; readonly amounts?: readonly number[] };
    if (told.balance !== undefined || told.amounts === undefined) return told.balance ?? [];
    // Amounts that are no list must fail the property, not throw in it.
    if (!Array.isArray(told.amounts)) return NaN;
    return told.amounts.reduce((sum: number, amount: number) => sum + amount, 0);
  });
}

export function bank(
  subject: Subject<Bank>,
  spec: Partial<Omit<ClusterSpec<Bank>, 'invariants'>>,
): Cluster<Bank> {
  return subject.cluster({ nodes: THREE, network: CALM, invariants: RULES, ...spec });
}

export async function theSnapshotIsComplete(
  cluster: Cluster<Bank>,
  name: string,
  withinMs: number,
): Promise<void> {
  await cluster.runUntil(() => isComplete(cluster, name), {
    withinMs,
    what: `all branches and all channels are recorded for the snapshot '${name}'`,
    cause: () => whyNotComplete(cluster),
  });
}

export function transfer(to: NodeId, amount: number): Transfer {
  return { kind: 'transfer', to, amount };
}

export function snapshot(name: string): Snapshot {
  return { kind: 'snapshot', name };
}

export const partG: readonly LabTest[] = withOutputsExplained([
  moneyMoves,
  ...explained([aBankAtRest], aBranchHasNothing),
  moneyOnItsWay,
  moneyAfterTheMarker,
  twoAtOnce,
  everySnapshotIsACut,
  inEveryRun,
]);
