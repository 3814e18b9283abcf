// Explains a command from the queue of a client that is sent once, and lost.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';

/** Finds a client that sent its last message together with an answer, and has no timer. */
export function lostQueuedCommand(cluster: Service, { kind }: Violation): Finding | undefined {
  const client = cluster.operations.find(({ answered }) => !answered)?.node;
  const answer = cluster.responses(({ node }) => node === client).at(-1);
  const last = cluster.sent(({ node }) => node === client).at(-1);
  if (kind !== 'stalled' || last?.lost !== true || last.event !== answer?.event) return undefined;
  if (cluster.pending().some((one) => one.kind === 'timer' && one.node === client))
    return undefined;
  return {
    sentence: `${client} sent its next command at #${last.event}, that message was lost, and ${client} has no timer`,
    at: last,
    advice:
      'A command from the queue needs a timer, too. If it uses the timer of the answered command, cancelTimer comes before setTimer, or it cancels the new timer.',
  };
}
