// Part B: tells which end is to blame if retries go on after all texts are delivered.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FifoLinks } from '../../contract.ts';

const ANSWER_COPIES =
  'Acknowledge every text that comes, a copy too, however old it is. A copy may mean that your acknowledgement was lost.';
const TAKE_THEM_OUT =
  'Compare the number in that answer with the texts that the sender keeps. It has to take out every text that is confirmed, the last one too, and store what is left. If an acknowledgement says how far the receiver has come, it confirms all earlier texts too. Send nothing when no text is left.';

/** Follows a message that `retry.node` sent to `to`. Finds nothing unless a timer sent it, and it arrived. */
export function whyNoRest(
  cluster: Cluster<FifoLinks>,
  retry: Act<FifoLinks>,
  to: NodeId,
): Omit<StallCause<FifoLinks>, 'at'> | undefined {
  const { node, event } = retry;
  if (!cluster.acts.some((act) => act.kind === 'timer' && act.event === event)) return undefined;
  const [arrival] = cluster.delivered((act) => act.sentBy === event && act.node === to);
  if (arrival === undefined || !hasAText(cluster, node, arrival.message)) return undefined;
  const [answer] = cluster.delivered((act) => act.sentBy === arrival.event && act.node === node);
  if (answer !== undefined) {
    return {
      sentence: `${to} answered its retry of #${event}, and ${node} got that answer at #${answer.event}`,
      advice: TAKE_THEM_OUT,
    };
  }
  const since = cluster.sent(
    (act) => act.node === to && act.to === node && act.event >= arrival.event,
  );
  if (since.length > 0) return undefined;
  return {
    sentence: `${to} got a retry of ${node} at #${arrival.event}, and has sent it nothing since`,
    advice: ANSWER_COPIES,
  };
}

/** A timer may also send acknowledgements, which need no answer. */
function hasAText({ operations }: Cluster<FifoLinks>, sender: NodeId, message: unknown): boolean {
  const json = JSON.stringify(message);
  return operations.some(
    ({ node, request }) => node === sender && json.includes(JSON.stringify(request.text)),
  );
}
