// Part B: explains a run that never ends by retries that multiply.

import type { StopExplainer } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';

/** Finds the first timer that sent a receiver more messages than the link has texts. */
export const growingRetries: StopExplainer<FifoLinks> = (cluster, violation) => {
  if (violation.kind !== 'runaway') return undefined;
  const sent = new Map<number, string[]>();
  for (const { event, to } of cluster.sent()) {
    const receivers = sent.get(event) ?? [];
    receivers.push(to);
    sent.set(event, receivers);
  }
  for (const at of cluster.acts) {
    if (at.kind !== 'timer') continue;
    const receivers = sent.get(at.event) ?? [];
    for (const to of new Set(receivers)) {
      const messages = receivers.filter((other) => other === to).length;
      const texts = cluster.operations.filter(
        ({ node, request }) => node === at.node && request.to === to,
      ).length;
      if (texts === 0 || messages <= texts) continue;
      return {
        sentence: `a timer of ${at.node} sent ${to} ${messages} messages, and ${at.node} was given only ${texts === 1 ? 'one text' : `${texts} texts`} for it`,
        at,
        advice:
          'Keep each text in the list once, and send it once when the timer fires. If one method both stores and sends a text, a retry must not call it.',
      };
    }
  }
  return undefined;
};
