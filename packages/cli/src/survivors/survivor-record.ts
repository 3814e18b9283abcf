import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { idOf, type MutationName } from '@netsplit/harness/mutation';
import { InputError } from '../errors.ts';
import type { Sweep } from './sweep.ts';

/**
 * `mutants/survivors.json`: how the tests did on machine-made mistakes, and why some of these may survive.
 */
export interface SurvivorRecord {
  readonly netsplitSurvivors: 1;
  /** File of the solution → hash of its text when the tests were run. */
  readonly solution: Readonly<Record<string, string>>;
  /** Hash of the tests. */
  readonly tests: string;
  /** How many mistakes were made and compile. */
  readonly made: number;
  /** How many more can be made, if the record is of a sample. */
  readonly notMade?: number;
  /** Test → how many mistakes it was the first to catch. A survivor that `--only` adds stays in the count until the next whole sweep. */
  readonly caughtBy: Readonly<Record<string, number>>;
  readonly survivors: readonly Survivor[];
}

/** A mistake that all tests pass. */
export interface Survivor extends MutationName {
  /** For `--only`. */
  readonly id?: string;
  readonly kind: string;
  /** The tests whose runs differ from the reference's; empty if all runs are the same. */
  readonly differs: readonly string[];
  /** A maintainer's judgement. */
  readonly verdict?: 'same program' | 'allowed';
  /** The reason for the verdict, which does not count without one. */
  readonly reason?: string;
}

const FILE = 'mutants/survivors.json';

export function readSurvivors(labDir: string): SurvivorRecord | undefined {
  const file = join(labDir, FILE);
  if (!existsSync(file)) return undefined;
  let record: SurvivorRecord;
  try {
    record = JSON.parse(readFileSync(file, 'utf8')) as SurvivorRecord;
  } catch (error) {
    throw new InputError(`${file} is no JSON: ${(error as Error).message}`);
  }
  if (record.netsplitSurvivors === 1) return record;
  throw new InputError(`${file} is of another version of Netsplit.`, 'Delete it and run again.');
}

export function writeSurvivors(labDir: string, record: SurvivorRecord): void {
  const file = join(labDir, FILE);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${JSON.stringify(record, undefined, 2)}\n`);
}

/** The results of a sweep, with the record's judgements of the same survivors. */
export function recordOf(
  { of, findings, notMade }: Sweep,
  earlier?: SurvivorRecord,
): SurvivorRecord {
  const judged = new Map((earlier?.survivors ?? []).map((one) => [idOf(one), one]));
  const caughtBy: Record<string, number> = {};
  const survivors: Survivor[] = [];
  for (const [{ file, in: where, was, now, nth, kind }, finding] of findings) {
    if (finding.kind === 'caught') {
      caughtBy[finding.by.test] = (caughtBy[finding.by.test] ?? 0) + 1;
      continue;
    }
    const name = { file, in: where, was, now, ...(nth !== undefined && { nth }) };
    const { verdict, reason } = judged.get(idOf(name)) ?? {};
    survivors.push({
      id: idOf(name),
      ...name,
      kind,
      differs: finding.differs,
      ...(verdict !== undefined && { verdict }),
      ...(reason !== undefined && { reason }),
    });
  }
  return {
    netsplitSurvivors: 1,
    ...of,
    made: findings.size,
    ...(notMade > 0 && { notMade }),
    caughtBy,
    survivors,
  };
}

/**
 * A record with the results of a sweep of some mistakes. It loses the survivors that the sweep has caught, and gains those that it
 * has found.
 */
export function mergedRecord(record: SurvivorRecord, sweep: Sweep): SurvivorRecord {
  const caughtBy = { ...record.caughtBy };
  const survivors = new Map(record.survivors.map((one) => [idOf(one), one]));
  for (const [mutation, finding] of sweep.findings) {
    if (finding.kind !== 'caught' || !survivors.delete(idOf(mutation))) continue;
    caughtBy[finding.by.test] = (caughtBy[finding.by.test] ?? 0) + 1;
  }
  const known = survivors.size;
  for (const one of recordOf(sweep, record).survivors) survivors.set(idOf(one), one);
  // A whole record has counted every mistake. That of a sample does not name those it caught, so a new survivor counts as a new mistake.
  const { notMade = 0 } = record;
  const added = Math.min(notMade, survivors.size - known);
  return {
    ...record,
    made: Math.max(record.made + added, survivors.size),
    notMade: notMade > added ? notMade - added : undefined,
    caughtBy,
    survivors: [...survivors.values()],
  };
}

/** Whether a maintainer has said why it may survive. A run that differs refutes the verdict `same program`. */
export function isJudged({ verdict, reason = '', differs }: Survivor): boolean {
  // People edit the file by hand.
  if (typeof verdict !== 'string' || typeof reason !== 'string') return false;
  const said = verdict.trim().toLowerCase();
  const isCleared = said === 'allowed' || (said === 'same program' && differs.length === 0);
  return isCleared && reason.trim() !== '';
}
