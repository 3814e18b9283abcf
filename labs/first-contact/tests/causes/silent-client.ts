// Part B. Explains a line without an answer by a client that no longer asks for it.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import type { Asked, Exchange } from '../exchange.ts';
import { LONGEST_PAUSE_MS, WAIT_LESS } from './long-timer.ts';
import { carries, numbersOf } from './message-fields.ts';

/** Finds a client that has an open request, and has sent nothing for longer than any pause may be. */
export const clientStoppedAsking: Explainer<FirstContact> = (cluster, { kind }) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || open === undefined) return undefined;
  const at = cluster.sent(({ node }) => node === open.node).at(-1);
  if (at === undefined || at.atMs < open.invokedAtMs) return undefined;
  if (cluster.nowMs - at.atMs <= LONGEST_PAUSE_MS) return undefined;
  return (
    numberIsUsedAgain(cluster, open) ?? {
      sentence: `${open.id} has no answer, and ${open.node} has sent nothing for ${Math.round(cluster.nowMs - at.atMs)} ms, since #${at.event}`,
      isWhole: true,
      at,
      advice:
        `Look at the client, and make part A pass first. It asks for ${open.id} until it has the answer to ${open.id}: no other reply ` +
        `ends that, and no limit on the attempts or the time. ${WAIT_LESS}`,
    }
  );
};

/** Finds a later message that differs from the first one for an open line only in its line. */
function numberIsUsedAgain(
  cluster: Exchange,
  { id, node, request }: Asked,
): ReturnType<Explainer<FirstContact>> {
  if (request.kind !== 'print') return undefined;
  const { line } = request;
  const sent = cluster.sent((act) => act.node === node);
  const first = sent.find(({ message }) => carries(message, line));
  const numbers = numbersOf(first?.message);
  if (first === undefined || numbers.length === 0) return undefined;
  const [head = '', tail = ''] = JSON.stringify(first.message).split(JSON.stringify(line));
  const at = sent.find(({ event, message }) => {
    const text = JSON.stringify(message);
    const isAlike = text.startsWith(head) && text.endsWith(tail);
    return event > first.event && isAlike && !carries(message, line);
  });
  if (at === undefined) return undefined;
  return {
    sentence: `${id} has no answer. ${node} sent it at #${first.event} and another line at #${at.event}, both with ${numbers.join(', ')}`,
    isWhole: true,
    at,
    advice:
      'Never give a number to a second request: the new one takes the place of the old one. Let the numbers rise for ever, without a limit or a new start. A retry has the number and the line of its own request.',
  };
}
