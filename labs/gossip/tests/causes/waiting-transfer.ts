// Part D: says why a transfer still waited when its sender made the next one, or when the test failed.

import type { Cluster, Explainer, SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Aggregation } from '../../contract.ts';
import { CYCLE_MS } from '../../given.ts';

/** The sentence goes on after the sender's name. `event` is the one since which the transfer waits. */
export function whyWaiting(
  cluster: Cluster<Aggregation>,
  next: SentAct<Aggregation>,
  {
    epoch,
    number,
    event,
  }: { readonly epoch: number; readonly number: number; readonly event: number },
): { readonly sentence: string; readonly advice?: string } {
  const { node: sender, to: receiver } = next;
  const arrival = (kind: 'transfer' | 'receipt', from: NodeId, to: NodeId) =>
    cluster.delivered(
      ({ message, ...act }) =>
        act.from === from &&
        act.node === to &&
        message.kind === kind &&
        message.epoch === epoch &&
        message.number === number,
    )[0];
  const named = `transfer ${number} of epoch ${epoch}`;
  const receipt = arrival('receipt', receiver, sender);
  if (receipt !== undefined) {
    return {
      sentence: `had sent ${named} again at #${event}, although its receipt had come at #${receipt.event}`,
      advice:
        'When a receipt names the epoch and the number of a waiting transfer, forget that transfer, and send it no more.',
    };
  }
  const sentence = `has no receipt yet for ${named}`;
  const came = arrival('transfer', sender, receiver);
  const stopped = () => endedRetries(cluster, next, { epoch, number }, sentence) ?? { sentence };
  if (came === undefined) return stopped();
  // A node in another epoch owes no receipt.
  const held = cluster
    .outputs('holds')
    .findLast((act) => act.node === receiver && act.event < came.event);
  const answers = cluster.sent(
    (act) => act.node === receiver && act.event >= came.event && act.message.kind === 'receipt',
  );
  if (held?.data.epoch !== epoch || answers.length > 0) return stopped();
  return {
    sentence: `${sentence}. ${receiver} got that transfer at #${came.event}, and sent no receipt`,
    advice: "Answer each transfer of your epoch at once with { kind: 'receipt', epoch, number }.",
  };
}

/** The sender has retried the transfer, and stopped after a receipt from another node. */
function endedRetries(
  cluster: Cluster<Aggregation>,
  next: SentAct<Aggregation>,
  { epoch, number }: { readonly epoch: number; readonly number: number },
  sentence: string,
): { readonly sentence: string; readonly advice: string } | undefined {
  const tries = cluster.sent(
    ({ node, message }) =>
      node === next.node &&
      message.kind === 'transfer' &&
      message.epoch === epoch &&
      message.number === number,
  );
  const last = tries.at(-1);
  if (last === undefined || tries.length === 1 || next.atMs - last.atMs <= CYCLE_MS)
    return undefined;
  const [receipt] = cluster.delivered(
    ({ node, from, event, atMs, message }) =>
      node === next.node &&
      from !== next.to &&
      message.kind === 'receipt' &&
      event > last.event &&
      atMs < last.atMs + CYCLE_MS,
  );
  return (
    receipt && {
      sentence: `${sentence}. ${next.node} last sent that transfer at #${last.event}, and got a receipt from ${receipt.from} at #${receipt.event}`,
      advice:
        'A receipt confirms only one transfer: the one to its sender, with its epoch and number. All other transfers go on waiting. Send each again in every round, however many rounds that takes.',
    }
  );
}

/** A node sent a transfer again after its receipt had come. */
export const ignoredReceipt: Explainer<Aggregation> = (cluster, { kind }) => {
  if (kind === 'invariant') return undefined;
  const receipts = new Map(
    cluster
      .delivered()
      .toReversed()
      .flatMap((act) => {
        const { node, from, message } = act;
        if (message.kind !== 'receipt') return [];
        return [[`${node} ${from} ${message.epoch} ${message.number}`, act] as const];
      }),
  );
  for (const { node, to, message, event } of cluster.sent()) {
    if (message.kind !== 'transfer') continue;
    const at = receipts.get(`${node} ${to} ${message.epoch} ${message.number}`);
    if (at === undefined || at.event >= event) continue;
    return {
      sentence: `${node} sent transfer ${message.number} to ${to} again at #${event}, although its receipt had come at #${at.event}`,
      at,
      advice:
        'Compare a receipt with the transfer that waits for its sender, which need not be your latest. Then forget that transfer, so that its receiver can be your partner again.',
    };
  }
  return undefined;
};
