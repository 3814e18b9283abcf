// Puts chosen events into words. narrative.ts chooses them.

import { sentence, type Trace, type TraceEvent } from '@netsplit/simulator';
import { lostWriteWords } from './lost-writes.ts';
import { joinedNodes } from '../words/node-names.ts';
import { printedIn, type PrintedLine } from './printed.ts';
import { networkOf, scriptOf } from '../script/script.ts';
import { speaksOfTimers } from './spoken.ts';
import { MOST_EVENTS } from './surroundings.ts';

/** An event of a recorded run, as a sentence. */
export interface ToldEvent {
  readonly n: number;
  readonly atMs: number;
  readonly sentence: string;
}

/** The events that led to a violation, and what they mean. */
export interface Story {
  readonly events: readonly ToldEvent[];
  /** The test's requests and faults, one line each. */
  readonly script: readonly string[];
  /** The last event that the script covers in full; absent if it covers the whole run. */
  readonly until?: number;
  /** The lines that the nodes printed up to the last of these events. */
  readonly printed: readonly PrintedLine[];
  /** The cause of the violation in one sentence, if the events show it. */
  readonly conclusion?: string;
  /** Advice, if the events allow a better one than the test's. */
  readonly advice?: string;
  /** The events do not show what the code has to do: it did nothing at all, or a node waits for an unknown reason. */
  readonly needsGuide?: true;
  /** Later events of the story were recorded without the changes of fields. Absent if all have them. */
  readonly fieldsUpTo?: number;
  /** The event to look at first, if it is not the violation's own. */
  readonly at?: number;
}

/** @param said the sentence that the events explain. If it mentions timers, each event also tells which timers it set */
export function told(events: readonly TraceEvent[], trace: Trace, said = ''): Story {
  const end = events.at(-1)?.n ?? 0;
  return {
    script: [...networkOf(trace), ...scriptOf(trace, end)],
    until: end,
    printed: printedIn(trace, end),
    events: events.slice(-MOST_EVENTS).map((event) => toldEvent(event, trace, said)),
  };
}

/** One event of {@link told}. */
export function toldEvent(event: TraceEvent, trace: Trace, said = ''): ToldEvent {
  const timers = speaksOfTimers(said) ? timerWords(event) : '';
  return {
    n: event.n,
    atMs: event.t / 1000,
    sentence: withShortGroups(event, trace) + timers + lostWriteWords(event, trace),
  };
}

/** The sentence of an event. Of a partition, it names large groups in few words. */
function withShortGroups(event: TraceEvent, trace: Trace): string {
  const fault = trace.faultOf(event);
  const groups = fault?.kind === 'partition' ? fault.groups : [];
  return groups.reduce(
    (words, group) => words.replace(group.join(' '), () => joinedNodes(group, ' ')),
    sentence(event, trace),
  );
}

/** The same events, each with the timers that it set. */
export function withTimers(events: readonly ToldEvent[], trace: Trace): readonly ToldEvent[] {
  return events.map((one) => {
    const event = trace.eventAt(one.n);
    const timers = event === undefined ? '' : timerWords(event);
    return one.sentence.includes(timers) ? one : { ...one, sentence: one.sentence + timers };
  });
}

const MOST_TIMERS = 6;

/** The timers that an event set or cancelled: `; set its timer election for 560 ms`. */
function timerWords({ effects, t }: TraceEvent): string {
  const words = new Map<string, string>();
  for (const effect of effects) {
    if (effect.do === 'cancel') words.set(effect.name, `cancelled its timer ${effect.name}`);
    if (effect.do !== 'timer') continue;
    const due =
      effect.dueMs === undefined ? '' : ` for ${Math.round(effect.dueMs * 10 - t / 100) / 10} ms`;
    words.set(effect.name, `set its timer ${effect.name}${due}`);
  }
  const shown = [...words.values()].slice(0, MOST_TIMERS);
  if (words.size > MOST_TIMERS) shown.push(`changed ${words.size} timers in all`);
  return shown.map((said) => `; ${said}`).join('');
}
