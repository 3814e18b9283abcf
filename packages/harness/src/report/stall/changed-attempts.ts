// Stalls in which a node tries a request again and again, with another message each time.

import { nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { didNothing } from '../events/did-nothing.ts';
import type { Asked } from '../events/heartbeats.ts';
import { lossOf } from '../events/loss.ts';
import type { Delivery } from '../events/sent.ts';
import type { Stall } from './stall-explanation.ts';
import { holds, isSame } from '../words/values.ts';

/** This many attempts in a row that fail alike show a rule, not bad luck. */
const OFTEN = 5;

/** Explains a stall by the way in which the asked node tries again. Undefined if its attempts are all the same. */
export function changedAttempts(asked: Asked, trace: Trace): Stall | undefined {
  const attempts = attemptsAt(asked, trace);
  const last = attempts.slice(-OFTEN - 2);
  const messages = last.map(firstMessageOf);
  const areAllNew = messages.every((one, at) => at === 0 || !isSame(one, messages[at - 1]));
  if (last.length < OFTEN + 2 || !areAllNew) return undefined;
  return impatient(asked, last, trace) ?? renumbered(asked, attempts, trace);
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

/** The node begins anew before the last replies to each attempt have come, and then ignores them. */
function impatient(asked: Asked, attempts: readonly TraceEvent[], trace: Trace): Stall | undefined {
  const lastReplies = new Map<number, Delivery>();
  /** Event → the attempt that it follows from, by messages alone. */
  const origins = new Map(attempts.map(({ n }) => [n, n]));
  for (const event of trace.events) {
    const origin = event.kind === 'message' ? origins.get(event.cause[0]) : undefined;
    if (event.kind !== 'message' || origin === undefined) continue;
    origins.set(event.n, origin);
    if (event.node === asked.node) lastReplies.set(origin, event);
  }
  const late = attempts.slice(0, OFTEN).flatMap((attempt, at) => {
    const [next, reply] = [attempts[at + 1], lastReplies.get(attempt.n)];
    if (next?.kind !== 'timer' || reply === undefined || reply.n < next.n) return [];
    return didNothing(reply, trace) ? [{ attempt, next, reply }] : [];
  });
  const shown = late[OFTEN - 1];
  if (shown === undefined) return undefined;
  const { attempt, next, reply } = shown;
  const msTo = ({ t }: TraceEvent): number => Math.round((t - attempt.t) / 100) / 10;
  return {
    at: next,
    events: [asked, attempt, reply],
    conclusion: `${asked.node} begins a new attempt every time before the last one has ended. At #${next.n} it gave up after ${msTo(next)} ms. ${nameOf(reply.message)} from ${reply.from} came after that (#${reply.n}), and ${asked.node} did nothing with it`,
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
