import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { serversOf } from '../../given.ts';
import { KEY, SHARD, storeWithShard } from '../one-shard.ts';
import { answerTo, append, ask, expectValue, move } from '../store.ts';

/** Within this time, most groups take a configuration over, or a shard. */
const STEP_MS = 400;

export const refusedCopy = labTest<ShardedStore>({
  id: 'C44',
  title: 'a refused command keeps its number, because a copy of it may still take effect',
  reading: { work: 'lee-2015', section: 'retry rendezvous' },
  guide:
    'First make C4 pass. A refusal says nothing about the copies that the network has made. So a client repeats its command with the same number, even if it has sent it only once.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2'], 2);
    const receivers = serversOf('g2', cluster.nodes);
    const holdFrom = (from: string): void => {
      const links = receivers.map((to): [string, string] => [from, to]);
      cluster.inject({ kind: 'hold', atMs: cluster.nowMs, forMs: 2 * STEP_MS, links });
    };
    await cluster.runFor(STEP_MS);
    for (const server of serversOf('g1', cluster.nodes)) holdFrom(server);
    await ask(cluster, move(SHARD, 'g2'));
    await cluster.runFor(STEP_MS);

    const atMs = cluster.nowMs;
    // With equal delays, both copies would arrive before the hold begins.
    const delayMs = { kind: 'uniform', minMs: 4, maxMs: 6 } as const;
    for (const to of receivers)
      cluster.inject({ kind: 'link', from: 'c2', to, duplicateProbability: 1, delayMs, atMs });
    const asked = cluster.request('c2', append(KEY, '2'));
    const hasArrived = (): boolean =>
      cluster.delivered(({ from, node }) => from === 'c2' && receivers.includes(node)).length > 0;
    await cluster.runUntil(() => hasArrived() || cluster.nowMs > atMs + STEP_MS, {
      withinMs: 2 * STEP_MS,
      what: 'c2 sends its command to g2',
    });
    holdFrom('c2');
    await cluster.runFor(2 * STEP_MS);
    cluster.heal();
    await answerTo(cluster, asked);
    const why = `c2 appended 2 once, while g2 waited for shard ${SHARD}. The network repeated its messages to g2, and delayed all but the first`;
    await expectValue(cluster, KEY, '12', why, 'c2');
  },
});
