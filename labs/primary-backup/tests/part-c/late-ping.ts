import { explainedTest, type LabTest, type Subject, type Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { latePingCounted } from '../causes/restarted-member.ts';
import { firstUnanswered } from '../causes/stall.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, latestChain, NEXT_CHAIN_WITHIN_MS, toldChain } from '../chain.ts';
import type { Finding } from '../causes/explained.ts';
import type { Service } from '../service.ts';
import { ANSWER_WITHIN_MS, answerTo, append, done, expectValue, put } from '../clients.ts';
import { example } from '../test-kinds.ts';

/** Long enough for a restarted server to lose its place, get a new one, and copy the state. */
const LATE_MS = 2 * NEXT_CHAIN_WITHIN_MS;

async function restartBetweenPings(subject: Subject<PrimaryBackup>, server: NodeId): Promise<void> {
  const cluster = await chainOf(subject, { servers: 3, clients: 1, invariants });
  await done(cluster, 'c1', put('x', 'a'));
  await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
  const before = latestChain(cluster);
  cluster.crash(server);
  cluster.restart(server);
  const write = cluster.request('c1', append('x', 'b'));
  await cluster.runFor(ANSWER_WITHIN_MS);
  cluster.expect(
    write.answered || latestChain(cluster)?.event !== before?.event,
    `${server} restarted with nothing between two pings. ${ANSWER_WITHIN_MS} ms later, ${MASTER} still keeps ${toldChain(before)}, and the write of c1 has no answer`,
    write,
    'The pings of a server have to show that it has restarted. It then loses its place, wherever in the chain that is, and begins anew behind the tail.',
  );
  await answerTo(cluster, write, `, though ${server} has restarted`);
  await expectValue(cluster, 'c1', 'x', 'ab', `only ${server} has restarted`);
}

const lives = example({
  id: 'C25',
  title: 'a server that restarts loses its place, and a late ping does not cost it the new one',
  reading: { work: 'vanrenesse-schneider-2004', section: '3.2, Coping with Server Failures' },
  guide:
    'A server that has restarted needs a new place behind the tail, also if the next chain has the same names. It keeps that place when a ping of its earlier life arrives late.',
  run: async (subject) => {
    for (const server of ['s1', 's2', 's3']) await restartBetweenPings(subject, server);
    const cluster = await chainOf(subject, { servers: 2, clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    const [atMs, forMs] = [cluster.nowMs, 2 * PING_EVERY_MS];
    cluster.inject({ kind: 'link', atMs, forMs, from: 's2', to: MASTER, delayMs: LATE_MS });
    cluster.inject({ kind: 'crash', atMs: atMs + forMs, forMs, node: 's2' });
    await cluster.runFor(LATE_MS - 1);
    cluster.crash('s1');
    await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
    await expectValue(
      cluster,
      'c1',
      'x',
      'a',
      `s2 restarted long before s1 crashed, and then ${MASTER} got pings from before that restart`,
    );
  },
});

/** In the scenes with three servers, the step that has no answer says more than the guide. */
function stuckAfterRestart(cluster: Service, { kind, advice }: Violation): Finding | undefined {
  if (kind !== 'stalled' || advice !== undefined || !cluster.nodes.includes('s3')) return undefined;
  const step = firstUnanswered(cluster)?.advice;
  return step === undefined ? undefined : { advice: step };
}

export const latePing: LabTest = explainedTest(lives, latePingCounted, stuckAfterRestart);
