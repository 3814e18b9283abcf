import {
  compareTraces,
  pictureOf,
  readTrace,
  ReplayDivergence,
  type ReplayScheduler,
  Trace,
  TraceText,
  TraceWriter,
  type Fault,
  type TraceHeader,
} from '@netsplit/simulator';
import { playBroken } from '../../property/broken-property.ts';
import { type Recheck, recheck } from '../../property/recheck.ts';
import { repeatIfPaused } from '../../subject/pauses.ts';
import type { Subject } from '../../subject/subject.ts';
import { LabFailure } from '../../testing/lab-failure.ts';
import type { LabTest } from '../../testing/lab-test.ts';
import type { RunOptions } from '../../testing/test-run.ts';
import { TestExecution } from '../../testing/test-execution.ts';
import type { Origin } from './record.ts';
import { playRecordedInputs } from './recorded-inputs.ts';
import { differenceWords, mayOriginDiffer } from './replay-difference.ts';
import { schedulerOf } from './replay-scheduler.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { Violated, type Violation } from '../../contract/violation.ts';

/** The result of running a recorded run again. */
export type Replay =
  | {
      readonly kind: 'same';
      readonly events: number;
      /** The violation that the run ended with, if any. */
      readonly violation?: Violation;
      /**
       * Present if the test or scenario plays another run now: its first difference in words. The requests and faults then came from the
       * recording, and no rule was checked. The fingerprint may differ, because it depends on the moment at which a request is given.
       */
      readonly changedOrigin?: string;
      /** The trace of the run just made. */
      readonly text: string;
    }
  | {
      readonly kind: 'different';
      /** The number of the first event that differs. */
      readonly event: number;
      /** The field that differs: `effects[1].message.seq`. Empty if one run has no such event. */
      readonly field: string;
      /** The difference in words. */
      readonly why: string;
      readonly text: string;
    };

/** The possible origins of a trace, and how the new run is recorded. */
export interface ReplayOptions {
  readonly tests?: readonly LabTest[];
  readonly scenarios?: readonly Scenario[];
  /** Whether the new trace has the states of the nodes, which may take seconds to write. Default: as the recording. */
  readonly withState?: boolean;
}

/** A trace cannot be run again here: it is unreadable, comes from another lab, or names no test or scenario that is here. */
export class NotReplayable extends Error {
  override readonly name = 'NotReplayable';
}

/**
 * Runs the test or scenario of a trace again with the same scheduling choices, and compares the two runs event by event. If the test or
 * scenario plays another run now, the requests and faults come from the trace.
 *
 * @param trace the trace's text
 * @throws {NotReplayable} if the trace names none of these tests and scenarios
 */
export async function replay(
  trace: string,
  subject: Subject,
  options: ReplayOptions,
): Promise<Replay> {
  const recorded = readable(trace);
  const outcome = await repeatIfPaused(() => replayOnce(recorded, subject, options));
  if (outcome.kind === 'same') return outcome;
  if (!mayOriginDiffer(outcome.field, { recorded, now: runOf(outcome.text, recorded) }))
    return outcome;
  const alone = await repeatIfPaused(() => replayInputs(recorded, subject, options));
  if (alone.kind === 'same') return { ...alone, changedOrigin: outcome.why };
  // A field that differs with the recorded inputs shows a change of the code.
  return alone.event > outcome.event || alone.field !== '' ? alone : outcome;
}

/** Repeats a recording without its test or scenario. */
async function replayInputs(
  recorded: Trace,
  subject: Subject,
  options: ReplayOptions,
): Promise<Replay> {
  const text = new TraceText();
  let violation: Violation | undefined;
  let divergence: ReplayDivergence | undefined;
  try {
    await playRecordedInputs(recorded, subject, {
      ordinal: 0,
      recorder: () => writerFor(recorded, text, options),
      scheduler: () => schedulerOf(recorded),
    });
  } catch (thrown) {
    // Any other error means that today's lab refuses an input, such as a role. The comparison then finds the run cut short.
    if (thrown instanceof Violated) violation = thrown.violation;
    else if (thrown instanceof ReplayDivergence) divergence = thrown;
  }
  return compare(recorded, text.toString(), violation, divergence);
}

function writerFor(
  { header, events }: Trace,
  text: TraceText,
  options: ReplayOptions,
): TraceWriter {
  const withState = options.withState ?? events.some((event) => 'state' in event);
  return new TraceWriter(text, aboutOf(header), { withState });
}

async function replayOnce(
  recorded: Trace,
  subject: Subject,
  options: ReplayOptions,
): Promise<Replay> {
  const { tests = [], scenarios = [] } = options;
  const origin = originOf(recorded.header, subject);
  const text = new TraceText();
  const cluster = origin.kind === 'test' ? origin.cluster : 0;
  const recorder = (ordinal: number): TraceWriter | undefined =>
    ordinal === cluster ? writerFor(recorded, text, options) : undefined;
  const scheduler = (ordinal: number): ReplayScheduler | undefined =>
    ordinal === cluster ? schedulerOf(recorded) : undefined;

  let violation: Violation | undefined;
  let divergence: ReplayDivergence | undefined;
  const playedSeed = recorded.header.seed;
  try {
    if (origin.kind === 'test') {
      violation = await testAgain(origin, subject, tests, { recorder, scheduler, playedSeed });
    } else if (origin.kind === 'exploration') {
      await playAgain(origin, subject, tests, { recorder, scheduler });
    } else {
      const found = scenarios.find(({ id }) => id === origin.scenario);
      if (found === undefined)
        throw new NotReplayable(`there is no scenario ${origin.scenario} here`);
      const { seed, faults, forMs } = origin;
      const report = await found.run(subject, {
        seed,
        faults: faults as readonly Fault[] | undefined,
        forMs,
        recorder,
        scheduler,
      });
      violation = report.violation;
    }
  } catch (thrown) {
    if (thrown instanceof LabFailure) violation = thrown.violation;
    else if (thrown instanceof ReplayDivergence) divergence = thrown;
    else throw thrown;
  }
  const outcome = compare(recorded, text.toString(), violation, divergence);
  const isSearch =
    origin.kind === 'test' &&
    tests.some(({ id, kind }) => id === origin.test && kind === 'exhaustive');
  if (isSearch && outcome.kind === 'same' && endsOtherwise(recorded, readable(outcome.text))) {
    const why = 'The search finds another failure now, whose run begins in the same way.';
    return { kind: 'different', event: outcome.events + 1, field: '', why, text: outcome.text };
  }
  if (
    outcome.kind === 'same' &&
    origin.kind === 'test' &&
    !isSearch &&
    mayGoOn(recorded, subject, violation)
  ) {
    return { ...outcome, violation: await testAgain(origin, subject, tests, { playedSeed }) };
  }
  if (outcome.kind === 'different' || origin.kind !== 'exploration') return outcome;
  if (violation?.kind === 'code') return outcome;
  // A replay does not evaluate the property. If all states are the same, the violation is, too; if not, it is unknown. It is also
  // unknown for a `sometimes` property: one run cannot show that no run meets it.
  const now = withoutLogs(readable(outcome.text));
  const isSame = compareTraces(withoutLogs(recorded), now, { states: true }) === undefined;
  return isSame && origin.broken.kind !== 'sometimes'
    ? outcome
    : { ...outcome, violation: undefined };
}

/** Runs the recorded case of a test, and returns its violation. */
async function testAgain(
  { test: id, seed, case: scene, maxEvents, states }: Extract<Origin, { kind: 'test' }>,
  subject: Subject,
  tests: readonly LabTest[],
  options: Pick<RunOptions, 'recorder' | 'scheduler' | 'playedSeed'>,
): Promise<Violation | undefined> {
  const test = tests.find((one) => one.id === id);
  if (test === undefined) throw new NotReplayable(`there is no test ${id} here`);
  try {
    await test.run(subject, { seed, runs: 1, case: scene, maxEvents, states, ...options });
    return undefined;
  } catch (thrown) {
    if (thrown instanceof LabFailure) return thrown.violation;
    throw thrown;
  }
}

/**
 * Whether changed code or a changed test may have got past the recorded failure. A replay has no events after that, so the test would judge a
 * cluster that stands still.
 */
function mayGoOn(
  { header, violations }: Trace,
  subject: Subject,
  now: Violation | undefined,
): boolean {
  if (now?.kind === 'code') return false;
  if (header.codeHash === subject.codeHash && violations.length === 0) return false;
  return now === undefined || now.sentence !== violations[0]?.message;
}

/** A replay stops after the recorded events, also if the search has planned further steps. */
function endsOtherwise(recorded: Trace, now: Trace): boolean {
  return (
    recorded.end !== undefined &&
    recorded.end.fingerprint !== now.end?.fingerprint &&
    recorded.violations[0]?.message !== now.violations[0]?.message
  );
}

/**
 * Decides whether the steps of an explorer's counterexample still break its property. Undefined for any other trace.
 *
 * @throws {NotReplayable} if the trace comes from another lab
 */
export function recheckTrace(
  { header }: Trace,
  subject: Subject,
  tests: readonly LabTest[],
): Recheck | undefined {
  const origin = originOf(header, subject);
  if (origin.kind !== 'exploration') return undefined;
  const exploration = tests.find(({ id }) => id === origin.test)?.exploration;
  return exploration && recheck(subject, exploration, origin.cluster, origin.broken);
}

/** Plays out a run that a search found. */
async function playAgain(
  { test: id, cluster, broken }: Extract<Origin, { kind: 'exploration' }>,
  subject: Subject,
  tests: readonly LabTest[],
  options: Pick<RunOptions, 'recorder' | 'scheduler'>,
): Promise<void> {
  const test = tests.find((one) => one.id === id);
  if (test === undefined) throw new NotReplayable(`there is no test ${id} here`);
  const properties = test.exploration?.cluster.properties;
  const violates = test.exploration?.violates ?? test.title;
  const session = new TestExecution({ ...test, violates }, subject, {
    seed: 1,
    runs: 1,
    ...options,
  });
  await session.attempt(() =>
    playBroken(session.subject(), cluster, broken, { violates, properties }),
  );
}

function compare(
  recorded: Trace,
  text: string,
  violation: Violation | undefined,
  divergence: ReplayDivergence | undefined,
): Replay {
  const now = runOf(text, recorded);
  const difference = compareTraces(withoutLogs(recorded), withoutLogs(now), {
    states: false,
    names: ['the recording', 'the run now'],
  });
  if (difference === undefined) {
    return { kind: 'same', events: recorded.events.length, violation, text };
  }
  const { event, field } = difference;
  const told = differenceWords(
    difference,
    { recorded, now },
    { isMissing: divergence?.event === event, violation },
  );
  const why = text === '' && divergence === undefined ? whyNotReached(violation) : told;
  return { kind: 'different', event, field, why, text };
}

/** The text is empty if the run differs from the first event on. */
function runOf(text: string, { header }: Trace): Trace {
  return text === '' ? new Trace({ ...EMPTY, header }) : readable(text);
}

function whyNotReached(violation: Violation | undefined): string {
  const why = violation === undefined ? 'it finds no failure now' : 'it fails before that';
  return `The test no longer gets to the recorded run: ${why}.`;
}

/** Leaves out printed lines: a student who adds a `console.log` still replays the same run. */
function withoutLogs(trace: Trace): Trace {
  const events = trace.events.map((event) => ({
    ...event,
    effects: event.effects.filter((effect) => effect.do !== 'log'),
  }));
  const { header, keyframes, violations, end } = trace;
  return new Trace({ header, events, keyframes, violations, end });
}

const EMPTY = { events: [], keyframes: [], violations: [], end: undefined };

/** Reads a trace as far as possible: it may be cut off in the middle of a line. */
function readable(text: string): Trace {
  const { trace, problems } = readTrace(text);
  if (trace === undefined) throw new NotReplayable(problems[0]?.message);
  return trace;
}

function originOf(header: TraceHeader, subject: Subject): Origin {
  const { lab, origin } = header;
  if (lab !== undefined && lab !== subject.lab) {
    throw new NotReplayable(`this was recorded in the lab ${String(lab)}, not in ${subject.lab}`);
  }
  const kind = (origin as { kind?: unknown } | undefined)?.kind;
  if (kind === 'test' || kind === 'scenario' || kind === 'exploration') return origin as Origin;
  throw new NotReplayable(
    'this trace does not say which test or scenario it comes from, as with a run of real processes',
  );
}

function aboutOf(header: TraceHeader): object {
  const { lab, subject, codeHash, origin, picture, withoutAnswer } = header;
  const pictured = picture === undefined ? {} : { picture: pictureOf({ picture }) };
  return { lab, subject, codeHash, origin, ...pictured, withoutAnswer };
}
