// Explains a client that stops for good because no server was known when it asked.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';

/** Finds a client without a timer that sent its last message before the first view or chain, and none to a server. */
export function noRetryWithoutServer(cluster: Service, { kind }: Violation): Finding | undefined {
  const client = cluster.operations.find(({ answered }) => !answered)?.node;
  const [first] = lineUpsOf(cluster);
  if (kind !== 'stalled' || client === undefined || first === undefined) return undefined;
  const decider = first.act.node;
  const sent = cluster.sent(({ node }) => node === client);
  const question = sent.at(-1);
  if (question === undefined || question.event > first.act.event) return undefined;
  if (sent.some(({ to }) => to !== decider)) return undefined;
  if (cluster.pending().some((event) => event.kind === 'timer' && event.node === client))
    return undefined;
  return {
    sentence: `${client} last asked ${decider} at #${question.event}, and has no timer. The first ${first.kind} began only at #${first.act.event}`,
    at: first.act,
    advice: `A question to ${decider} needs a retry, too: it may be lost, or the answer may name no server yet. Keep a timer running for as long as a request is open.`,
  };
}
