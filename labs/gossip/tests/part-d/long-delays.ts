// Part D: a receipt, a copy or word of an old epoch comes very late.

import { invariant, labTest, type LabTest, LONG_PAUSE, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Aggregation } from '../../contract.ts';
import { CYCLE_MS } from '../../given.ts';
import { aggregators, allIsHome, BOOKS, transfers, type Aggregators } from '../aggregators.ts';
import { cycles } from '../sites.ts';

const MASS = { work: 'kempe-2003', section: 'Push-Sum: mass conservation' };

/** Runs the first round and half of the second. */
async function runFirstRound(cluster: Aggregators): Promise<void> {
  await cluster.runFor(1.5 * CYCLE_MS);
  cluster.expect(
    transfers(cluster).length > 0,
    'the first round has begun, and no node has sent a transfer',
    undefined,
    'First make D1 pass.',
  );
}

const CUT_ROUNDS = 300;

const aTransferWaitsForEver = labTest<Aggregation>({
  id: 'D11',
  title: 'a node sends a transfer again for as long as its receipt is missing',
  reading: MASS,
  guide:
    'Never give up on a transfer: its mass would be lost. Send it again in each round until its receipt comes.',
  run: async (subject, { seed }) => {
    const cluster = aggregators(subject, 2, { seed });
    cluster.partition(['n1'], ['n2']);
    await runFirstRound(cluster);
    await cluster.runFor(cycles(CUT_ROUNDS));
    cluster.heal();
    await cluster.runUntil(() => allIsHome(cluster), {
      withinMs: cycles(10),
      what: `a partition of ${CUT_ROUNDS} rounds has healed, and the two nodes hold all mass`,
      cause: () => {
        const at = transfers(cluster).at(-1);
        return at && { sentence: `the last transfer was sent at ${at.atMs} ms`, at };
      },
    });
  },
});

const LATE_ROUNDS = 130;

/** Both nodes have added a transfer, and both receipts are lost. The copies come after a long partition. */
async function copyAfterSilence(subject: Subject<Aggregation>): Promise<void> {
  const cluster = aggregators(subject, 2, {
    faults: [{ kind: 'rule', atMs: 0, message: 'receipt', verdict: 'drop', forMs: cycles(1.5) }],
  });
  await runFirstRound(cluster);
  cluster.partition(['n1'], ['n2']);
  await cluster.runFor(LONG_PAUSE.forMs);
  cluster.heal();
  // The invariants object if a node adds its copy.
  await cluster.runFor(cycles(10));
}

/** The name of n1 begins the names of n10 to n12. The invariants object if a node takes one sender for another. */
async function copyAmongSimilarNames(subject: Subject<Aggregation>, seed: number): Promise<void> {
  const cluster = aggregators(subject, 12, {
    seed,
    faults: [{ kind: 'rule', atMs: 0, message: 'transfer', verdict: 'duplicate' }],
  });
  await cluster.runFor(cycles(30.5));
}

const aVeryLateCopy = labTest<Aggregation>({
  id: 'D12',
  title:
    'a node does not add a copy that comes after a hundred later transfers, or after minutes of silence',
  reading: MASS,
  guide:
    'Remember the greatest number that you have added from each sender, for the whole epoch. A transfer with that number or a smaller one is a copy.',
  run: async (subject, { seed }) => {
    const byMs = cycles(LATE_ROUNDS);
    const cluster = aggregators(subject, 2, {
      seed,
      // n1 sends its first transfer again in the next round, and that one arrives at once.
      faults: [
        { kind: 'rule', atMs: 0, from: 'n1', message: 'transfer', nth: 1, verdict: 'delay', byMs },
      ],
    });
    await runFirstRound(cluster);
    await cluster.runFor(byMs + cycles(2));
    await cluster.runUntil(() => allIsHome(cluster), {
      withinMs: cycles(10),
      what: 'a late copy has come to n2, and the two nodes hold all mass',
    });
    await copyAfterSilence(subject);
    await copyAmongSimilarNames(subject, seed);
  },
});

const epochsOnlyGrow = invariant<Aggregation>(
  'a node never goes back to an earlier epoch',
  (report) => {
    const epochs = new Map<NodeId, number>();
    return (act) => {
      // After a crash, massIsConserved checks the epoch, and has advice about the disk.
      if (act.kind === 'crashed') epochs.delete(act.node);
      if (act.kind !== 'output') return;
      const { epoch } = act.data;
      const before = epochs.get(act.node) ?? epoch;
      if (epoch < before) report(`${act.node} went back from epoch ${before} to epoch ${epoch}`);
      epochs.set(act.node, epoch);
    };
  },
  {
    advice:
      'Join an epoch only if it is greater than yours, whatever the kind of the message: outdated can come late, too. Compare epochs as numbers.',
  },
);

const CRASHES = 12;
const ROUNDS_BETWEEN = 3;

const manyEpochs = labTest<Aggregation>({
  id: 'D13',
  title: 'through a dozen epochs and with late messages, a node only joins later epochs',
  reading: { work: 'jelasity-2005', section: 'Epochs' },
  guide: 'Join the epoch of a message if, and only if, its number is greater than yours.',
  run: async (subject, { seed }) => {
    const crashes = Array.from({ length: CRASHES }, (_, index) => {
      const atMs = cycles(1.6 + index * ROUNDS_BETWEEN);
      return { kind: 'crash', atMs, node: 'n2', forMs: 100 } as const;
    });
    const byMs = cycles(3 * ROUNDS_BETWEEN);
    const cluster = aggregators(subject, 2, {
      seed,
      invariants: [epochsOnlyGrow, ...BOOKS],
      faults: [
        ...crashes,
        { kind: 'rule', atMs: 0, message: 'outdated', nth: 1, verdict: 'delay', byMs },
      ],
    });
    await runFirstRound(cluster);
    await cluster.runFor(cycles(CRASHES * ROUNDS_BETWEEN));
    await cluster.runUntil(() => allIsHome(cluster), {
      withinMs: cycles(10),
      what: `n2 has crashed ${CRASHES} times, and both nodes hold all mass of one epoch`,
    });
  },
});

export const longDelays: readonly LabTest[] = [aTransferWaitsForEver, aVeryLateCopy, manyEpochs];
