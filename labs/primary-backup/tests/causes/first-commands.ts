// Explains a first command that has no answer: the first of a client, or the first write after a copy.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf, placeWithoutState } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** Finds a client that hears from the view service or the master, and has never sent anything to a server. */
export function noServerAsked(cluster: Service, { kind }: Violation): Finding | undefined {
  const latest = lineUpsOf(cluster).at(-1);
  const client = cluster.operations.find(({ answered }) => !answered)?.node;
  if (kind !== 'stalled' || latest === undefined || client === undefined) return undefined;
  const decider = latest.act.node;
  const traffic = new Traffic(cluster);
  const news = traffic.arrivals(decider, client, latest.act.event).at(-1);
  if (news === undefined || !traffic.isRecent(news)) return undefined;
  if (cluster.sent(({ node, to }) => node === client && to !== decider).length > 0)
    return undefined;
  const server =
    latest.kind === 'view'
      ? 'the primary'
      : 'the head for a write, and the tail for a read. The last item of an array is at(-1)';
  return {
    sentence: `${client} has heard from ${decider} (#${news.event})`,
    advice: `Check that this message holds the present ${latest.kind}, and that ${client} keeps it. Then look at the line that picks the server: ${server}.`,
  };
}

/** Part C. Finds a tail that has copied earlier writes and gets messages, although no write was answered since. */
export function noWriteAfterTheCopy(cluster: Service, { kind }: Violation): Finding | undefined {
  const [before, tail] = lineUpsOf(cluster).at(-1)?.servers.slice(-2) ?? [];
  if (kind !== 'stalled' || before === undefined || tail === undefined) return undefined;
  const copy = cluster.outputs('joined').findLast(({ node }) => node === tail);
  if (copy === undefined || placeWithoutState(cluster, tail) !== undefined) return undefined;
  const writes = cluster.operations.filter(({ request }) => request.kind !== 'get');
  const answeredAtMs = writes.findLast(({ answered }) => answered)?.answeredAtMs ?? Infinity;
  if (answeredAtMs >= copy.atMs || writes.every(({ answered }) => answered)) return undefined;
  const traffic = new Traffic(cluster);
  const message = traffic.arrivals(before, tail, copy.event).at(-1);
  if (message === undefined || !traffic.isRecent(message)) return undefined;
  return {
    sentence: `No write was answered since ${tail} took the state at #${copy.event}`,
    advice: `Follow #${message.event} through the code of ${tail}: which number does it wait for? A copy has to bring the number of the last write that is in it, and the new server counts on from there.`,
  };
}
