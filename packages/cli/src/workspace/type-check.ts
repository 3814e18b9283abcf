import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { TypeProblem } from '@netsplit/harness';
import { homeOf } from './desk.ts';

export interface RunningTypeCheck {
  /** The type errors; undefined if the check could not run (no TypeScript here) or was stopped. */
  readonly problems: Promise<readonly TypeProblem[] | undefined>;
  stop(): void;
}

/**
 * Starts the type check of the student's code in parallel with the tests. Type errors never keep a test from
 * running.
 */
export function startTypeCheck(lab: Lab): RunningTypeCheck {
  const stopped = new AbortController();
  return { problems: check(lab, stopped.signal), stop: () => stopped.abort() };
}

async function check(lab: Lab, signal: AbortSignal): Promise<readonly TypeProblem[] | undefined> {
  const { typeCheck } = await import('@netsplit/harness');
  try {
    const checked = await typeCheck(lab.dir, 'src', {
      signal,
      keepIn: join(homeOf(lab), '.netsplit', 'types', lab.name),
    });
    return checked.kind === 'checked' ? latestFileFirst(checked.problems, lab) : undefined;
  } catch {
    // It was stopped, or the disk is full. The tests run all the same.
    return undefined;
  }
}

/** Only the first few are printed, and those of another part explain no failure of this one. */
function latestFileFirst(problems: readonly TypeProblem[], lab: Lab): readonly TypeProblem[] {
  const savedMs = ({ file }: TypeProblem): number =>
    statSync(join(lab.dir, file), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return problems.toSorted((one, other) => savedMs(other) - savedMs(one));
}
