// Explains a wait in which two servers keep sending to each other, and finish no command.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** For a failure that names a server which hears its neighbour and answers no client. */
export function stuckNumbers(cluster: Service, { kind, sentence }: Violation): Finding | undefined {
  const latest = lineUpsOf(cluster).at(-1);
  if (kind !== 'stalled' || !latest || !sentence.includes('although it hears from'))
    return undefined;
  const [sender = '', receiver = ''] = latest.servers.slice(-2);
  const traffic = new Traffic(cluster);
  const [write] = traffic.arrivals(sender, receiver).slice(-1);
  const [reply] = traffic.arrivals(receiver, sender).slice(-1);
  if (!write || !reply || !traffic.isRecent(write) || !traffic.isRecent(reply)) return undefined;
  return {
    sentence: `${sender} still sends to ${receiver} (#${write.event}), and ${receiver} replies (#${reply.event})`,
    at: write.event > reply.event ? write : reply,
    advice: `Compare the numbers in these two messages. If ${receiver} lacks an earlier write, ${sender} has dropped it before it was confirmed, or sends only some of its writes again. If ${receiver} has them all, ${sender} misreads the reply: it may confirm several writes at once. Both count from the same number, and have to know ${latest.kind} ${latest.number}.`,
  };
}

/** Part C. For a failure that names a server in the middle which sends nothing on, while the one before it still sends. */
export function stuckInSent(cluster: Service, { kind, sentence }: Violation): Finding | undefined {
  const servers = lineUpsOf(cluster).at(-1)?.servers ?? [];
  const at = servers.findIndex((server, place) =>
    sentence.includes(`But ${server} has sent nothing to ${servers[place + 1]}`),
  );
  const [sender, receiver] = [servers[at - 1], servers[at]];
  if (kind !== 'stalled' || !sender || !receiver) return undefined;
  const traffic = new Traffic(cluster);
  const write = traffic.arrivals(sender, receiver).at(-1);
  const reply = traffic.arrivals(receiver, sender).at(-1);
  if (!write || !reply || !traffic.isRecent(write) || !traffic.isRecent(reply)) return undefined;
  return {
    sentence: `${sender} still sends to ${receiver} (#${write.event}), and ${receiver} replies (#${reply.event})`,
    at: write.event > reply.event ? write : reply,
    advice: `Compare the numbers in these two messages. If the reply covers that write, ${sender} has to take it out of Sent: a confirmation counts for all writes up to its number. While the write stays in Sent, the head may drop each retry of it. If the reply does not cover it, ${receiver} lacks an earlier write, or has to pass this one on again.`,
  };
}
