// Explains a command of part C that took too long, by the step that was missing or came late.

import type { Violation } from '@netsplit/harness';
import { MASTER } from '../../given.ts';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';

/** Finds a client whose first write was overtaken, because the master had told it of no chain. */
export function clientWithoutAChain(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'expectation') return undefined;
  const requests = cluster.acts.filter((act) => act.kind === 'requested');
  for (const [at, asked] of requests.entries()) {
    const next = requests[at + 1];
    if (asked.request.kind === 'get' || next === undefined) continue;
    const { node: client, event } = asked;
    const commands = cluster.sent(
      (act) => act.node === client && act.to !== MASTER && act.event < next.event,
    );
    if (commands.length > 0) continue;
    if (cluster.sent((act) => act.to === client && act.event < event).length > 0) continue;
    return {
      sentence: `But ${client} was asked for ${told(asked.request)} at #${event}, and sent it to no server before the next request (#${next.event}): ${MASTER} had told ${client} of no chain`,
      advice:
        'The master tells everybody of a new chain at once, the clients too. This test needs that: a client that has to ask first is overtaken by one that knows the head.',
    };
  }
  return undefined;
}

/** For a scene in which the head crashes. Finds a new head that got the write at once, so that master and client are not to blame. */
export function slowNewHead(cluster: Service, { sentence }: Violation): Finding | undefined {
  const [earlier, latest] = lineUpsOf(cluster).slice(-2);
  const asked = cluster.operations.at(-1);
  const [head, next] = latest?.servers ?? [];
  if (!latest || !asked || !next || !sentence.includes('after the new chain began'))
    return undefined;
  if (asked.request.kind === 'get' || earlier?.servers[0] === head) return undefined;
  const [news] = cluster.delivered(
    ({ node, sentBy }) => node === asked.node && sentBy === latest.act.event,
  );
  const [write] = cluster.delivered(({ node, sentBy }) => node === head && sentBy === news?.event);
  if (write === undefined) return undefined;
  return {
    sentence: `${asked.node} sent its write again as soon as it heard of chain ${latest.number}, and the new head ${head} got it at #${write.event}`,
    advice: `Follow #${write.event} through the code of ${head}, which has to pass the write on at once. A new head counts on from the last write that it has applied. If it begins with a counter of its own, ${next} takes the write for an old one.`,
  };
}
