import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** Finds a client that still hears from the view service or the master, and does not send to the server that is due. */
export function wrongServer(cluster: Service, { kind, sentence }: Violation): Finding | undefined {
  const latest = lineUpsOf(cluster).at(-1);
  const client = cluster.operations.find(({ answered }) => !answered)?.node;
  if (kind !== 'stalled' || latest === undefined || client === undefined) return undefined;
  const traffic = new Traffic(cluster);
  const server = latest.servers.find((one) =>
    sentence.endsWith(`but ${traffic.toldSilence(client, one)}`),
  );
  const news = traffic
    .arrivals(latest.act.node, client)
    .filter(({ sentBy }) => sentBy >= latest.act.event);
  const [first] = news;
  if (server === undefined || first === undefined || !traffic.isRecent(news.at(-1)))
    return undefined;
  return {
    sentence: `${client} has heard from ${first.from} since that ${latest.kind} began, first at #${first.event}`,
    advice: `Check that this message holds ${latest.kind} ${latest.number}, and that ${client} keeps it. Then look at how ${client} chooses a server from it: this command has to go to ${server}. A cluster may have any number of servers.`,
  };
}
