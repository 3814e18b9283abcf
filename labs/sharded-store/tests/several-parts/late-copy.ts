import { type Command, serversOf } from '../../given.ts';
import { answerTo, type Store } from '../store.ts';

/** Has c1 do a command whose first messages to g1 take `lateMs`. A retry overtakes them, so they arrive as late copies. */
export async function doneWithLateCopy(
  cluster: Store,
  command: Command,
  lateMs: number,
): Promise<void> {
  for (const to of serversOf('g1', cluster.nodes))
    cluster.inject({ kind: 'link', from: 'c1', to, delayMs: lateMs, atMs: cluster.nowMs });
  const asked = cluster.request('c1', command);
  await cluster.runFor(20);
  cluster.heal();
  await answerTo(cluster, asked);
}
