import { isCrash, type Fault, type TraceEffect, type TraceEvent } from '@netsplit/simulator/trace';
import { KIND, NONE } from './columns.ts';
import { cutsLink, type FaultSpan } from './fault-spans.ts';
import { FATE } from './flights.ts';
import type { RunModel } from './run-model.ts';

type Send = Extract<TraceEffect, { readonly do: 'send' }>;

/** A fault that contributed to an event, and how it did. */
export interface FaultEvidence {
  /** The position of the event where the fault began, or of the crash. */
  readonly at: number;
  /** `after n3 restarted`, `while messages from n1 were lost`: completes a sentence about the event. */
  readonly how: string;
}

/**
 * The fault directly behind an event: it crashed a node that now restarts, dropped messages that a timer
 * waited for, or affected the message. Undefined if the trace shows none.
 */
export function faultBehind(model: RunModel, at: number): FaultEvidence | undefined {
  const event = model.eventAt(at);
  switch (event?.kind) {
    case 'start':
      return event.incarnation === 0 ? undefined : crashBefore(model, at);
    case 'timer':
      return behindTimer(model, at);
    case 'message':
    case 'drop':
      return behindMessage(model, at);
    default:
      return undefined;
  }
}

/** Whether the message of an event arrived otherwise than it was sent. */
export function isChangedOnItsWay(model: RunModel, at: number): boolean {
  const flight = model.flights.endingAt[at] ?? NONE;
  return flight !== NONE && sendOf(model, flight)?.corrupted !== undefined;
}

/**
 * The last harmful fault before an event, or else the last heal, resume or restart. Used if the trace shows no closer
 * connection.
 */
export function lastFaultBefore(model: RunModel, at: number): FaultEvidence | undefined {
  let mild: FaultEvidence | undefined;
  for (let position = at - 1; position >= 0; position--) {
    if (model.columns.kind[position] !== KIND.fault) continue;
    const event = model.eventAt(position);
    if (event?.kind !== 'fault' || event.phase !== 'begin') continue;
    const fault = model.trace.faultOf(event);
    const evidence = { at: position, how: 'the last fault before it, which may be innocent' };
    if (fault !== undefined && isHarm(fault)) return evidence;
    mild ??= evidence;
  }
  return mild;
}

function isHarm({ kind }: Fault): boolean {
  return kind !== 'heal' && kind !== 'resume' && kind !== 'restart';
}

/** The crash before a restart: by a fault, or in the middle of a handler. */
function crashBefore(model: RunModel, start: number): FaultEvidence | undefined {
  const { node } = model.eventAt(start) ?? { node: '' };
  for (let at = start - 1; at >= 0; at--) {
    const event = model.eventAt(at);
    if (event === undefined || event.node !== node || !isCrash(event, model.trace)) continue;
    return { at, how: `${node} had gone down` };
  }
  return undefined;
}

/**
 * The fault behind a timer that fired because nothing reset it. Since the timer was set, it dropped messages
 * to the node, or made another node silent.
 */
function behindTimer(model: RunModel, at: number): FaultEvidence | undefined {
  const { columns, flights } = model;
  const lane = columns.lane[at] ?? NONE;
  const set = columns.cause[at] ?? NONE;
  if (set === NONE || lane === NONE) return undefined;
  for (let position = at; position > set; position--) {
    if (columns.kind[position] !== KIND.drop || columns.lane[position] !== lane) continue;
    const event = model.eventAt(position);
    const span = event?.kind === 'drop' ? dropping(model, event, position) : undefined;
    if (span !== undefined && event !== undefined) {
      return { at: span.from, how: `what others sent to ${event.node} was lost meanwhile` };
    }
  }
  for (let flight = 0; flight < flights.count; flight++) {
    const sent = flights.sent[flight] ?? 0;
    if (sent >= at) break;
    if (sent < set || flights.to[flight] !== lane) continue;
    const losing = flights.fate[flight] === FATE.lost ? lossOf(model, flight) : undefined;
    if (losing !== undefined) return losing;
    if (flights.fate[flight] !== FATE.dropped) continue;
    const end = model.eventAt(flights.ended[flight] ?? NONE);
    const span = end?.kind === 'drop' ? dropping(model, end, sent) : undefined;
    if (span !== undefined)
      return { at: span.from, how: `messages to it were under way that were lost later` };
  }
  const silent = model.faults.findLast(
    ({ fault, from, to, lanes }) =>
      (fault.kind === 'crash' || fault.kind === 'pause' || fault.kind === 'slow') &&
      from < at &&
      (to ?? Infinity) > set &&
      (!lanes.includes(lane) || fault.kind !== 'crash'),
  );
  if (silent === undefined || !('node' in silent.fault)) return undefined;
  return { at: silent.from, how: `${silent.fault.node} was ${stateWord(silent.fault)} meanwhile` };
}

function stateWord({ kind }: Fault): string {
  return kind === 'crash' ? 'down' : kind === 'pause' ? 'paused' : 'slow';
}

/** The fault that cut or slowed the link, or duplicated or changed the message. */
function behindMessage(model: RunModel, at: number): FaultEvidence | undefined {
  const { flights } = model;
  const flight = flights.endingAt[at] ?? NONE;
  const event = model.eventAt(at);
  if (flight === NONE || event === undefined || !('from' in event)) return undefined;
  if (event.kind === 'drop') {
    if (event.why === 'hand') return undefined;
    const span = dropping(model, event, at);
    return (
      span && {
        at: span.from,
        how: span.fault.kind === 'crash' ? `${event.node} was down` : 'the link was cut',
      }
    );
  }
  const sent = flights.sent[flight] ?? NONE;
  const send = sendOf(model, flight);
  for (const span of model.faults.toReversed()) {
    if (span.from > at || (span.to ?? Infinity) < sent) continue;
    if (heldUp(model, span, at)) return { at: span.from, how: 'it held the message up on its way' };
    const how = send && appliesTo(model, span, send, sent) ? changeBy(span.fault, send) : undefined;
    if (how !== undefined) return { at: span.from, how };
  }
  return undefined;
}

function sendOf(model: RunModel, flight: number): Send | undefined {
  const { sent, effect } = model.flights;
  const send = model.eventAt(sent[flight] ?? NONE)?.effects[effect[flight] ?? 0];
  return send?.do === 'send' ? send : undefined;
}

/** Whether a fault of a link, a rule or a lie applied to a message when it was sent. */
function appliesTo(
  model: RunModel,
  { fault, from, to = Infinity }: FaultSpan,
  send: Send,
  sent: number,
): boolean {
  if (from > sent || to < sent) return false;
  if (fault.kind === 'link')
    return fault.from === model.eventAt(sent)?.node && fault.to === send.to;
  return send.rule !== undefined && model.trace.faults.get(send.rule) === fault;
}

/** Says what a fault did to a message that arrived. Undefined if it did nothing. */
function changeBy(fault: Fault, { copy, corrupted }: Send): string | undefined {
  const duplicated = 'it duplicated the message';
  if (fault.kind === 'lie') return 'the message was a lie';
  if (fault.kind === 'rule' && fault.verdict === 'duplicate') return duplicated;
  if (fault.kind === 'rule' && fault.verdict === 'delay') return 'it delayed the message';
  if (fault.kind !== 'link') return undefined;
  if (corrupted !== undefined && (fault.corruptProbability ?? 0) > 0)
    return 'it corrupted the message';
  if (copy !== undefined && (fault.duplicateProbability ?? 0) > 0) return duplicated;
  return (fault.delayMs ?? fault.bytesPerSecond) === undefined
    ? undefined
    : 'it set the delay of the message';
}

/** Whether the message of an event had to wait for a fault: on its link, or at its node. */
function heldUp(model: RunModel, { fault, to = Infinity }: FaultSpan, at: number): boolean {
  const event = model.eventAt(at);
  if (event?.kind !== 'message') return false;
  const { from, node, t, arrived } = event;
  if (fault.kind === 'pause' || fault.kind === 'slow')
    return fault.node === node && arrived !== undefined;
  // Held messages arrive at the moment when the hold ends.
  if (fault.kind !== 'hold' || model.eventAt(to)?.t !== (arrived ?? t)) return false;
  const { nodes = [], links = [] } = fault;
  return (
    nodes.includes(from) ||
    nodes.includes(node) ||
    links.some(([one, other]) => one === from && other === node)
  );
}

/** The fault that lost a message when it was sent. */
function lossOf(model: RunModel, flight: number): FaultEvidence | undefined {
  const send = sendOf(model, flight);
  if (send === undefined || send.copy !== undefined) return undefined;
  const sent = model.flights.sent[flight] ?? NONE;
  const span = model.faults.findLast(
    (one) => loses(one.fault) && appliesTo(model, one, send, sent),
  );
  return span && { at: span.from, how: `what others sent to ${send.to} was lost meanwhile` };
}

function loses(fault: Fault): boolean {
  if (fault.kind === 'rule') return fault.verdict === 'drop';
  if (fault.kind === 'lie') return fault.how === 'silent';
  if (fault.kind !== 'link') return false;
  return (fault.lossProbability ?? 0) > 0 || (fault.burstLoss ?? fault.maxQueued) !== undefined;
}

/** The fault that is active at an event, and is the recorded reason of a drop: the crash of the receiver, or a cut of the link. */
function dropping(
  model: RunModel,
  { why, from = '', node }: Extract<TraceEvent, { readonly kind: 'drop' }>,
  at: number,
): FaultSpan | undefined {
  const isReason = (fault: Fault): boolean =>
    why === 'down'
      ? fault.kind === 'crash' && fault.node === node
      : why === 'cut' && cutsLink(fault, from, node);
  return model.faults.findLast(
    (span) => span.from <= at && (span.to ?? Infinity) > at && isReason(span.fault),
  );
}
