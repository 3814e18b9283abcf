// Explains why a run reached its limit of events.

import { nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { listed } from '../words/listed.ts';

/** The last turns of a loop, and what to do about it. */
export interface EndlessLoop {
  readonly events: readonly TraceEvent[];
  readonly conclusion: string;
  readonly advice: string;
}

/** The loop has to make most of so many last events. */
const LAST_EVENTS = 1000;
const LONGEST_TURN = 4;
const TURNS = 4;
/** In microseconds. A timer that waits longer is a heartbeat, and no loop. */
const SHORTEST_PAUSE = 1000;

/** A handler that sends a node one message so often has lost count. */
const FEWEST_COPIES = 500;
/** The story shows so many of the first events with copies: their changes of fields show the growth. */
const FIRST_COPYINGS = 2;

const ONLY_NEWS =
  'Let a node send only if the message has brought news, or leave the next attempt to a timer. If the code is right and needs more events, raise --max-events';

/** Finds messages that cause each other without a pause, a timer that sets itself at once, or a flood of copies. Undefined if most of the last events have no such cause. */
export function endlessLoopIn(trace: Trace): EndlessLoop | undefined {
  const last = trace.events.slice(-LAST_EVENTS).filter(({ kind }) => kind !== 'drop');
  for (const end of last.slice(-LONGEST_TURN * TURNS).toReversed()) {
    const chain = chainTo(end, trace);
    const length = turnLengthOf(chain);
    if (length === undefined) continue;
    const turn = chain.slice(-length);
    const names = new Set(turn.map(nameIn));
    if (last.filter((event) => names.has(nameIn(event))).length * 2 < last.length) continue;
    const events = chain.slice(-2 * length);
    return { events, conclusion: turn.map(stepWords).join('. '), advice: adviceOn(events) };
  }
  return multiplying(last, trace) ?? passingOn(last, trace) ?? copying(trace);

  function stepWords(event: TraceEvent, at: number, turn: readonly TraceEvent[]): string {
    const next = turn[(at + 1) % turn.length] ?? event;
    const when =
      event.kind === 'timer' ? `its timer ${event.timer} fires` : `it gets ${nameIn(event)}`;
    const deed = next.kind === 'timer' ? `sets the timer ${next.timer}` : `sends ${nameIn(next)}`;
    return `${event.node} ${deed} at once when ${when}${at === turn.length - 1 ? ', again and again' : ''}`;
  }
}

/** Messages that cause each other in no fixed order, and a handler that answers one of them with several. */
function multiplying(last: readonly TraceEvent[], trace: Trace): EndlessLoop | undefined {
  const chains = last
    .map((end) => chainTo(end, trace))
    .filter(
      (chain) =>
        chain.length === LONGEST_TURN * TURNS && chain.every(({ kind }) => kind === 'message'),
    );
  const chain = chains.at(-1);
  if (chain === undefined || chains.length * 2 < last.length) return undefined;
  const names = new Set(chain.map(nameIn));
  const countIn = ({ effects }: TraceEvent): number =>
    effects.filter((effect) => effect.do === 'send' && names.has(nameOf(effect.message))).length;
  const at = chain.findLastIndex((event) => countIn(event) > 1);
  const doubling = chain[at];
  if (doubling === undefined) return undefined;
  return {
    events: chain.slice(Math.max(0, at - LONGEST_TURN), at + 1),
    conclusion: `The messages ${listed([...names])} cause each other without a pause. At #${doubling.n}, one ${nameIn(doubling)} made ${doubling.node} send ${countIn(doubling)} of them`,
    advice: ONLY_NEWS,
  };
}

/** A flood that is too wide to have long chains: most of the last events pass on a message that their node has had. */
function passingOn(last: readonly TraceEvent[], trace: Trace): EndlessLoop | undefined {
  const late = [...passedCopiesIn(last)];
  const name = late[0] && nameIn(late[0].copy);
  if (late.filter(({ copy }) => nameIn(copy) === name).length * 2 < last.length) return undefined;
  for (const { original, copy, sends } of passedCopiesIn(trace.events)) {
    if (nameIn(copy) !== name) continue;
    return {
      events: [original, copy],
      conclusion: `At #${copy.n}, ${copy.node} got the ${name} of #${original.n} again, and still sent ${sends} of them`,
      advice: ONLY_NEWS,
    };
  }
  return undefined;
}

/** The events in which a node gets a message again, and sends several of that kind. */
function* passedCopiesIn(events: readonly TraceEvent[]) {
  const originals = new Map<string, TraceEvent>();
  for (const copy of events) {
    if (copy.kind !== 'message') continue;
    const text = JSON.stringify([copy.node, copy.message]);
    const original = originals.get(text);
    if (original === undefined) originals.set(text, copy);
    const { length: sends } = copy.effects.filter(
      (effect) => effect.do === 'send' && nameOf(effect.message) === nameIn(copy),
    );
    if (original !== undefined && sends > 1) yield { original, copy, sends };
  }
}

/** A handler that sends a node hundreds of copies of a message. With their losses or answers, they make up most of the last events. */
function copying(trace: Trace): EndlessLoop | undefined {
  const last = trace.events.slice(-LAST_EVENTS);
  const origins = last.map((end) => trace.eventAt((chainTo(end, trace)[0] ?? end).cause[0]));
  const origin = origins.at(-1);
  if (origin === undefined || origins.filter((one) => one?.n === origin.n).length * 2 < last.length)
    return undefined;
  const most = mostCopiesIn(origin);
  if (most === undefined || most.copies < FEWEST_COPIES) return undefined;
  const early: TraceEvent[] = [];
  for (const event of trace.events) {
    if (event.n >= origin.n || early.length === FIRST_COPYINGS) break;
    const own = event.node === origin.node ? mostCopiesIn(event) : undefined;
    if (own?.name === most.name && own.copies > 1) early.push(event);
  }
  return {
    events: [...early, origin],
    conclusion: `At #${origin.n}, ${origin.node} sent ${most.to} the same ${most.name} ${most.copies} times`,
    advice:
      'Look at the loop that sends this message. If it goes through a list, that list has many copies of one entry: add an entry only if the list lacks it',
  };
}

/** The message that an event sends most often to one node. */
function mostCopiesIn({ effects }: TraceEvent) {
  const counts = new Map<string, number>();
  let most: { to: string; name: string; copies: number } | undefined;
  for (const effect of effects) {
    if (effect.do !== 'send') continue;
    const text = JSON.stringify([effect.to, effect.message]);
    const copies = (counts.get(text) ?? 0) + 1;
    counts.set(text, copies);
    if (copies > (most?.copies ?? 0))
      most = { to: effect.to, name: nameOf(effect.message), copies };
  }
  return most;
}

/** An event with its causes, oldest first, as far back as they follow each other without a pause. */
function chainTo(end: TraceEvent, trace: Trace): readonly TraceEvent[] {
  const chain: TraceEvent[] = [];
  let event: TraceEvent | undefined = end;
  while (event !== undefined && chain.length < LONGEST_TURN * TURNS) {
    const cause = trace.eventAt(event.cause[0]);
    const isPrompt =
      event.kind === 'message' ||
      (event.kind === 'timer' && event.t - (cause?.t ?? 0) < SHORTEST_PAUSE);
    if (!isPrompt) break;
    chain.unshift(event);
    event = cause;
  }
  return chain;
}

/** The least number of events after which a whole chain repeats its kinds of event. */
function turnLengthOf(chain: readonly TraceEvent[]): number | undefined {
  if (chain.length < LONGEST_TURN * TURNS) return undefined;
  const names = chain.map(nameIn);
  for (let length = 1; length <= LONGEST_TURN; length++) {
    if (names.slice(length).every((name, at) => name === names[at])) return length;
  }
  return undefined;
}

function nameIn(event: TraceEvent): string {
  if (event.kind === 'message') return nameOf(event.message);
  return event.kind === 'timer' ? `timer ${event.timer}` : event.kind;
}

/** @param turns two turns of the loop */
function adviceOn(turns: readonly TraceEvent[]): string {
  const messages = turns.flatMap((event) => (event.kind === 'message' ? [event.message] : []));
  if (messages.length < turns.length)
    return 'Give the timer a delay, or set it only while there is work to do';
  const texts = messages.map((message) => JSON.stringify(message));
  const names = listed([...new Set(messages.map(nameOf))]);
  const half = texts.length / 2;
  return texts.slice(half).every((text, at) => text === texts[at])
    ? `The same ${names} go round: no node learns anything from them. Let the receiver change what it sends next, or leave the next attempt to a timer`
    : `Nothing slows ${names} down. ${ONLY_NEWS}`;
}
