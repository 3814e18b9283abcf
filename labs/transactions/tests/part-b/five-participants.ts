// Part B. Three-phase commit with more participants and transactions than the other tests have.

import { explainedTest, labTest, type Subject } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { nodesOf } from '../../scenarios/clusters.ts';
import { loneAbort } from '../causes/lone-abort.ts';
import {
  agreement,
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  untilPrepared,
  validity,
} from '../commit-rules.ts';
import { commitsAnEmptyChange } from '../empty-change.ts';
import { type Asked, ends, WITHIN_MS } from '../run.ts';
import { PUNCTUATED_NAME, splitText } from '../several-parts/punctuation.ts';
import { answeredIn } from '../stalls.ts';
import { crashesInBroadcast, outlivesMany, takesOverTwice } from './crowded-take-overs.ts';

/** Enough for five messages and a few timers. It bounds the cost for code with many effects. */
const MOST_CRASHES = 12;

const guide =
  'Keep the state and the timers of each transaction apart. Each participant needs a turn of its own as the new coordinator, however many there are.';
const spec = {
  nodes: nodesOf({ 'coordinator-3pc': 1, 'participant-3pc': 5 }),
  invariants: [validity, agreement(guide)],
  network: { delayMs: 5 },
};

/** Only timers can end the transaction: that of c1 if p5 crashes, and those of the participants if c1 does. */
async function timeOut(subject: Subject<Transactions>, transaction: string): Promise<void> {
  for (const node of ['p5', 'c1']) {
    const cluster = subject.cluster(spec);
    begin(cluster, transaction);
    if (node === 'c1') await untilPrepared(cluster, 'p1');
    else await cluster.runFor(1);
    cluster.crash(node);
    await settle(cluster);
  }
}

/** Each transaction begins while those before it are in another phase. */
async function overlap(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster(spec);
  const asked: Asked[] = [];
  for (let number = 1; number <= 12; number++) {
    asked.push(begin(cluster, `t${number}`));
    await cluster.runFor(7);
  }
  for (const one of asked)
    await ends(
      cluster,
      one,
      'committed',
      'all participants had their work, and no node crashed. A new transaction began every 7 ms',
      'Give each transaction its own timers. A timeout ends only the phase of its own transaction.',
    );
}

/** The work of t2 comes just before the outcome of t1, and c1 crashes before it is asked to commit t2. */
async function endsUnaskedWork(subject: Subject<Transactions>): Promise<void> {
  const calm = subject.cluster(spec);
  begin(calm);
  await settle(calm);
  const cluster = subject.cluster(spec);
  begin(cluster);
  await cluster.runFor((calm.outputs('decided')[0]?.atMs ?? 1) - 1);
  begin(cluster, 't2');
  await cluster.runFor(2);
  cluster.crash('c1');
  await settle(cluster);
}

const test = labTest<Transactions>({
  id: 'B11',
  title: 'with three phases, up to nine participants end several open transactions',
  reading,
  guide,
  run: async (subject) => {
    await commitsAnEmptyChange(subject.cluster(spec));
    const runWith = async (...faults: readonly Fault[]) => {
      const cluster = subject.cluster({ ...spec, faults });
      begin(cluster);
      await cluster.runFor(1);
      begin(cluster, 't2');
      const ended = () => new Set(cluster.outputs('decided').map(({ data }) => data?.transaction));
      await cluster.runUntil(() => ended().size >= 2, {
        withinMs: WITHIN_MS,
        what: 'a participant learns the outcome of t1, and one that of t2',
        cause: () => {
          const at = cluster.acts.find(({ kind }) => kind === 'crashed');
          return at && { sentence: 'c1 crashed while t1 and t2 were open', at, advice: guide };
        },
      });
      await settle(cluster);
      return cluster;
    };
    for (const crash of crashesInBroadcast(await runWith(), 0).slice(0, MOST_CRASHES))
      await runWith(
        crash,
        ...['p1', 'p2'].map((node): Fault => ({ kind: 'crash', node, atMs: crash.atMs + 15 })),
      );
    // t2 can end on a no, while t1 still needs its timeout.
    const silent = subject.cluster(spec);
    const asked = [begin(silent), begin(silent, 't2', 'p2')];
    await silent.runFor(1);
    silent.crash('p5');
    for (const one of asked)
      await answeredIn(
        silent,
        one,
        'p5 crashed before its votes on t1 and t2, and p2 had no work for t2',
        'The coordinator aborts when a vote does not come. Give each transaction its own timer, which the end of another one does not cancel.',
      );
    await settle(silent);
    for (const transaction of ['t1', PUNCTUATED_NAME]) await timeOut(subject, transaction);
    await overlap(subject);
    await takesOverTwice(subject);
    await outlivesMany(subject);
    await endsUnaskedWork(subject);
  },
});

export const fiveParticipants = explainedTest<Transactions>(test, splitText, loneAbort);
