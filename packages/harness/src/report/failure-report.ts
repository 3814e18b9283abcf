import type { Fault, RequestId } from '@netsplit/simulator';
import type { Violation } from '../contract/violation.ts';
import type { Counterexample, SmallestInput } from '../testing/lab-failure.ts';
import type { Calls } from '../subject/call-log.ts';
import type { TestDescription } from '../testing/test-description.ts';
import type { ToldEvent } from './story/story.ts';
import type { PrintedLine } from './story/printed.ts';

/** A failure as data, and as a text for people. */
export interface FailureReport {
  readonly test: TestDescription;
  readonly violation: Violation;
  /** The broken rule, in the paper's words; absent if the code failed before a rule applied. */
  readonly rule?: string;
  readonly counterexample?: Counterexample;
  /** The smallest failing input, if the test is a property of functions. */
  readonly input?: SmallestInput;
  /** The smallest failing walk, if the test takes random walks. */
  readonly walk?: SmallestInput;
  /** The faults of the failing run; for a property, those that are left after shrinking. */
  readonly faults: readonly Fault[];
  /** The test's requests and faults up to the violation, one line each. Absent for a property whose case says the same. */
  readonly script?: readonly string[];
  /** For a property without a script: the requests of its case, one line each, with all nodes that got them. */
  readonly requests?: readonly string[];
  /** For a property without a script: the requests that the test added to its case, a line for all equal ones. */
  readonly addedRequests?: readonly string[];
  /** The requests that the test used only as random numbers, to steer its scene. The report leaves them out. */
  readonly steering?: readonly RequestId[];
  /** The events that led to the wrong value, and the event that shows it. */
  readonly events: readonly ToldEvent[];
  /** In a long run, the events after this one do not show the changes of fields. Absent if all show them. */
  readonly fieldsUpTo?: number;
  /** A search found the run. It has no clock, so the times of the events mean nothing. */
  readonly isSearched?: true;
  /** The failure was neither shrunk nor recorded: see `briefAboveEvents` of a test run. */
  readonly isBrief?: true;
  /** A program has sent a message of a wrong form, or does not repeat its runs. The advice begins with that. */
  readonly hasFlaw?: boolean;
  /** The lines that the code printed with `console` up to the last of these events. */
  readonly printed?: readonly PrintedLine[];
  /** The calls of the lab's functions, if no cluster failed. */
  readonly calls?: Calls;
  /** The cause of the failure in one sentence, if the events show it. */
  readonly conclusion?: string;
  /** Says that the failure did not reproduce with the same seed; absent if it did. */
  readonly lost?: string;
  /** Advice on the code. */
  readonly advice?: string;
  readonly traceFile?: string;
  /** Why there is no trace file. */
  readonly traceProblem?: string;
  /** A command that repeats the failing run. */
  readonly replay?: string;
  /** For a failure of functions: a command that prints the statements of the marked calls, or else of the last one. */
  readonly lines?: string;
  /** A command that opens the trace at the violation. */
  readonly view?: string;
  readonly text: string;
}
