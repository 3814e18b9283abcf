// Finds a timer that never fires, because the work for further requests sets it anew each time.

import type { Trace, TraceEvent } from '@netsplit/simulator';
import type { Asked } from '../events/heartbeats.ts';
import type { NodeTimers } from '../events/open-timers.ts';
import { requestIn } from '../words/named.ts';
import type { Stall } from './stall-explanation.ts';

/** Fewer requests delay a timer only for a moment. */
const MANY_REQUESTS = 10;
/** A timer counts as overdue after this part of the time that the test waited. */
const LONG_WAIT = 1 / 2;

interface Waited {
  /** The timers of all nodes at the end of the run. */
  readonly timers: ReadonlyMap<string, NodeTimers>;
  readonly withinMs: number;
}

/** A running timer, since the last event that set it for another reason than a request. */
interface Wait {
  readonly name: string;
  readonly begin: TraceEvent;
  readonly dueMs: number;
  /** The requests that have set it anew after `dueMs`, each with its last such event. */
  readonly postponers: Map<Asked, TraceEvent>;
}

/**
 * Explains a stall by a timer that further requests postpone. Right code does that to some timers, such as that of a heartbeat.
 * So the advice states its condition.
 *
 * @param asked a request without an answer. If it is given, only the timers of its node count.
 */
export function postponedTimer(
  trace: Trace,
  { timers, withinMs }: Waited,
  asked?: Asked,
): Stall | undefined {
  const endMs = (trace.events.at(-1)?.t ?? 0) / 1000;
  const [wait] = waitsIn(trace)
    .filter(({ begin }) => asked === undefined || begin.node === asked.node)
    .filter(({ name, begin }) => timers.get(begin.node)?.names.has(name))
    .filter(({ postponers }) => postponers.size >= MANY_REQUESTS)
    .filter(({ dueMs }) => endMs - dueMs >= withinMs * LONG_WAIT)
    // Of two timers that begin together, the shorter one is more likely a heartbeat.
    .toSorted((one, other) => one.begin.n - other.begin.n || other.dueMs - one.dueMs);
  const [first] = wait?.postponers ?? [];
  if (wait === undefined || first === undefined) return undefined;
  const { name, begin, dueMs, postponers } = wait;
  const [request, at] = first;
  const { node } = begin;
  const events = [begin, request];
  const conclusion = `${node} set its timer '${name}' at #${begin.n} for ${Math.round(dueMs - begin.t / 1000)} ms, and it has not fired since. After that time, each of ${postponers.size} further requests made ${node} set it anew, as at #${at.n}`;
  const advice = `setTimer replaces a running timer of the same name. If ${node} needs that timer to go on, leave it alone during the work for other requests.`;
  if (asked === undefined) return { at, events, conclusion, advice, needsGuide: true };
  return {
    at,
    events: [asked, ...events],
    conclusion,
    advice: `${advice} If ${requestIn(asked, trace)} does not need '${name}', the mistake is elsewhere: a retry may be missing.`,
  };
}

function waitsIn(trace: Trace): readonly Wait[] {
  const waits = new Map<string, Wait>();
  /** Event → the request that led to it through messages alone. */
  const origins = new Map<number, Asked>();
  /** The timers that a node sets at its start. They watch other nodes, whose messages rightly set them anew. */
  const watching = new Set<string>();
  for (const event of trace.events) {
    const origin = event.kind === 'message' ? origins.get(event.cause[0]) : undefined;
    const request = event.kind === 'request' ? event : origin;
    if (request !== undefined) origins.set(event.n, request);
    for (const effect of event.effects) {
      if (effect.do === 'cancel' && !setsTimer(event, effect.name))
        waits.delete(`${event.node} ${effect.name}`);
      if (effect.do !== 'timer') continue;
      const { name, dueMs = Infinity } = effect;
      const key = `${event.node} ${name}`;
      if (event.kind === 'start') watching.add(key);
      const wait = waits.get(key);
      const isRight = request === undefined || (watching.has(key) && request !== event);
      if (wait === undefined || isRight)
        waits.set(key, { name, begin: event, dueMs, postponers: new Map() });
      else if (event.t / 1000 > wait.dueMs) wait.postponers.set(request, event);
    }
    if (event.kind === 'timer' && !setsTimer(event, event.timer))
      waits.delete(`${event.node} ${event.timer}`);
    if (event.kind === 'start') forgetEarlierLife(waits, event);
  }
  return [...waits.values()];
}

function setsTimer({ effects }: TraceEvent, name: string): boolean {
  return effects.some((effect) => effect.do === 'timer' && effect.name === name);
}

/** A crash has taken the timers that a node set before its start. */
function forgetEarlierLife(waits: Map<string, Wait>, start: TraceEvent): void {
  for (const [key, { begin }] of waits) {
    if (begin.node === start.node && begin !== start) waits.delete(key);
  }
}
