import { NONE } from './columns.ts';
import type { RunModel } from './run-model.ts';

/*
 * Steps of the cursor. Each function takes the cursor's position and returns the new position. It returns the
 * same position if there is no event to go to.
 */

export function step(model: RunModel, at: number, by: number): number {
  return Math.max(0, Math.min(model.count - 1, at + by));
}

/** The next or previous event of the same node, or of the whole cluster if the event belongs to no node. */
export function stepOnNode(model: RunModel, at: number, by: 1 | -1): number {
  const { next, previous } = model.columns;
  return orStay((by === 1 ? next : previous)[at], at);
}

/** The next or previous violation, or else the handler that failed. Wraps around at the ends of the run. */
export function toViolation(model: RunModel, at: number, by: 1 | -1): number {
  const { violations } = model;
  if (violations.length === 0 && model.trace.events.at(-1)?.error !== undefined)
    return model.count - 1;
  if (by === 1) return violations.find((one) => one > at) ?? violations[0] ?? at;
  return violations.findLast((one) => one < at) ?? violations.at(-1) ?? at;
}

/** From an event to its cause: from a receipt to its send, or from a timer to the event that set it. */
export function toSend(model: RunModel, at: number): number {
  return orStay(model.columns.cause[at], at);
}

/** From an event to its first effect: the receipt or loss of a message that it sent, else another event that it caused. */
export function toReceipt(model: RunModel, at: number): number {
  const { firstOf, ended } = model.flights;
  let first = NONE;
  for (let flight = firstOf[at] ?? 0; flight < (firstOf[at + 1] ?? 0); flight++) {
    const end = ended[flight] ?? NONE;
    if (end !== NONE && (first === NONE || end < first)) first = end;
  }
  if (first === NONE) first = model.columns.cause.indexOf(at, at + 1);
  return orStay(first, at);
}

/** The event with a number, or the last event before it. */
export function toNumber(model: RunModel, n: number): number {
  return Math.max(0, model.trace.positionOf(n));
}

function orStay(position: number | undefined, at: number): number {
  return position === undefined || position === NONE ? at : position;
}
