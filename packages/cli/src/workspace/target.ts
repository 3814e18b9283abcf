import { type Lab, type LabPart, type LabTestEntry, nearest } from '@netsplit/course';
import type { Desk } from './desk.ts';
import { UsageError } from '../errors.ts';

/** A lab, one of its parts, or one of its tests. */
export interface Target {
  readonly lab: Lab;
  readonly part?: LabPart;
  readonly test?: LabTestEntry;
}

/**
 * Finds the target of `first-contact B`, of `first-contact B3`, or of `B` in the current lab.
 *
 * @throws {UsageError} that suggests the nearest lab, part or test
 */
export function targetOf(desk: Desk, first?: string, second?: string): Target {
  if (first === undefined) return { lab: desk.lab() };
  const named = desk.labNamed(first);
  if (named !== undefined) return second === undefined ? { lab: named } : targetIn(named, second);
  // A single word that is no lab may be a part or a test of the current lab.
  if (second === undefined && desk.labs.length > 0) {
    const lab = desk.lab();
    const found = lookUp(lab, first);
    if (found !== undefined) return found;
    const labs = desk.labs.map(({ name }) => name);
    if (nearest(first, labs) === undefined && nearest(first, namesIn(lab)) !== undefined) {
      return targetIn(lab, first);
    }
  }
  return { lab: desk.lab(first) };
}

/**
 * Like {@link targetOf} for several parts or tests of one lab: `first-contact A B3`, or `A B3` in the current lab. Commas separate them, too.
 *
 * @throws {UsageError}
 */
export function targetsOf(desk: Desk, typed: readonly string[]): readonly [Target, ...Target[]] {
  // The path of a lab may contain a comma.
  const words = typed.flatMap((word, at) =>
    at === 0 && desk.labNamed(word) !== undefined ? word : (word.match(/[^,]+/g) ?? word),
  );
  const [first, second] = words;
  const isOfCurrentLab =
    first !== undefined && desk.labNamed(first) === undefined && isInCurrentLab(desk, first);
  const target = targetOf(desk, first, isOfCurrentLab ? undefined : second);
  return [target, ...words.slice(isOfCurrentLab ? 1 : 2).map((word) => targetIn(target.lab, word))];
}

function isInCurrentLab(desk: Desk, word: string): boolean {
  return desk.labs.length > 0 && lookUp(desk.lab(), word) !== undefined;
}

/** The part or the test of `lab` that `word` names; @throws {UsageError} */
export function targetIn(lab: Lab, word: string): Target {
  const found = lookUp(lab, word);
  if (found !== undefined) return found;
  const dotted = namesIn(lab).find(
    (id) => id.replace('.', '').toLowerCase() === word.toLowerCase(),
  );
  const meant = dotted ?? nearest(word, namesIn(lab));
  const parts = lab.manifest.parts.map(({ id }) => id).join(', ');
  const tests = lab.manifest.tests.map(({ id }) => id).join(', ');
  throw new UsageError(
    `${lab.name} has no part or test "${word}".${meant === undefined ? '' : ` Did you mean ${meant}?`}`,
    `Its parts are ${parts}; its tests are ${tests}.`,
  );
}

function lookUp(lab: Lab, word: string): Target | undefined {
  const same = ({ id }: { id: string }): boolean => id.toLowerCase() === word.toLowerCase();
  const part = lab.manifest.parts.find(same);
  if (part !== undefined) return { lab, part };
  const test = lab.manifest.tests.find(same);
  if (test === undefined) return undefined;
  return { lab, test, part: lab.manifest.parts.find(({ id }) => id === test.part) };
}

const namesIn = ({ manifest }: Lab): string[] => [
  ...manifest.parts.map(({ id }) => id),
  ...manifest.tests.map(({ id }) => id),
];
