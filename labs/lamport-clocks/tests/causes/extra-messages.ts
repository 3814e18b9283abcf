// Part B: explains why p1 and p2 need more than two messages for a text, on a network that loses nothing.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { withFinding } from './finding.ts';
import { repliesToTheLastText } from './last-reply.ts';
import { copyOutsideTheTimer } from './needless-copy.ts';

type Cause = StallCause<FifoLinks> | undefined;

const ONE_REPLY =
  'Reply to a text with one acknowledgement, and only to its sender. If you acknowledge both where you deliver and at the end of onMessage, take one of the two out.';
const WAIT_LONGER = `Let the timer last longer than ${ROUND_TRIP_MS} ms: 2 * ROUND_TRIP_MS will do.`;
const BEGIN_AGAIN = `When an acknowledgement confirms the oldest text that waits, begin the timer again, for longer than ${ROUND_TRIP_MS} ms. If your code does that, check that the acknowledgement has taken that text out.`;
const LAST_TEXT_STAYS =
  'A text still waits, or is sent although it is confirmed. Compare the number in that acknowledgement with the texts that p1 keeps. Check that the receiver counts a text before it says how far it has come. The sender takes out every text that is confirmed, the last one too, and then cancels its timer. Both ends have to mean the same by the number: the last text delivered, or the next one due.';

/** @param retry the first timer of p1 that sent a message */
export function whyExtraMessages(
  cluster: Cluster<FifoLinks>,
  retry: Act<FifoLinks> | undefined,
): Cause {
  return (
    copyOutsideTheTimer(cluster, 'p1') ??
    severalReplies(cluster) ??
    (retry && whySentAgain(cluster, retry))
  );
}

function severalReplies(cluster: Cluster<FifoLinks>): Cause {
  for (const at of cluster.delivered(({ node }) => node === 'p2')) {
    const receivers = cluster.sent(({ event }) => event === at.event).map(({ to }) => to);
    if (receivers.length < 2) continue;
    return {
      sentence: `At #${at.event} p2 got one message, and sent ${receivers.length}, to ${[...new Set(receivers)].join(' and ')}`,
      at,
      advice: ONE_REPLY,
    };
  }
  return undefined;
}

/** The timer was too short, an acknowledgement did not restart it, or the last acknowledgement did not end it. */
function whySentAgain(cluster: Cluster<FifoLinks>, at: Act<FifoLinks>): Cause {
  const { atMs, event } = at;
  const heard = cluster.delivered((act) => act.node === 'p1' && act.event < event).at(-1);
  if (atMs <= ROUND_TRIP_MS || heard === undefined) {
    const sentence = `p1 sent texts again after ${atMs} ms, and an answer may take ${ROUND_TRIP_MS} ms`;
    return { sentence, at, advice: WAIT_LONGER };
  }
  const sentence = `p1 sent texts again at ${atMs} ms, though it had got an acknowledgement at ${heard.atMs} ms (#${heard.event})`;
  const last = cluster.outputs('delivered').at(-1);
  if (last === undefined || heard.sentBy < last.event) return { sentence, at, advice: BEGIN_AGAIN };
  return withFinding(
    {
      sentence: `${sentence}. p2 sent that when all texts had arrived`,
      at,
      advice: LAST_TEXT_STAYS,
    },
    repliesToTheLastText(cluster),
  );
}
