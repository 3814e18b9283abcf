import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { fail, type Replicas, shownBy } from '../replicas.ts';
import { told } from '../specifications.ts';

/** Runs until a node shows a set, or fails when gossip has had all its time. */
export async function expectSoon(
  cluster: Replicas,
  node: string,
  value: readonly string[],
  story: string,
  advice: string,
): Promise<void> {
  const shown = (): string => told(shownBy(cluster, node)?.data?.value);
  const endMs = cluster.nowMs + SETTLE_MS;
  while (shown() !== told(value) && cluster.nowMs < endMs) await cluster.runFor(GOSSIP_MS);
  if (shown() === told(value)) return;
  fail(cluster, {
    sentence: `${node} shows ${shown()} instead of ${told(value)}: ${story}`,
    at: shownBy(cluster, node),
    advice,
  });
}
