// Finds a kind of event that the code never reacts to. Its handler may not be written yet.

import { isOfTransport, nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Contract } from '../../contract/contract.ts';
import { didNothing } from '../events/did-nothing.ts';
import { followersOf } from '../events/followers.ts';
import type { Asked } from '../events/heartbeats.ts';
import { listed } from '../words/listed.ts';
import { openTimers } from '../events/open-timers.ts';

type Input = Extract<TraceEvent, { readonly kind: 'message' | 'timer' | 'request' }>;
type Inputs = readonly [Input, ...Input[]];

/** All events of one kind at the nodes of one class. None of them had an effect. */
export interface Unhandled {
  readonly events: Inputs;
  readonly conclusion: string;
  readonly advice: string;
}

/** A handler that works for other messages has to ignore this many: a few may have come too late. */
const OFTEN = 10;
/** A sentence names this many nodes, and counts more. */
const MOST_NAMED = 4;

/**
 * The earliest kind of event that had no effect in a whole run, and probably needs one. Right code ignores events too:
 * an outdated timer, an invalid message of the test, or gossip without news. Such kinds do not count.
 *
 * @param awaited the requests that a stalled test waits for, the oldest first
 * @param ownRoles the class of each role of the code under test
 */
export function unhandledIn(
  trace: Trace,
  awaited: readonly Asked[],
  ownRoles: Contract['roles'],
): Unhandled | undefined {
  const classes = new Map(trace.header.nodes.map(({ id, role = '' }) => [id, ownRoles[role]]));
  const isOwn = ({ node }: TraceEvent): boolean => classes.get(node) !== undefined;
  const handlerOf = ({ node, kind }: Input): string => `${classes.get(node)} ${kind}`;
  const inputs = trace.events.filter(isInput).filter(isOwn);
  const working = new Set(inputs.filter((event) => !didNothing(event, trace)).map(handlerOf));
  const [oldest] = awaited;
  const followers = oldest && followersOf(oldest, trace);
  const timers = openTimers(trace);
  const hasOtherTimer = ({ node }: Input): boolean => (timers.get(node)?.names.size ?? 0) > 0;
  const restartsLater = ({ node, n }: Input): boolean =>
    trace.events.some((one) => one.kind === 'start' && one.node === node && one.n > n);
  const needsEffect = (all: Inputs): boolean => {
    const [first] = all;
    const isHandlerIdle = !working.has(handlerOf(first));
    const cause = trace.eventAt(first.cause[0]);
    switch (first.kind) {
      case 'request':
        return isHandlerIdle;
      case 'timer':
        // A short scene may end, or restart the node, before the timer that does the work.
        if (oldest === undefined && (hasOtherTimer(first) || restartsLater(first))) return false;
        if (all.every((event) => isOfAnswered(event, trace))) return false;
        return (
          isHandlerIdle &&
          (cause?.kind === 'start' ||
            awaited.some(({ node, n }) => node === first.node && n <= first.cause[0]))
        );
      case 'message':
        if (cause === undefined || !isOwn(cause)) return false;
        if (followers === undefined) return isHandlerIdle && all.length > 1;
        if (isHandlerIdle) return all.some(({ n }) => followers.has(n));
        // Other nodes may be right to ignore each other while they wait for the same thing.
        if (first.from !== oldest?.node && first.node !== oldest?.node) return false;
        return all.length >= OFTEN && followers.has(first.n);
    }
  };
  const kinds = new Map<string, [Input, ...Input[]]>();
  for (const event of inputs) {
    const key = `${handlerOf(event)} ${nameOfInput(event)}`;
    if (kinds.has(key)) kinds.get(key)?.push(event);
    else kinds.set(key, [event]);
  }
  const idle = [...kinds.values()].filter((all) => all.every((event) => didNothing(event, trace)));
  const events = idle.find(needsEffect);
  if (events === undefined) return undefined;
  const { conclusion, advice } = wordsFor(events);
  // Servers may rightly drop a client's message until they have agreed on something, such as a leader.
  const amongThem = idle.filter(
    ([first, ...others]) =>
      first !== events[0] &&
      first.kind === 'message' &&
      handlerOf(first) === handlerOf(events[0]) &&
      classes.get(first.from) === classes.get(first.node) &&
      others.length >= OFTEN,
  );
  const [other] = amongThem.length === 1 ? (amongThem[0] ?? []) : [];
  if (other === undefined) return { events, conclusion, advice };
  const name = nameOfInput(other);
  return {
    events,
    conclusion: `${conclusion}. The message ${name} never had an effect either`,
    advice: `If ${other.node} needs ${name} before it can act on ${nameOfInput(events[0])}, begin with ${name}. ${advice}`,
  };
}

/** Whether a request set this timer, and was answered before it fired. */
function isOfAnswered({ n, cause }: Input, trace: Trace): boolean {
  const asked = trace.eventAt(cause[0]);
  if (asked?.kind !== 'request') return false;
  for (let at = asked.n; at < n; at++) {
    const effects = trace.eventAt(at)?.effects ?? [];
    if (effects.some((effect) => effect.do === 'respond' && effect.id === asked.id)) return true;
  }
  return false;
}

function isInput(event: TraceEvent): event is Input {
  if (event.kind === 'message') return !isOfTransport(event.message);
  return event.kind === 'timer' || event.kind === 'request';
}

function nameOfInput(event: Input): string {
  return event.kind === 'timer'
    ? event.timer
    : nameOf(event.kind === 'message' ? event.message : event.request);
}

function wordsFor(events: Inputs): Omit<Unhandled, 'events'> {
  const [first] = events;
  const nodes = [...new Set(events.map(({ node }) => node))].toSorted();
  const named = nodes.length > MOST_NAMED ? `${nodes.length} nodes` : listed(nodes);
  const input = `${first.kind} ${nameOfInput(first)}`;
  const came = first.kind === 'timer' ? 'fired at' : 'reached';
  const conclusion =
    events.length === 1
      ? `the ${input} ${came} ${named} in #${first.n}. Its handler changed no field, sent nothing and set no timer`
      : `the ${input} ${came} ${named} in ${events.length} events, first in #${first.n}. Its handler changed no field, sent nothing and set no timer in these events`;
  const sender =
    first.kind === 'message'
      ? ` If ${first.node} is right to drop it, look at #${first.cause[0]}, where ${first.from} sent it.`
      : '';
  return {
    conclusion,
    advice: `Write the code for the ${input}. If you have that code, find the condition that skips it in #${first.n}.${sender}`,
  };
}
