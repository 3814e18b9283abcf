// Heartbeats repeat in every run, stalled or not, so they explain no stall.

import { nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { type Delivery, hasReplied } from './sent.ts';
import { holds } from '../words/values.ts';

export type Asked = Extract<TraceEvent, { readonly kind: 'request' }>;

/** Whether a message was sent by a timer that was running already when its sender got a request. */
export function beatsSinceBefore(asked: Asked, { cause }: Delivery, trace: Trace): boolean {
  const sending = trace.eventAt(cause[0]);
  if (sending?.kind !== 'timer') return false;
  let isRunning = false;
  for (const event of trace.events) {
    if (event.n >= asked.n) break;
    if (event.node !== asked.node) continue;
    if (event.kind === 'start' || (event.kind === 'timer' && event.timer === sending.timer)) {
      isRunning = false;
    }
    for (const effect of event.effects) {
      if ((effect.do === 'timer' || effect.do === 'cancel') && effect.name === sending.timer) {
        isRunning = effect.do === 'timer';
      }
    }
  }
  return isRunning;
}

/** Whether a message only shows that its sender is alive: it has no content, and no node ever reacts to one of its kind. */
export function isSignOfLife(asked: Asked, { message }: Delivery, trace: Trace): boolean {
  const name = nameOf(message);
  const isBare = typeof message === 'object' && Object.keys(message ?? {}).length === 1;
  return (
    isBare &&
    !holds(message, asked.request) &&
    trace.events.every(
      (event) =>
        event.kind !== 'message' ||
        nameOf(event.message) !== name ||
        event.effects.every((effect) => effect.do !== 'send'),
    )
  );
}

/**
 * Whether a message is gossip: its sender sent such messages periodically before the request, it does not carry the request, and
 * either no node ever replies to one of its kind, or its receiver sends that kind periodically, too.
 */
export function isGossip(asked: Asked, delivery: Delivery, trace: Trace): boolean {
  const { message } = delivery;
  const name = nameOf(message);
  const isOfKind = (other: unknown): boolean => nameOf(other) === name;
  const gossips = ({ effects }: TraceEvent): boolean =>
    effects.some((effect) => effect.do === 'send' && isOfKind(effect.message));
  const needsNoReply = (): boolean =>
    !trace.events.some(
      (event) => event.kind === 'message' && isOfKind(event.message) && hasReplied(event),
    ) ||
    trace.events.some(
      (event) =>
        event.n > asked.n &&
        event.kind === 'timer' &&
        event.node === delivery.node &&
        gossips(event),
    );
  return (
    beatsSinceBefore(asked, delivery, trace) &&
    !holds(message, asked.request) &&
    !holds(message, asked.id) &&
    needsNoReply() &&
    trace.events.some((event) => event.n < asked.n && event.node === asked.node && gossips(event))
  );
}
