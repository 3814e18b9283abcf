import type { TraceEvent } from '@netsplit/simulator';

export type Delivery = Extract<TraceEvent, { readonly kind: 'message' }>;

/** The first message that the receiver sent back; undefined if it sent none. */
export function replyOf({ effects, from }: Delivery): unknown {
  const sent = effects.find((effect) => effect.do === 'send' && effect.to === from);
  return sent?.do === 'send' ? sent.message : undefined;
}

export function hasSent({ effects }: TraceEvent): boolean {
  return effects.some((effect) => effect.do === 'send');
}

export function hasReplied({ effects, from }: Delivery): boolean {
  return effects.some((effect) => effect.do === 'send' && effect.to === from);
}
