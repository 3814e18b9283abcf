import { nameOf, type TraceEvent } from '@netsplit/simulator';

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

/** Whether two messages have the same kind, or are both records without one. */
export function isOfOneKind(one: unknown, other: unknown): boolean {
  const names = [nameOf(one), nameOf(other)];
  return names[0] === names[1] || names.every((name) => name.startsWith('{'));
}

export function messagesOf({ effects }: TraceEvent): readonly unknown[] {
  return effects.flatMap((effect) => (effect.do === 'send' ? [effect.message] : []));
}
