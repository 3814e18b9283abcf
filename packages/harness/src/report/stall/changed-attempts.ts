// Stalls in which a node tries a request again and again, with another message each time.

import { nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { didNothing, hadNoEffect, hasStates } from '../events/did-nothing.ts';
import type { Asked } from '../events/heartbeats.ts';
import { lossOf } from '../events/loss.ts';
import type { Delivery } from '../events/sent.ts';
import type { Stall } from './stall-explanation.ts';
import { holds, isSame } from '../words/values.ts';

/** This many attempts in a row that fail alike show a rule, not bad luck. */
const OFTEN = 5;
/** Each request takes a pass over a long run, so only the oldest ones are examined. */
const MOST_REQUESTS = 10;

/** Explains a stall by a node that does not wait for the replies to its attempts. */
export function givenUpEarly(asked: Asked, trace: Trace): Stall | undefined {
  return impatient(asked, changedAttempts(asked, trace), trace);
}

/** Whether a node may have given up early, in a run that lacks the fields to show it. */
export function mayHaveGivenUpEarly(asked: Asked, trace: Trace): boolean {
  if (hasStates(asked, trace)) return false;
  return overtaken(asked, changedAttempts(asked, trace), trace, Infinity).length === OFTEN;
}

/** Explains a stall by a node that never sends a lost message again unchanged. */
export function renumberedAttempts(asked: Asked, trace: Trace): Stall | undefined {
  return renumbered(asked, changedAttempts(asked, trace), trace);
}

/** The attempts at a request. None if there are few, or if the last ones repeat a message. */
function changedAttempts(asked: Asked, trace: Trace): readonly TraceEvent[] {
  const attempts = attemptsAt(asked, trace);
  const last = attempts.slice(-OFTEN - 2);
  const messages = last.map(firstMessageOf);
  const areAllNew = messages.every((one, at) => at === 0 || !isSame(one, messages[at - 1]));
  return last.length < OFTEN + 2 || !areAllNew ? [] : attempts;
}

/** Explains a run that has reached its limit of events by the attempts at a request that is still open. */
export function endlessAttempts(trace: Trace): Stall | undefined {
  const open = new Map<string, Asked>();
  for (const event of trace.events) {
    if (event.kind === 'request') open.set(event.id, event);
    for (const effect of event.effects) if (effect.do === 'respond') open.delete(effect.id);
  }
  for (const asked of open.values().take(MOST_REQUESTS)) {
    const stall = givenUpEarly(asked, trace) ?? renumberedAttempts(asked, trace);
    if (stall !== undefined) return stall;
  }
  return undefined;
}

/** The request's own event, and each timer that an earlier attempt set and that sent a message of the same kind. */
function attemptsAt(asked: Asked, trace: Trace): readonly TraceEvent[] {
  const first = firstMessageOf(asked);
  if (first === undefined) return [];
  const attempts = new Map<number, TraceEvent>([[asked.n, asked]]);
  for (const event of trace.events) {
    if (event.kind !== 'timer' || !attempts.has(event.cause[0])) continue;
    if (nameOf(firstMessageOf(event)) === nameOf(first)) attempts.set(event.n, event);
  }
  return [...attempts.values()];
}

function firstMessageOf({ effects }: TraceEvent): unknown {
  return effects.find((effect) => effect.do === 'send')?.message;
}

/**
 * Those of the latest attempts whose last reply came after the next attempt, and had no effect.
 *
 * @param until the number of the last event that counts
 */
function overtaken(asked: Asked, all: readonly TraceEvent[], trace: Trace, until: number) {
  const attempts = all.filter(({ n }) => n <= until);
  const lastReplies = new Map<number, Delivery>();
  /** Event → the attempt that it follows from, by messages alone. */
  const origins = new Map(attempts.map(({ n }) => [n, n]));
  for (const event of trace.events) {
    if (event.n > until) break;
    const origin = event.kind === 'message' ? origins.get(event.cause[0]) : undefined;
    if (event.kind !== 'message' || origin === undefined) continue;
    origins.set(event.n, origin);
    if (event.node === asked.node) lastReplies.set(origin, event);
  }
  // The replies to the last attempts are still under way: to two of them, or to many if the timer is very short.
  const replied = attempts.findLastIndex(({ n }) => lastReplies.has(n));
  const latestReply = lastReplies.get(attempts[replied]?.n ?? 0);
  const stillCome = (latestReply?.n ?? 0) > (attempts.at(-OFTEN)?.n ?? 0);
  const end = Math.min(attempts.length - 2, stillCome ? replied + 1 : Infinity);
  const begin = Math.max(0, end - OFTEN);
  return attempts.slice(begin, begin + OFTEN).flatMap((attempt, at) => {
    const [next, reply] = [attempts[begin + at + 1], lastReplies.get(attempt.n)];
    if (next?.kind !== 'timer' || reply === undefined || reply.n < next.n) return [];
    return hadNoEffect(reply) ? [{ attempt, next, reply }] : [];
  });
}

/** The node begins anew before the last replies to each attempt have come, and then ignores them. */
function impatient(asked: Asked, attempts: readonly TraceEvent[], trace: Trace): Stall | undefined {
  if (attempts.length === 0) return undefined;
  if (overtaken(asked, attempts, trace, Infinity).length < OFTEN) return undefined;
  // In a long run, only the early attempts can show that the replies change no field.
  const recorded = trace.events.findLast((event) => hasStates(event, trace))?.n ?? 0;
  const late = overtaken(asked, attempts, trace, recorded);
  const shown = late.filter(({ reply }) => didNothing(reply, trace))[OFTEN - 1];
  if (shown === undefined) return undefined;
  const { attempt, next, reply } = shown;
  const msTo = ({ t }: TraceEvent): number => Math.round((t - attempt.t) / 100) / 10;
  return {
    at: next,
    events: [asked, attempt, reply],
    conclusion: `${asked.node} begins a new attempt every time before the last one has ended. At #${next.n} it gave up after ${msTo(next)} ms, when its timer '${next.timer}' fired. ${nameOf(reply.message)} from ${reply.from} came after that (#${reply.n}), and ${asked.node} did nothing with it`,
    advice: `Let ${asked.node} wait longer than a whole attempt takes: ${msTo(reply)} ms here, and more if another round trip follows. If the attempts only repeat one question, a reply to any of them counts. A reply to an earlier ballot or term does not.`,
  };
}

/** The first attempt was lost, each later one has another number, and the receiver never sends anything. */
function renumbered(
  asked: Asked,
  attempts: readonly TraceEvent[],
  trace: Trace,
): Stall | undefined {
  const lost = lossOf(asked, trace);
  const [, second] = attempts;
  if (lost === undefined || second === undefined) return undefined;
  const field = changedNumber(lost.message, firstMessageOf(second));
  const numbers = new Set(attempts.map(({ n }) => n));
  const own = trace.events.filter(({ n, node }) => n > asked.n && node === lost.to);
  const heard = own.filter(({ kind, cause }) => kind === 'message' && numbers.has(cause[0]));
  const isSilent = own.every((event) => firstMessageOf(event) === undefined);
  if (field === undefined || !holds(lost.message, asked.request)) return undefined;
  if (heard.length < OFTEN || !isSilent) return undefined;
  const name = nameOf(lost.message);
  return {
    at: second,
    events: [asked, lost.event, ...heard.slice(0, 1)],
    conclusion: `${asked.node}'s first ${name} to ${lost.to} was lost, and each later one has another ${field}. ${lost.to} has got ${heard.length} of them, and has sent nothing`,
    advice: `If ${lost.to} takes messages in order, it still waits for the lost one: send that again unchanged. If not, find out why ${lost.to} does not reply.`,
  };
}

/** The first field of a message whose number is another in a later message. */
function changedNumber(one: unknown, later: unknown): string | undefined {
  if (typeof one !== 'object' || typeof later !== 'object') return undefined;
  const after = new Map<string, unknown>(Object.entries(later ?? {}));
  return Object.entries(one ?? {}).find(
    ([name, value]) => typeof value === 'number' && value !== after.get(name),
  )?.[0];
}
