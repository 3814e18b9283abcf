// A long run is recorded without the fields of its nodes. Its early events are cheap to record again, and often hold the cause.

import { compareTraces, readTrace, sentence, Trace } from '@netsplit/simulator';
import type { Violation } from '../../contract/violation.ts';
import { storyOf, type StoryOptions } from './narrative.ts';
import { withOwnFields } from './own-fields.ts';
import { MOST_EVENTS_WITH_STATE, type RecordedFailure } from '../recording/record.ts';
import type { Story } from './story.ts';

/** A run that goes round in circles shows its first turns within so many events. */
const EARLY_EVENTS = 2000;

/** The story of a recorded failure. In a long run, only the early events show the changes of fields. `trace` is its text, read. */
export async function recordedStory(
  { text, recordStart }: RecordedFailure,
  violation: Violation,
  trace: Trace | undefined,
  options: StoryOptions & Required<Pick<StoryOptions, 'isOwn'>>,
): Promise<Story> {
  const story = storyOf(trace ?? text, violation, options);
  if (recordStart === undefined || trace === undefined) return story;
  if (lacksCause(violation, story)) {
    const early = await startOf(trace, EARLY_EVENTS, recordStart);
    const retold = early && storyOf(withStart(trace, early), violation, options);
    if (retold?.advice !== undefined && retold.events.every(({ n }) => n <= EARLY_EVENTS))
      return retold;
  }
  const last = story.events.findLast(({ n }) => n <= MOST_EVENTS_WITH_STATE);
  const start = last && (await startOf(trace, last.n, recordStart));
  if (last === undefined || start === undefined) return { ...story, fieldsUpTo: 0 };
  const isAllEarly = last === story.events.at(-1);
  // From an event that the test has marked, a story only looks back. Any other story needs the fields at the end of the run.
  if (isAllEarly && violation.noticedAt !== undefined) {
    return storyOf(withStart(trace, start), violation, options);
  }
  const events = story.events.map((told) => {
    const [bare, full] = [trace.eventAt(told.n), start.eventAt(told.n)];
    if (bare === undefined || full === undefined) return told;
    const words = withOwnFields(sentence(full, start), full, start, options.isOwn);
    return { ...told, sentence: told.sentence.replace(sentence(bare, trace), () => words) };
  });
  return { ...story, events, ...(!isAllEarly && { fieldsUpTo: last.n }) };
}

function lacksCause({ kind, advice }: Violation, story: Story): boolean {
  return (kind === 'stalled' || kind === 'runaway') && (advice ?? story.advice) === undefined;
}

/** The first events of a run, recorded again with fields. Undefined if that run goes another way. */
async function startOf(
  trace: Trace,
  events: number,
  record: NonNullable<RecordedFailure['recordStart']>,
): Promise<Trace | undefined> {
  const start = readTrace(await record(events)).trace;
  const differsAt = start && compareTraces(start, trace, { states: false })?.event;
  return (differsAt ?? Infinity) <= events ? undefined : start;
}

/** The result has no keyframes, so nobody takes a later event for one that changed nothing. */
function withStart({ header, events, violations, end }: Trace, start: Trace): Trace {
  const all = [...start.events, ...events.slice(start.events.length)];
  return new Trace({ header, events: all, keyframes: [], violations, end });
}
