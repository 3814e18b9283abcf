// Explains a failure of part C by a write that a server has from an earlier place in the chain.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** Finds a tail that took a write as head, lost its place before it could pass the write on, and has copied the state since. */
export function leftoverWrite(cluster: Service, { kind }: Violation): Finding | undefined {
  const [earlier, without, latest] = lineUpsOf(cluster).slice(-3);
  const [head, tail] = latest?.servers ?? [];
  const write = cluster.operations.findLast(({ request }) => request.kind !== 'get');
  if (!earlier || !without || !head || !tail || !write) return undefined;
  if (earlier.servers[0] !== tail || without.servers.includes(tail)) return undefined;
  const traffic = new Traffic(cluster);
  const taken = traffic.arrivals(write.node, tail).find(({ atMs }) => atMs >= write.invokedAtMs);
  const copy = cluster.outputs('joined').findLast(({ node }) => node === tail);
  if (!taken || !copy || taken.event > without.act.event || copy.event < without.act.event)
    return undefined;
  const isPassedOn = traffic.isRecent(traffic.arrivals(head, tail).at(-1));
  const isRepeated = traffic.isRecent(traffic.arrivals(write.node, head).at(-1));
  if (kind === 'stalled' && (write.answered || !isRepeated || !isPassedOn)) return undefined;
  const effect =
    kind === 'stalled'
      ? `With an old number or answer, ${tail} takes the write that ${head} sends now for a copy, and drops it. If the copy replaces all of that, check that ${tail} knows that it is the tail of chain ${latest?.number}.`
      : `With an old value, ${tail} shows a write that the chain does not have. With an old answer, it leaves the write out when ${write.node} repeats it.`;
  return {
    sentence: `${tail} got the write of ${write.node} at #${taken.event}, as head of chain ${earlier.number}, and lost its place before it could pass it on. It copied the state of ${head} at #${copy.event}`,
    advice: `Look at the fields that ${tail} changed at #${taken.event}: the copy has to undo each change. It replaces the store, the answers and the number of the last write, also by a lower one, and empties the list of writes to pass on. ${effect}`,
  };
}
