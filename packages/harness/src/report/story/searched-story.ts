// A search has no clock. Its run is played with a long pause after each step, and these times would mislead a reader.

import { readTrace, type Trace } from '@netsplit/simulator';
import type { Violation } from '../../contract/violation.ts';
import { type Story, type ToldEvent, toldEvent } from './story.ts';
import { networkOf, stepsOf } from '../script/script.ts';

const ANY_ORDER = 'the search chose the order of all events, however long a delay or a timeout is';

const NO_RUN = 'the search looked for such a run and found none, so there are no events to show';

/** A longer run keeps the events that its story chose. */
const MOST_STEPS = 60;

/**
 * Adds the events that a story left out. A search finds a run with few needless steps, and for an engineer's protocol no explainer
 * knows which of them matter.
 */
export function withAllSteps(story: Story, trace: Trace): Story {
  const first = trace.events.findIndex(({ kind }) => kind !== 'start');
  const steps = first < 0 ? [] : trace.events.slice(first);
  if (steps.length > MOST_STEPS) return story;
  const isTold = (n: number): boolean => story.events.some((told) => told.n === n);
  const more = steps.filter(({ n }) => !isTold(n)).map((event) => toldEvent(event, trace));
  // The start of the node follows a restart, and says more.
  const restarts = steps.filter((event) => trace.faultOf(event)?.kind === 'restart');
  const events = [...story.events, ...more].filter(({ n }) => restarts.every((one) => one.n !== n));
  return { ...story, until: undefined, events: events.toSorted((one, other) => one.n - other.n) };
}

/** The story of a run that a search found. Its steps have the numbers of their events, and no times. */
export function searchedStory(story: Story, text: string, violation: Violation): Story {
  const { trace } = readTrace(text);
  if (trace === undefined) return story;
  const isNeverMet = violation.kind === 'expectation' && violation.isNeverMet === true;
  if (isNeverMet && trace.events.every(({ kind }) => kind === 'start'))
    return { script: [NO_RUN], events: [], printed: story.printed };
  const advances = new Map<number, number>();
  for (const { afterEvent, ms } of violation.ticks ?? [])
    advances.set(afterEvent, (advances.get(afterEvent) ?? 0) + ms);
  const steps = [
    ...stepsOf(trace, story.until ?? Infinity).map(({ n, words }) => ({
      n,
      line: `at #${n} ${words}`,
    })),
    ...[...advances].map(([n, ms]) => ({ n, line: `after #${n} all clocks advance by ${ms} ms` })),
  ].toSorted((one, other) => one.n - other.n);
  return {
    ...story,
    script: [ANY_ORDER, ...networkOf(trace), ...steps.map(({ line }) => line)],
    events: story.events.map((told, at) => withSending(told, story.events.slice(0, at), trace)),
  };
}

/** Links a delivery to the line that sent its message, if other lines stand between them. */
function withSending(told: ToldEvent, above: readonly ToldEvent[], trace: Trace): ToldEvent {
  const event = trace.eventAt(told.n);
  const sending = above.slice(0, -1).find(({ n }) => n === event?.cause[0]);
  if (event?.kind !== 'message' || sending === undefined) return told;
  if (trace.eventAt(sending.n)?.node !== event.from) return told;
  return { ...told, sentence: `the message of #${sending.n} arrived: ${told.sentence}` };
}
