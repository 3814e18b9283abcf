// The commands that a failure report prints.

import type { FaultSetName } from '../property/arbitrary/fault-set.ts';
import { NO_LAB, type Subject } from '../subject/subject.ts';

/** How a test was run. */
export interface HowRun {
  readonly seed: number;
  readonly faultSet?: FaultSetName;
  readonly maxEvents?: number;
  readonly states?: number;
  /** The number of cases, if the default number does not reach the failing one. */
  readonly runs?: number;
  /** The command of the program that runs the tests, if it is not `netsplit test`. */
  readonly program?: string;
  /** The word that names the lab in a failure's commands: its path, if its name does not find it. Default: its name. */
  readonly labWord?: string;
}

/** The command that runs a test of a lab with more options. */
export function testCommand(id: string, subject: Subject, options: string, how: HowRun): string {
  // A trace names its code. Without one, the command has to.
  const code = subject.name === 'solution' ? ' --solution' : optionsOf(subject);
  return `npx netsplit test ${how.labWord ?? subject.lab} ${id} ${options}${code}`;
}

/** The command that draws the same cases again. */
export function againCommand(id: string, subject: Subject, how: HowRun): string | undefined {
  const { seed, faultSet, maxEvents, states, runs, program } = how;
  const set = faultSet === undefined ? '' : ` --faults ${faultSet}`;
  const most = maxEvents === undefined ? '' : ` --max-events ${maxEvents}`;
  const limit = states === undefined ? '' : ` --states ${states}`;
  const cases = runs === undefined ? '' : ` --runs ${runs}`;
  const options = `--seed ${seed}${cases}${set}${most}${limit}`;
  if (program !== undefined) return `${program} --test ${id} ${options}`;
  return subject.lab === NO_LAB ? undefined : testCommand(id, subject, options, how);
}

/** The command that replays a trace. */
export function replayCommand(trace: string, subject: Subject, how: HowRun): string | undefined {
  if (how.program !== undefined) return `${how.program} --replay ${trace}`;
  // `netsplit replay` loads a lab's code. It does not know how a program makes its subject.
  if (subject.lab === NO_LAB) return undefined;
  const { labWord = subject.lab } = how;
  const lab = labWord === subject.lab ? '' : ` --lab ${labWord}`;
  return `npx netsplit replay ${trace}${lab}${optionsOf(subject)}`;
}

const optionsOf = ({ options }: Subject): string => (options === undefined ? '' : ` ${options}`);
