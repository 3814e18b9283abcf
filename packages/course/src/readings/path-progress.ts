import type { Lab } from '../labs.ts';
import type { LabPart } from '../manifest.ts';
import type { Progress } from '../progress.ts';
import { type PartStanding, standing } from '../standing.ts';
import type { CoursePath, LabStep, PathStep, ReadStep } from './paths.ts';

/** A step of a path, with the student's progress. */
export interface StepStanding {
  readonly step: PathStep;
  readonly hours: number;
  /** For a lab step: its parts, if the course has the lab. */
  readonly parts: readonly LabPart[];
  /**
   * Whether the step is done: for a lab if all its parts are solved, for a reading if a later lab that
   * needs it is solved.
   */
  readonly isBehind: boolean;
}

/** The next lab step on a path, and the readings before it. */
export interface NextOnPath {
  readonly path: CoursePath;
  readonly read: readonly ReadStep[];
  readonly step: LabStep;
  readonly lab: Lab;
}

/** The steps of a path in order, each with its hours and the student's progress. */
export function along(
  path: CoursePath,
  labs: readonly Lab[],
  progress: Progress,
): readonly StepStanding[] {
  const behind = new Set<string>();
  const standings = new Map(labs.map((lab) => [lab.name, standing(lab, progress)]));
  const partsOf = (step: PathStep): PartStanding[] => {
    if (step.kind === 'read') return [];
    const all = standings.get(step.lab) ?? [];
    return step.parts.flatMap((id) => all.filter(({ part }) => part.id === id));
  };
  // Go backwards: whoever has solved a lab knows the readings that it needs.
  for (const step of path.steps.toReversed()) {
    const parts = partsOf(step);
    const isSolved =
      step.kind === 'lab' &&
      parts.length === step.parts.length &&
      parts.every(({ unsolved }) => unsolved.length === 0);
    if (isSolved) behind.add(step.id);
    if (!behind.has(step.id)) continue;
    const before = path.steps.filter(({ id }) => step.after.includes(id));
    for (const needed of before) if (needed.kind === 'read') behind.add(needed.id);
  }
  return path.steps.map((step) => {
    const parts = partsOf(step).map(({ part }) => part);
    const hours =
      step.kind === 'lab' ? parts.reduce((sum, part) => sum + part.hours, 0) : step.hours;
    return { step, hours, parts, isBehind: behind.has(step.id) };
  });
}

/** The first unsolved lab step of the paths whose lab exists. Undefined if there is none. */
export function nextOnPath(
  paths: readonly CoursePath[],
  labs: readonly Lab[],
  progress: Progress,
): NextOnPath | undefined {
  for (const path of paths) {
    const read: ReadStep[] = [];
    for (const { step, parts, isBehind } of along(path, labs, progress)) {
      if (step.kind === 'read') {
        if (!isBehind) read.push(step);
        continue;
      }
      const lab = labs.find(({ name }) => name === step.lab);
      const isOpen =
        lab !== undefined &&
        standing(lab, progress).some(
          ({ part, unsolved }) => parts.includes(part) && unsolved.length > 0,
        );
      if (lab !== undefined && isOpen) return { path, read, step, lab };
    }
  }
  return undefined;
}

/** The lab step right before the first unsolved one: the last step of a student who follows the paths. */
export function lastOnPath(
  paths: readonly CoursePath[],
  labs: readonly Lab[],
  progress: Progress,
): LabStep | undefined {
  const next = nextOnPath(paths, labs, progress)?.step;
  const steps = paths.flatMap((path) => path.steps).filter((step) => step.kind === 'lab');
  return next && steps[steps.indexOf(next) - 1];
}
