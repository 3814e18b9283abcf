import { callLines } from './calls-text.ts';
import { shortScript } from './script/long-script.ts';
import { withRoles } from './words/node-names.ts';
import { networkSentence, plannedFault } from './script/planned-fault.ts';
import type { FailureReport } from './failure-report.ts';
import { requestLines } from './played-case.ts';
import { testStack } from './test-stack.ts';
import type { Counterexample, SmallestInput } from '../testing/lab-failure.ts';
import type { Reading } from '../contract/reading.ts';

const LABEL_WIDTH = 14;
/** A longer list of requests or faults is cut short. Shrunk cases have one or two. */
const MOST_OPERATIONS = 6;
/** Only the last lines of long output are shown: the code printed them just before the failure. */
const MOST_PRINTED = 12;

/** Formats a reference to a reading. Default: the work's id and the section, `waldo-1994, §4.3`. */
export type Citation = (reading: Reading) => string;

/** The text of a failure report: the broken rule, the case, the events that led there, and advice. */
export function failureText(
  report: Omit<FailureReport, 'text'>,
  cite: Citation = ({ work, section }) => `${work}, ${section}`,
): string {
  return [
    [`${report.test.id} failed: ${report.test.title}`],
    said(report),
    when(report),
    rule(report, cite),
    waiting(report),
    theCase(report),
    whatTheTestDid(report),
    whatLedThere(report),
    markedCalls(report),
    whatWasPrinted(report),
    whatToDo(report),
    commands(report),
  ]
    .filter((section) => section.length > 0)
    .map((section) => section.join('\n'))
    .join('\n\n');
}

function said({ violation }: Omit<FailureReport, 'text'>): string[] {
  const lines = [indent(violation.sentence)];
  if (violation.kind === 'code') {
    if (violation.place !== undefined) lines.push(indent(`at ${violation.place}`));
    if (violation.excerpt !== undefined) lines.push('', indent(violation.excerpt, 4));
  }
  if (violation.kind === 'test-error') {
    const { message, frames } = testStack(violation.stack);
    // Where an act is known, the test's own line is enough.
    const shown = violation.event === undefined ? frames : frames.slice(0, 1);
    lines.push('', indent([...message, ...shown].join('\n'), 4));
  }
  return lines;
}

function when({ violation, calls }: Omit<FailureReport, 'text'>): string[] {
  if (violation.kind !== 'code' || violation.doing === undefined) return [];
  // A later section shows the call in full.
  if (calls?.marked[0]?.json !== undefined) return [];
  return [label('When', `the test ${violation.doing}`)];
}

function rule({ rule, test, violation }: Omit<FailureReport, 'text'>, cite: Citation): string[] {
  const cited = test.reading.work === '' ? [] : [cite(test.reading)];
  // The rule of a stall is its goal, which its sentence has named.
  const isSaid = rule === test.title || violation.kind === 'stalled';
  if (rule === undefined || isSaid) return cited.map((text) => label('To read', text));
  // A test also checks invariants that its reading does not state.
  if (violation.kind === 'invariant')
    return [label('The rule', rule), ...cited.map((text) => label('To read', text))];
  return [label('The rule', rule), ...cited.map((text) => label('', `(${text})`))];
}

function waiting({ violation }: Omit<FailureReport, 'text'>): string[] {
  if (violation.kind !== 'stalled') return [];
  return [indent('Who waits for what'), ...violation.waiting.map((line) => indent(`· ${line}`, 4))];
}

function theCase(report: Omit<FailureReport, 'text'>): string[] {
  const {
    counterexample,
    input = report.walk,
    script,
    requests,
    addedRequests = [],
    lost,
  } = report;
  const notes = lost === undefined ? [] : [indent(lost, 4)];
  if (input !== undefined)
    return [smallest(input), ...input.told.map((line) => indent(line, 4)), ...notes];
  if (counterexample === undefined) return lost === undefined ? [] : [indent(lost)];
  const { scene, drawn } = counterexample;
  const planned = [
    ...listed('requests', drawn.operations.length, requests ?? requestLines(scene.operations)),
    ...(addedRequests.length === 0
      ? []
      : [indent('the test also asked:', 4), ...items(addedRequests)]),
    ...listed('faults', drawn.faults.length, scene.faults.map(plannedFault)),
  ];
  return [
    smallest(counterexample),
    indent(`nodes: ${withRoles(scene.nodes)}`, 4),
    indent(`network: ${networkSentence(scene.network)}`, 4),
    ...(script === undefined ? planned : []),
    ...notes,
  ];
}

function smallest(found: Counterexample | SmallestInput): string {
  const { run, seed, shrinks } = found;
  const kind = 'runsBefore' in found ? 'storm' : 'run';
  return indent(
    `The smallest case found (${kind} ${run} with seed ${seed}, ${shrinks} ${shrinks === 1 ? 'step' : 'steps'} of shrinking)`,
  );
}

function whatTheTestDid({ script = [], violation }: Omit<FailureReport, 'text'>): string[] {
  if (script.length === 0) return [];
  const steps = shortScript(script, violation.sentence);
  return [indent('What the test did'), ...steps.map((step) => indent(`· ${step}`, 4))];
}

function listed(title: string, before: number, now: readonly string[]): string[] {
  const shrunk = before === now.length ? '' : ` (${before} before shrinking)`;
  return [indent(`${title}: ${now.length === 0 ? 'none' : now.length}${shrunk}`, 4), ...items(now)];
}

function items(all: readonly string[]): string[] {
  const lines =
    all.length <= MOST_OPERATIONS
      ? all
      : [...all.slice(0, MOST_OPERATIONS), `… and ${all.length - MOST_OPERATIONS} more`];
  return lines.map((line) => indent(`· ${line}`, 6));
}

function whatLedThere({
  events,
  conclusion,
  isSearched,
  fieldsUpTo,
}: Omit<FailureReport, 'text'>): string[] {
  if (events.length === 0) return [];
  const times = events.map(({ atMs }) =>
    isSearched === true ? '' : `${Math.round(atMs * 10) / 10} ms  `,
  );
  const width = Math.max(...times.map((time) => time.length));
  const numbers = events.map(({ n }) => `#${n}`);
  const numberWidth = Math.max(...numbers.map((number) => number.length));
  return [
    indent('What led there'),
    ...events.map(({ sentence }, index) =>
      indent(
        `${numbers[index]?.padEnd(numberWidth)}  ${times[index]?.padStart(width)}${sentence}`,
        4,
      ),
    ),
    ...(fieldsUpTo === undefined ? [] : [indent(missingFields(fieldsUpTo), 4)]),
    ...(conclusion === undefined ? [] : ['', label('In short', conclusion)]),
  ];
}

function missingFields(after: number): string {
  const events = after === 0 ? 'these events' : `the events after #${after}`;
  return `The run is long, so ${events} do not show the changes of fields.`;
}

function markedCalls({ calls }: Omit<FailureReport, 'text'>): string[] {
  return (calls?.marked ?? []).flatMap((call) => {
    const lines = callLines(call).map((line) => indent(line, 4));
    return lines.length === 0 ? [] : [indent(`Call ${call.number} of ${calls?.count}`), ...lines];
  });
}

function whatWasPrinted({ printed = [], calls }: Omit<FailureReport, 'text'>): string[] {
  const lines =
    calls?.printed.map(({ call, name, text }) => `call ${call}  ${name}  ${text}`) ??
    printed.slice(-MOST_PRINTED).map(({ n, node, text }) => `#${n}  ${node}  ${text}`);
  if (lines.length === 0) return [];
  const before = calls?.printedBefore ?? printed.length - MOST_PRINTED;
  const more = calls === undefined ? '' : '; --lines prints those of any call';
  return [
    indent('Your code printed'),
    ...(before > 0 ? [indent(`… and ${before} lines before${more}`, 4)] : []),
    ...lines.map((line) => indent(line.replaceAll('\n', '\n  '), 4)),
  ];
}

function whatToDo({ advice }: Omit<FailureReport, 'text'>): string[] {
  return advice === undefined ? [] : [label('What to do', advice)];
}

function commands({ replay, view, traceProblem }: Omit<FailureReport, 'text'>): string[] {
  return [
    ...(traceProblem === undefined ? [] : [label('No recording', traceProblem)]),
    ...(replay === undefined ? [] : [label('Run it again', replay)]),
    ...(view === undefined ? [] : [label('Look at it', view)]),
  ];
}

function label(name: string, text: string): string {
  return indent(name.padEnd(LABEL_WIDTH) + text);
}

function indent(text: string, columns = 2): string {
  return text
    .split('\n')
    .map((line) => (line === '' ? '' : ' '.repeat(columns) + line))
    .join('\n');
}
