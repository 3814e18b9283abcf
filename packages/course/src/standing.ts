import type { Lab } from './labs.ts';
import type { LabPart, LabTestEntry } from './manifest.ts';
import { isSolved, type Progress } from './progress.ts';

/** A student's progress in one part of a lab. */
export interface PartStanding {
  readonly part: LabPart;
  readonly solved: readonly LabTestEntry[];
  readonly unsolved: readonly LabTestEntry[];
  /** Unsolved parts that should be solved first. */
  readonly waitsFor: readonly string[];
}

/** The parts of a lab in order, each with its solved and unsolved tests. */
export function standing(lab: Lab, progress: Progress): PartStanding[] {
  const { parts, tests } = lab.manifest;
  const done = new Set<string>();
  const solves = (test: LabTestEntry): boolean => isSolved(progress, lab.name, test.id);
  for (const { id } of parts) {
    if (tests.every((test) => test.part !== id || solves(test))) done.add(id);
  }
  return parts.map((part) => {
    const own = tests.filter((test) => test.part === part.id);
    return {
      part,
      solved: own.filter(solves),
      unsolved: own.filter((test) => !solves(test)),
      waitsFor: part.needs.filter((id) => !done.has(id)),
    };
  });
}

/**
 * The parts that a student has not reached; none if no test has run. A part is reached if it needs no other, if most of its tests
 * have ever passed, or if the student has solved the parts that it needs and run one of its tests.
 */
export function laterParts(lab: Lab, progress: Progress): string[] {
  const results = progress.labs[lab.name]?.tests ?? {};
  if (Object.keys(results).length === 0) return [];
  return standing(lab, progress).flatMap(({ part, solved, unsolved, waitsFor }) => {
    const isTried = [...solved, ...unsolved].some(({ id }) => id in results);
    const passedOnce = [
      ...solved,
      ...unsolved.filter(({ id }) => results[id]?.solvedAt !== undefined),
    ];
    const isReached =
      part.needs.length === 0 ||
      2 * passedOnce.length > solved.length + unsolved.length ||
      (isTried && waitsFor.length === 0);
    return isReached ? [] : [part.id];
  });
}
