// Explains a chain that is repaired late or never: which node had the news, and did not act on it.

import type { Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { DEAD_AFTER_MS, MASTER } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** For a scene in which one server crashes, and one client waits. Finds the node that has to send the command again. */
export function slowRepair(cluster: Service, { sentence }: Violation): Finding | undefined {
  const [earlier, latest] = lineUpsOf(cluster).slice(-2);
  const asked = cluster.operations.at(-1);
  if (!earlier || !latest || !asked || !sentence.includes('after the new chain began'))
    return undefined;
  const place = earlier.servers.findIndex((server) => !latest.servers.includes(server));
  const isOfClient = place === 0 || asked.request.kind === 'get';
  const node = isOfClient ? asked.node : earlier.servers[place - 1];
  if (node === undefined) return undefined;
  const [news] = cluster.delivered((act) => act.node === node && act.sentBy === latest.act.event);
  if (news === undefined) {
    return {
      sentence: `${MASTER} began chain ${latest.number} at #${latest.act.event}, and did not tell ${node} then`,
      advice: 'The master tells everybody of a new chain at once, the clients too.',
    };
  }
  const isSentTo = (to: NodeId | undefined): boolean =>
    cluster.sent((act) => act.event === news.event && act.to === to).length > 0;
  const next = isOfClient
    ? latest.servers.at(asked.request.kind === 'get' ? -1 : 0)
    : (latest.servers[place] ?? asked.node);
  if (isSentTo(next)) return undefined;
  const advice = isOfClient
    ? 'A client that waits for a server of the old chain asks again as soon as it hears of the new one.'
    : 'When the chain changes, a server sends its list Sent to its new neighbour at once, and a new tail answers the writes in it. Do not leave that to a timer.';
  return {
    sentence: `${node} heard of chain ${latest.number} at #${news.event}, and sent nothing to ${next} then`,
    advice,
  };
}

/** For a scene in which one server crashes and stays down. Finds another one that copied the state again. */
export function needlessCopy(cluster: Service, { sentence }: Violation): Finding | undefined {
  const [earlier, latest] = lineUpsOf(cluster).slice(-2);
  if (!earlier || !latest || !sentence.includes('after the new chain began')) return undefined;
  const copies = cluster.outputs('joined');
  const again = copies.find(
    ({ node, event }) =>
      event > latest.act.event &&
      earlier.servers.includes(node) &&
      copies.some((copy) => copy.node === node && copy.event < latest.act.event),
  );
  if (again === undefined) return undefined;
  return {
    sentence: `${again.node} never left the chain, and yet it copied the state again at #${again.event}`,
    advice:
      'A server that stays in the chain keeps its place and its state, also when another one leaves. Let the master keep the number of the chain in which each server got its place. Only a server with a new place asks for the state.',
  };
}

/** Finds a server that has had a place, pings again, and gets no new one. */
export function noNewPlace(cluster: Service, violation: Violation): Finding | undefined {
  const chains = lineUpsOf(cluster);
  const latest = chains.at(-1);
  if (violation.kind !== 'stalled' || !latest || !violation.sentence.includes('no other since'))
    return undefined;
  const former = new Set(chains.flatMap(({ servers }) => servers));
  for (const server of former) {
    const ping = new Traffic(cluster).arrivals(server, MASTER).at(-1);
    if (latest.servers.includes(server) || !violation.goal.includes(server)) continue;
    if (ping === undefined || ping.atMs < cluster.nowMs - DEAD_AFTER_MS) continue;
    return {
      sentence: `${server} has lost an earlier place, and pings again (#${ping.event})`,
      at: ping,
      advice: `Each server that pings and has no place gets one behind the tail, also one that was taken for dead. Follow #${ping.event} through ChainMaster.onMessage. If the master waits for the state of the head, look at what the pings of ${latest.servers[0]} say.`,
    };
  }
  return undefined;
}
