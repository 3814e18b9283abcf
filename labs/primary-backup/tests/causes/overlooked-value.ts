// Explains a read of part D that goes back in time: was the newer value lost at a server, or at the reader?

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { holds } from './holds.ts';

/** Follows the last value that was answered before a wrong read to the servers that the reader has heard. */
export function overlookedValue(
  cluster: Service,
  { kind, event = 0 }: Violation,
): Finding | undefined {
  const [answer] = cluster.responses((act) => act.event === event);
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === answer?.id);
  if (
    kind !== 'expectation' ||
    !answer ||
    asked?.kind !== 'requested' ||
    asked.request.kind !== 'get'
  )
    return undefined;
  const { key } = asked.request;
  const ids = new Set(
    cluster.operations.filter(({ request }) => request.key === key).map(({ id }) => id),
  );
  const { result } = answer.response;
  const missed = cluster
    .responses(
      (act) => ids.has(act.id) && act.event < asked.event && act.response.result !== result,
    )
    .at(-1)?.response.result;
  if (!missed) return undefined;
  // The read may have waited in the queue of its client.
  const before = cluster.responses((act) => act.node === answer.node && act.event < event).at(-1);
  const begun = Math.max(asked.event, before?.event ?? 0);
  const replies = cluster.delivered(
    (act) => act.node === answer.node && act.sentBy > begun && act.event <= event,
  );
  // Later replies come too late for the choice of the reader.
  const majority = replies
    .filter((reply) => reply === replies.find(({ from }) => from === reply.from))
    .slice(0, Math.floor(cluster.nodesOf('server-with-register').length / 2) + 1);
  // A client that went on earlier has not chosen among these replies.
  const early = replies.filter((reply) => reply.event < (majority.at(-1)?.event ?? 0));
  if (cluster.sent((act) => early.some((reply) => reply.event === act.event)).length > 0)
    return undefined;
  const offer = majority.find(({ message }) => holds(message, missed));
  const compare = `Compare the numbers and writers of '${missed}' and '${result}'. A write takes a higher number than it has heard of, and a read changes neither number nor writer.`;
  if (offer !== undefined) {
    return {
      sentence: `${offer.from} told ${answer.node} of '${missed}' at #${offer.event}`,
      advice: `${compare} If they are right, look at RegisterClient: it waits until more than half of the servers have answered its present question, and chooses by number and then by writer, as a server does.`,
    };
  }
  for (const { from, sentBy } of majority.filter(({ message }) => holds(message, result))) {
    const arrivals = cluster.delivered(
      (act) => act.node === from && act.event < sentBy && holds(act.message, key),
    );
    const [got, other] = [missed, result].map((value) =>
      arrivals.findLast(({ message }) => holds(message, value)),
    );
    if (!got || !other) continue;
    return {
      sentence: `${from} got '${missed}' at #${got.event} and '${result}' at #${other.event}, and replied with '${result}' at #${sentBy}`,
      advice: `${compare} If they are right, look at RegisterServer: it keeps the later value by number and then by writer, in whichever order they arrive.`,
    };
  }
  return undefined;
}
