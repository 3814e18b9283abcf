// Part A. The nodes keep several transactions apart, and forget none.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS, RETRY_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import {
  agreement,
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  twoPhaseRules,
  validity,
  work,
} from '../commit-rules.ts';
import { commitsAnEmptyChange } from '../empty-change.ts';
import { ends, isolate, type Run, WITHIN_MS } from '../run.ts';
import { keepsOwnDeadlines } from './own-deadlines.ts';

const spec = { nodes: TWO_PHASE, invariants: twoPhaseRules, network: { delayMs: 5 } };
const OLD_DECISIONS = 24;
const SILENCE_MS = 80;

/** A node may look at its deadlines only on a periodic timer. */
const TICK_MS = 2 * RETRY_MS;

async function missesTwoVotes(cluster: Run): Promise<void> {
  isolate(cluster, 'p2');
  const first = begin(cluster);
  await cluster.runFor(100);
  const second = begin(cluster, 't2');
  const repeats = [400, 800, 1200].map((atMs) =>
    cluster.request('c1', { kind: 'commit', transaction: 't1' }, { atMs }),
  );
  await cluster.runFor(3 * PATIENCE_MS);
  const instead = repeats.find(({ answered }) => answered);
  cluster.expect(
    first.answered || instead === undefined,
    `c1 answered ${instead?.id}, which repeats the request to commit t1, but not the first request ${first.id}`,
    instead,
    'A request may be repeated while the votes are open. Keep the ids of all open requests of a transaction, and answer each.',
  );
  for (const [asked, transaction] of [
    [first, 't1'],
    [second, 't2'],
  ] as const)
    cluster.expect(
      asked.answered,
      `c1 has not answered ${asked.id} (commit ${transaction}) after three times PATIENCE_MS without a vote of p2. t1 and t2 were both open, and the request for t1 came again every 400 ms`,
      repeats.at(-1),
      'Each transaction has its own deadline. Neither another transaction nor a repeated request moves it, or sets its timer again.',
    );
}

/** t1 needs a second request for the vote of p2, and the coordinator gets another request before that. */
async function outlastsOtherRequests(subject: Subject<Transactions>): Promise<void> {
  const withSilence = () =>
    subject.cluster({
      ...spec,
      faults: [{ kind: 'cut', atMs: 0, links: [['c1', 'p2']], forMs: SILENCE_MS }],
    });
  const although = `all participants had their work for t1, and p2 was silent for only ${SILENCE_MS} ms`;
  const beside = withSilence();
  const open = begin(beside);
  begin(beside, 't2', 'p3');
  await ends(
    beside,
    open,
    'committed',
    `${although}. Meanwhile p3 had no work for t2`,
    'Repeat the request for each missing vote of each open transaction. The end of one transaction must not cancel the timer of another one, or clear its votes.',
  );
  const repeated = withSilence();
  const first = begin(repeated);
  const again = repeated.request('c1', first.request, { atMs: SILENCE_MS / 2 });
  const third = repeated.request('c1', first.request, { atMs: SILENCE_MS / 2 + 1 });
  for (const asked of [third, again, first])
    await ends(
      repeated,
      asked,
      'committed',
      `${although}. ${again.id} and ${third.id} repeat ${first.id} while the votes are open`,
      'A repeated request joins the open voting, and gets its outcome. Only a no or the end of PATIENCE_MS aborts.',
    );
}

async function isNeverAsked(cluster: Run): Promise<void> {
  isolate(cluster, 'p2');
  const times = [0, 300, 600, 900, 1200];
  for (const [at, atMs] of times.entries()) work(cluster, 'p2', `t${at + 1}`, atMs);
  await cluster.runFor(Math.max(...times));
  await settle(cluster);
  for (const [at, atMs] of times.entries()) {
    const abort = cluster.outputs('decided').find(({ data }) => data?.transaction === `t${at + 1}`);
    const waitedMs = Math.round((abort?.atMs ?? cluster.nowMs) - atMs);
    cluster.expect(
      waitedMs >= PATIENCE_MS - TICK_MS && waitedMs <= 2 * PATIENCE_MS + TICK_MS,
      `p2 gave up on t${at + 1} ${waitedMs} ms after its work, and must wait from ${PATIENCE_MS} to ${2 * PATIENCE_MS} ms. It got work for ${times.length} transactions, and no request for a vote`,
      abort,
      'At a participant too, each transaction has its own deadline: PATIENCE_MS after its work. setTimer replaces a timer of the same name.',
    );
  }
}

async function missesTwoDecisions(cluster: Run): Promise<void> {
  const asked = [begin(cluster), begin(cluster, 't2')];
  await cluster.runUntil(
    () => cluster.outputs('prepared').filter(({ node }) => node === 'p1').length >= asked.length,
    { withinMs: WITHIN_MS, what: "p1 outputs 'prepared' for t1 and t2" },
  );
  for (const from of ['c1', 'p2', 'p3']) cluster.cutOneWay(from, 'p1');
  await cluster.runFor(100);
  cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'p1', forMs: 10 });
  await cluster.runFor(100);
  cluster.heal();
  await settle(cluster);
}

export const openCommits: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'A11',
    title: 'each open transaction has its own retries and patience, and ends after a restart',
    reading,
    guide:
      'Give each transaction its own timers. In onStart, a participant goes on with every transaction that is in doubt.',
    run: async (subject) => {
      await missesTwoVotes(subject.cluster(spec));
      await missesTwoDecisions(subject.cluster(spec));
      await outlastsOtherRequests(subject);
      await isNeverAsked(subject.cluster(spec));
      await keepsOwnDeadlines(subject.cluster(spec));
    },
  }),
  labTest<Transactions>({
    id: 'A12',
    title: 'an empty change commits, and the coordinator still knows that much later',
    reading,
    guide: 'The journal has one record for each transaction.',
    run: async (subject) => {
      const advice = `The coordinator lost its decision on t1 during ${OLD_DECISIONS} later transactions and a restart. Keep one record for each transaction in the journal, and delete none.`;
      const cluster = subject.cluster({ ...spec, invariants: [validity, agreement(advice)] });
      await commitsAnEmptyChange(cluster);
      for (let number = 2; number <= OLD_DECISIONS + 1; number++)
        await ends(
          cluster,
          begin(cluster, `t${number}`),
          'committed',
          'all participants had their work',
        );
      await settle(cluster);
      cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'c1', forMs: 10 });
      await cluster.runFor(20);
      isolate(cluster, 'p2');
      cluster.request('c1', { kind: 'commit', transaction: 't1' });
      await settle(cluster);
    },
  }),
];
