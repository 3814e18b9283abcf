// Parts D, F and G. A reader, a message or a cut outlasts many transactions or many retries.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { cutAtTheDecision, cutDuringAMove, lostAnswer } from '../part-g/long-cuts.ts';
import { answered, CUT_MS, ends, type Run, spread } from '../run.ts';
import { answeredIn, healFor } from '../stalls.ts';
import { audit, commits } from '../workloads.ts';
import { IN_D, IN_F, IN_G, type Part } from './designs.ts';
import { silentStores } from './long-silence.ts';

type Scene = (subject: Subject<Transactions>) => Promise<void>;

const WRITER = 'append x, append y';
const LATER_WRITERS = 20;
const LATE_MS = 6000;
const LOCKS_LAST =
  'A lock never expires, and a read waits for it without a limit: its writer may have committed.';

/** The links between clients, stores and servers. */
function linksOf({ nodes }: Run): [string, string][] {
  const own = nodes.filter((node) => /^[cs]/.test(node));
  return own.flatMap((from) =>
    own.filter((to) => to !== from).map((to): [string, string] => [from, to]),
  );
}

async function laterWriters(cluster: Run): Promise<void> {
  for (let count = 0; count < LATER_WRITERS; count++) {
    await answered(cluster, cluster.request('c2', transact(WRITER)));
    await cluster.runFor(10);
  }
}

function slowReader(id: string, part: Part): LabTest {
  const guide = `${LATER_WRITERS} transactions commit while the reader waits for a store, and one more after ${CUT_MS} ms. Keep all versions of a key, however old they are, also after a read of a later snapshot.`;
  return labTest<Transactions>({
    id,
    title: 'a slow reader keeps its snapshot over many commits',
    reading: part.reading,
    guide,
    run: async (subject) => {
      const cluster = longCluster(subject, part, guide);
      await commits(cluster, 'c1', WRITER);
      // The client may release its locks on a timer. The cut must not keep them in place.
      await cluster.runFor(PATIENCE_MS);
      cluster.cutOneWay('c1', 's2');
      const reader = cluster.request('c1', transact('read x, read y'));
      await cluster.runFor(10);
      await laterWriters(cluster);
      await cluster.runFor(CUT_MS);
      await answered(cluster, cluster.request('c2', transact(WRITER)));
      await cluster.runFor(10);
      await answered(cluster, cluster.request('c2', transact('read x, read y')));
      await healFor(cluster, reader);
      await ends(
        cluster,
        reader,
        'committed',
        'it only reads',
        'A reader never gives up. It repeats its read with no limit on the tries, and the old versions of a key stay for it.',
      );
    },
  });
}

/** The reader reaches the stores, and finds the locks of a writer that has committed and cannot tell them. */
async function silentWriter(subject: Subject<Transactions>): Promise<void> {
  const advice = `The stores did not hear of the commit of r1 for ${CUT_MS} ms. ${LOCKS_LAST}`;
  const cluster = longCluster(subject, IN_F, advice);
  await commits(cluster, 'c1', WRITER);
  const links = linksOf(cluster).filter((link) => !link.includes('c2'));
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links });
  const reader = cluster.request('c2', transact('read x, read y'));
  await cluster.runFor(CUT_MS);
  await healFor(cluster, reader);
  await ends(cluster, reader, 'committed', 'it only reads', advice);
}

/** Another writer finds the lock of a committed writer, long after it was taken. */
async function rivalOfASilentWriter(subject: Subject<Transactions>): Promise<void> {
  const advice = `The stores did not hear of the commit of r1 for ${CUT_MS} ms, and then r2 wrote x. A lock never expires: its writer may have committed.`;
  const cluster = longCluster(subject, IN_F, advice);
  await commits(cluster, 'c1', WRITER);
  const links = linksOf(cluster).filter((link) => !link.includes('c2'));
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links });
  await cluster.runFor(CUT_MS);
  const rival = cluster.request('c2', transact('read x, append x'));
  await cluster.runFor(PATIENCE_MS);
  cluster.heal();
  await answered(cluster, rival);
}

/** The second writer has one of its locks when it aborts, and cannot release it. */
async function silentLoser(subject: Subject<Transactions>): Promise<void> {
  const cluster = longCluster(subject, IN_F, LOCKS_LAST);
  const winner = cluster.request('c1', transact('append y'));
  const loser = cluster.request('c2', transact(WRITER), { atMs: 10 });
  cluster.inject({ kind: 'cut', atMs: 11.5, links: [['c2', 's1']], forMs: LATE_MS });
  await cluster.runFor(LATE_MS);
  await answered(cluster, winner, loser);
  await audit(cluster);
}

/** The groups are cut apart at each step of a writer. Transactions of one key follow: readers soon, and writers much later. */
async function singleKeysInACut(subject: Subject<Transactions>): Promise<void> {
  const advice = `The groups were cut apart during r1, and transactions of one key followed. A transaction in one shard respects locks, too. ${LOCKS_LAST}`;
  const calm = longCluster(subject, IN_G, advice);
  await commits(calm, 'c1', WRITER);
  const between = calm.sent(({ node, to }) => node.startsWith('s') && to.startsWith('s'));
  for (const atMs of spread([...new Set(between.map((act) => act.atMs))], 4)) {
    const cluster = longCluster(subject, IN_G, advice);
    const asked = [cluster.request('c1', transact(WRITER))];
    await cluster.runFor(atMs + 0.5);
    cluster.partition(['s1'], ['s2']);
    await cluster.runFor(100);
    for (const key of ['x', 'y']) asked.push(cluster.request('c2', transact(`read ${key}`)));
    await cluster.runFor(LATE_MS);
    for (const key of ['x', 'y'])
      asked.push(cluster.request('c2', transact(`read ${key}, append ${key}`)));
    await cluster.runFor(100);
    cluster.heal();
    await answered(cluster, ...asked);
    await audit(cluster);
  }
}

function longCut(id: string, part: Part, ...more: readonly Scene[]): LabTest {
  const guide =
    'The network was cut for many seconds. Repeat each message until it has its reply, with no limit on the tries. This holds for a read and for the release of a lock too.';
  return labTest<Transactions>({
    id,
    title: 'transactions outlast a long cut, and leave no lock behind',
    reading: part.reading,
    guide,
    run: async (subject) => {
      // The cut begins while the writer takes its locks, or at its answer.
      for (const isEarly of [true, false]) {
        const cluster = longCluster(
          subject,
          part,
          part === IN_D ? guide : `${guide} ${LOCKS_LAST}`,
        );
        const writer = cluster.request('c1', transact(WRITER));
        await (isEarly ? cluster.runFor(1.5) : answered(cluster, writer));
        cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: linksOf(cluster) });
        const reader = cluster.request('c2', transact('read x, read y'));
        await cluster.runFor(CUT_MS);
        await healFor(cluster, reader);
        for (const asked of [writer, reader])
          await answeredIn(cluster, asked, 'The cut is over', guide);
        await ends(cluster, reader, 'committed', 'it only reads', guide);
        await audit(cluster);
      }
      for (const scene of more) await scene(subject);
      await silentStores(subject, part);
    },
  });
}

function lateCopies(id: string, part: Part): LabTest {
  const guide = `The first messages of r1 arrive after ${LATER_WRITERS} later transactions. Remember every transaction that has ended, also at a key that it only read.`;
  return labTest<Transactions>({
    id,
    title: 'messages that arrive many transactions later lock no key',
    reading: part.reading,
    guide,
    run: async (subject) => {
      const cluster = longCluster(subject, part, guide);
      // The servers of part G talk to each other only after a retry of the client.
      for (const [from, to] of linksOf(cluster))
        cluster.inject({
          kind: 'link',
          atMs: 0,
          from,
          to,
          delayMs: LATE_MS,
          forMs: from.startsWith('c') ? 20 : 200,
        });
      await answered(cluster, cluster.request('c1', transact('append x, read y')));
      await laterWriters(cluster);
      await cluster.runFor(Math.max(0, LATE_MS + 300 - cluster.nowMs));
      const last = cluster.request('c2', transact(`read x, read y, ${WRITER}`));
      await answeredIn(cluster, last, 'It began after the late messages', guide);
      await audit(cluster);
    },
  });
}

export const longRunsOfD = [slowReader('D16', IN_D), longCut('D17', IN_D)];
export const longRunsOfF = [
  slowReader('F12', IN_F),
  longCut('F13', IN_F, silentWriter, rivalOfASilentWriter, silentLoser),
  lateCopies('F14', IN_F),
];
export const longRunsOfG = [
  longCut('G25', IN_G, cutAtTheDecision, lostAnswer, cutDuringAMove, singleKeysInACut),
  lateCopies('G26', IN_G),
];
