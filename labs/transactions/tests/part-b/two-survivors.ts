// Part B. The coordinator crashes and leaves different states behind. Then the first participant that decides crashes too.

import { explainedTest, labTest, type Subject } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR, participantsOf } from '../../given.ts';
import { nodesOf } from '../../scenarios/clusters.ts';
import { loneAbort } from '../causes/lone-abort.ts';
import { splitDecision } from '../causes/split-decision.ts';
import { agreement, ATOMIC_COMMITMENT, begin, settle, validity } from '../commit-rules.ts';
import { afterEachSend, crashAfter, type Run, spread } from '../run.ts';
import { crashesInBroadcast } from './crowded-take-overs.ts';

type RunWith = (...faults: readonly Fault[]) => Promise<Run>;

/** The second transaction begins this long after the first. A turn takes longer, so the turns of both overlap. */
const APART_MS = 7;

function scene(
  subject: Subject<Transactions>,
  participants: number,
  transactions: readonly string[],
  advice: string,
): RunWith {
  return async (...faults) => {
    const cluster = subject.cluster({
      nodes: nodesOf({ 'coordinator-3pc': 1, 'participant-3pc': participants }),
      invariants: [validity, agreement(advice)],
      network: { delayMs: 5 },
      faults,
    });
    for (const transaction of transactions) {
      begin(cluster, transaction);
      await cluster.runFor(APART_MS);
    }
    await settle(cluster);
    return cluster;
  };
}

/** Runs the faults, and then again for each transaction, with a crash right after its first 'decided'. */
async function loseFirstDecider(runWith: RunWith, faults: readonly Fault[]): Promise<void> {
  const cluster = await runWith(...faults);
  const decisions = Map.groupBy(cluster.outputs('decided'), ({ data }) => data.transaction);
  for (const [first] of decisions.values()) {
    if (first === undefined) continue;
    const effects = cluster.acts.filter(({ event }) => event === first.event).indexOf(first);
    await runWith(...faults, crashAfter(effects, first));
  }
}

/** Any two of nine participants survive, and the announcement has reached only one of them. */
async function anyPair(subject: Subject<Transactions>): Promise<void> {
  const runWith = scene(
    subject,
    9,
    ['t1'],
    'Only two of nine participants survived, and the announcement of c1 had reached one of them. Each participant needs a turn of its own, and in each turn it first brings the others to its state.',
  );
  const calm = await runWith();
  const all = participantsOf(calm.nodes);
  const cuts = [];
  for (const crash of spread(crashesInBroadcast(calm, 0), 20)) {
    const sends = (await runWith(crash)).sent(
      ({ node, atMs }) => node === COORDINATOR && atMs === crash.atMs,
    );
    cuts.push({ crash, told: new Set(sends.map(({ to }) => to)) });
  }
  for (const [at, one] of all.entries()) {
    for (const other of all.slice(at + 1)) {
      const crash = cuts.find(({ told }) => told.has(one) !== told.has(other))?.crash;
      if (crash === undefined) continue;
      const rest = all
        .filter((node) => node !== one && node !== other)
        .map((node): Fault => ({ kind: 'crash', node, atMs: crash.atMs + 1 }));
      await loseFirstDecider(runWith, [crash, ...rest]);
    }
  }
}

/** c1 crashes while t1 is a phase ahead of t2. */
async function twoPhasesAtOnce(subject: Subject<Transactions>): Promise<void> {
  const runWith = scene(
    subject,
    2,
    ['t1', 't2'],
    'c1 crashed while t1 was a phase ahead of t2. Keep the state of each transaction apart, also in a turn of a new coordinator: its message changes only the transaction that it names.',
  );
  for (const atMs of afterEachSend(await runWith(), [COORDINATOR], 8))
    await loseFirstDecider(runWith, [{ kind: 'crash', node: COORDINATOR, atMs }]);
}

const test = labTest<Transactions>({
  id: 'B19',
  title: 'with three phases, any two survivors agree, also on transactions in different phases',
  reading: ATOMIC_COMMITMENT,
  guide: 'First make B5, B11 and B12 pass.',
  run: async (subject) => {
    await twoPhasesAtOnce(subject);
    await anyPair(subject);
  },
});

export const twoSurvivors = explainedTest<Transactions>(test, loneAbort, splitDecision);
