import { shellWord } from './shell-word.ts';
import type { FaultSetName } from '../property/arbitrary/fault-set.ts';
import { relative, resolve } from 'node:path';
import { readTrace } from '@netsplit/simulator';
import { NO_LAB, type Subject } from '../subject/subject.ts';
import { type Citation, failureText } from './failure-text.ts';
import type { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import type { FailureReport } from './failure-report.ts';
import { DEFAULT_RUNS } from '../testing/test-run.ts';
import { adviceFor } from './advice.ts';
import { againCommand, replayCommand } from './commands.ts';
import { ownFieldsOf, ownRolesOf } from './story/own-fields.ts';
import { playedCase } from './played-case.ts';
import { saveTrace, withFindings } from './recording/record.ts';
import { recordedStory } from './story/recorded-story.ts';
import { searchedStory, withAllSteps } from './story/searched-story.ts';
import { runAgain } from './recording/second-run.ts';
import { withoutRequests } from './recording/steering.ts';
import type { Story } from './story/story.ts';
import { wrongDelay } from './story/wrong-delay.ts';
import { namesNoRule } from '../contract/recorded-violation.ts';
import { ruleOf } from '../contract/violation.ts';

/** The run that failed, how its readings are cited, and where its trace is saved. */
export interface ReportOptions {
  readonly seed: number;
  readonly faultSet?: FaultSetName;
  readonly maxEvents?: number;
  readonly states?: number;
  /** The case of a property, if only that one was run. */
  readonly case?: unknown;
  /** The folder for traces of failures: `.netsplit/failures`. If omitted, no trace is saved. */
  readonly traceDir?: string;
  readonly cite?: Citation;
  /** The command of the program that runs the tests, if it is not `netsplit test`. */
  readonly program?: string;
  /** The word that names the lab in a failure's commands: its path, if its name does not find it. Default: its name. */
  readonly labWord?: string;
  /** The test does not run again, so the report has no events and no trace. */
  readonly isBrief?: boolean;
  /** Receives the recorded trace, whether it is saved or not. */
  readonly onTrace?: (text: string) => void;
}

/** Runs a failed test again with recording on, and reports how the failure came about. */
export async function reportFailure(
  test: LabTest,
  subject: Subject,
  failure: LabFailure,
  options: ReportOptions,
): Promise<FailureReport> {
  const { counterexample, input, walk, calls } = failure;
  const { isBrief = false } = options;
  const findFlaw = isBrief ? undefined : subject.watchForFlaw?.();
  const {
    recorded,
    violation: found,
    lost,
  } = isBrief ? { violation: failure.violation } : await runAgain(test, subject, failure, options);
  const flaw = await findFlaw?.();
  const steering = [...(recorded?.steering ?? [])];
  const violation = withoutRequests(found, new Set(steering));
  const run = recorded && readTrace(recorded.text).trace;
  const timed =
    recorded === undefined
      ? NO_STORY
      : await recordedStory(recorded, violation, run, {
          kind: test.kind,
          steering: recorded.steering,
          disturbed: walk?.events,
          advice: violation.advice ?? (typeof test.guide === 'string' ? test.guide : ''),
          isOwn: ownFieldsOf(subject),
          showsRivals: subject.lab === NO_LAB && test.kind !== 'example',
          // A shrunk or searched run is too short to show that a handler never acts.
          ownRoles: test.kind === 'example' ? ownRolesOf(subject) : {},
        });
  const isSearched = recorded !== undefined && test.kind === 'exhaustive';
  const chosen = isSearched && run && subject.lab === NO_LAB ? withAllSteps(timed, run) : timed;
  const story = isSearched ? searchedStory(chosen, recorded.text, violation) : chosen;
  const advice = adviceFor(failure, test, subject, story);
  // The times of a search mean nothing, and a lab may have found this mistake itself.
  const isKnown = /do not add (this\.)?now\(\)/i.test(advice ?? '');
  const timerFlaw = run && !isSearched && !isKnown ? wrongDelay(run) : undefined;
  const { events, printed, conclusion, fieldsUpTo } = story;
  const report = {
    test: failure.test,
    violation: { ...violation, ...(story.at !== undefined && { event: story.at }) },
    rule: ruleOf(violation, { ...failure.test, violates: failure.violates }),
    counterexample,
    input,
    ...(walk !== undefined && { walk }),
    // The recorded faults include the `heal` that a property injects itself. Its case has only the planned faults.
    faults: counterexample?.scene.faults ?? recorded?.faults ?? [],
    ...(counterexample === undefined
      ? { script: story.script }
      : recorded && playedCase(counterexample.scene, recorded, story)),
    ...(steering.length > 0 && { steering }),
    events,
    ...(fieldsUpTo !== undefined && { fieldsUpTo }),
    ...(isSearched && { isSearched }),
    ...(isBrief && { isBrief }),
    printed,
    ...(calls !== undefined && { calls }),
    ...(conclusion === undefined ? {} : { conclusion }),
    lost,
    advice: afterFlaw(flaw ?? timerFlaw, advice),
    ...(flaw !== undefined && { hasFlaw: true }),
  };
  const worded = subject.reword === undefined ? report : reworded(report, subject.reword);
  const findings = {
    // An explainer may have found another event or rule after the recording ended.
    n: worded.violation.event,
    ...(worded.rule !== undefined && { rule: worded.rule }),
    isTitle: namesNoRule(violation, failure.violates) ? (true as const) : undefined,
    message: worded.violation.sentence,
    ...(violation.kind === 'code' && { rule: test.title }),
    conclusion: worded.conclusion,
    advice: worded.advice,
    steering: worded.steering && [...worded.steering],
    reported: events.map(({ n, sentence }) => ({ n, sentence })),
  };
  const trace = recorded && withFindings(recorded.text, findings);
  if (trace !== undefined) options.onTrace?.(trace);
  const whole = {
    ...worded,
    ...(trace === undefined ? {} : keep(trace, test, subject, options)),
    ...commandsOfFunctions(test, failure, subject, options),
  };
  return { ...whole, text: failureText(whole, options.cite) };
}

/** A flaw may be the cause of the failure, and other advice takes for granted that there is none. */
function afterFlaw(flaw: string | undefined, advice: string | undefined): string | undefined {
  if (flaw === undefined || advice === undefined) return flaw ?? advice;
  return `${flaw} If the test still fails: ${advice}`;
}

/** A failure of functions has no trace, so its commands run the test again. */
function commandsOfFunctions(
  test: LabTest,
  { input, calls }: LabFailure,
  subject: Subject,
  options: ReportOptions,
): Pick<FailureReport, 'replay' | 'lines'> {
  const runs = input !== undefined && input.run > DEFAULT_RUNS ? input.run : undefined;
  const again = againCommand(test.id, subject, { ...options, runs });
  if (again === undefined) return {};
  const isFollowed =
    calls !== undefined && options.program === undefined && subject.isRemote !== true;
  return {
    ...(input !== undefined && { replay: again }),
    ...(isFollowed && { lines: `${again} --lines ${calls.followed.join()}` }),
  };
}

function reworded(
  report: Omit<FailureReport, 'text'>,
  reword: (advice: string) => string,
): Omit<FailureReport, 'text'> {
  const { violation, advice, conclusion } = report;
  return {
    ...report,
    violation: { ...violation, sentence: reword(violation.sentence) },
    ...(advice !== undefined && { advice: reword(advice) }),
    ...(conclusion !== undefined && { conclusion: reword(conclusion) }),
  };
}

const NO_STORY: Story = { events: [], printed: [], script: [] };

function keep(
  text: string,
  test: LabTest,
  subject: Subject,
  { traceDir, ...how }: ReportOptions,
): Pick<FailureReport, 'traceFile' | 'traceProblem' | 'replay' | 'view'> {
  if (traceDir === undefined) return {};
  const place = subject.lab === NO_LAB ? subject.name : subject.lab;
  const traceFile = resolve(traceDir, `${place}-${test.id}.trace.ndjson`);
  const traceProblem = saveTrace(traceFile, text);
  if (traceProblem !== undefined) {
    return { traceProblem, replay: againCommand(test.id, subject, how) };
  }
  const shown = shownPath(traceFile);
  const view = `npx netsplit view ${shown}`;
  const replay = replayCommand(shown, subject, how);
  return { traceFile, ...(replay !== undefined && { replay }), view };
}

/** The path relative to the working directory, as one word of a command. */
export function shownPath(path: string): string {
  const short = relative(process.cwd(), path);
  return shellWord(short.startsWith('..') ? path : short);
}
