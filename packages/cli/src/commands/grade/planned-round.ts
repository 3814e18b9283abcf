// The round that a grading would begin or continue, for a dry run. It reads the kept class, and changes nothing.

import { resolve } from 'node:path';
import type {
  ClassStore,
  Decision,
  HandIn,
  KeptRound,
  Round,
  RoundOptions,
  Student,
  Whose,
} from '@netsplit/grader';
import type { Language } from '@netsplit/languages/language';
import type { Context } from '../../command.ts';
import { InputError, type Trouble, troubleOf } from '../../errors.ts';
import { count } from '../../terminal/count.ts';
import { placeOf } from './chosen-class.ts';
import { carriedOptions } from './earlier-round.ts';
import { readRules, type RulesOptions } from './gradebook.ts';
import { expectFittingPlace, expectRoundToResume, type GradingOptions } from './grading-checks.ts';
import { withLastFiles } from './last-report.ts';
import { namedStudents, withNamedStudents } from './named-students.ts';
import { withNotedRules, withRoundRules } from './round-rules.ts';

export type PlanOptions = GradingOptions & RulesOptions;

interface PlannedRound {
  readonly tests: Round['tests'];
  readonly languages: readonly Language[];
  readonly roster: readonly Student[] | undefined;
  /** The lines of `whose.csv`. */
  readonly answers: readonly Whose[];
  /** Absent if the round would begin empty. */
  readonly kept: KeptClass | undefined;
  /** All rounds of the class. */
  readonly rounds: readonly KeptRound[];
  /** The round itself, if it has begun. */
  readonly own: KeptRound | undefined;
  /** Says how the round relates to those of the class. */
  readonly note: string | undefined;
  /** The error with which the grading would end. */
  readonly refusal: Trouble | undefined;
}

/** The records that a round has before it reads a download. */
interface KeptClass {
  readonly round: Round;
  readonly handIns: readonly HandIn[];
  readonly decisions: readonly Decision[];
  /** The lines of earlier rosters. */
  readonly seen: readonly Student[];
}

export async function plannedRound(
  paths: readonly string[],
  wanted: RoundOptions,
  options: PlanOptions,
  context: Context,
): Promise<PlannedRound> {
  const { expectSameOptions, termsOf, unfinishedGradings } = await import('@netsplit/grader');
  const store = await classToRead(options, context);
  const opened = store === 'unknown' ? undefined : store;
  try {
    const rounds = (await opened?.rounds()) ?? [];
    const from = await sourceRound(opened, wanted, options, context);
    const own = rounds.find(({ round }) => round.name === wanted.name);
    const source = from ?? own;
    const rules =
      opened && source
        ? await rulesOfRound(opened, source, options, context)
        : await withNotedRules(options, wanted.name, context);
    const { roster } = await readRules(rules, context);
    const answers = await namedStudents(opened, roster, options, context);
    const terms = await termsOf(wanted, source);
    const kept = opened && source && (await keptIn(opened, source, answers));
    const refusal = refusalOf(() => {
      expectFittingPlace(options);
      if (store === undefined && options.resume === true) throw noClass(options);
      if (opened !== undefined) expectRoundToResume(wanted.name, rounds, paths, options);
      if (own !== undefined) expectSameOptions(own, wanted, terms);
    });
    const languages = wanted.languages ?? source?.settings.languages ?? [];
    const unfinished = opened && own ? (await unfinishedGradings(opened, own)).all : 0;
    const note = noteOn(wanted.name, kept, rounds, unfinished);
    return { tests: terms.tests, languages, roster, answers, kept, rounds, own, note, refusal };
  } finally {
    await opened?.close();
  }
}

/** Undefined if no class is kept. A list of the download is useful also if the class cannot be read, except with `--from`. */
async function classToRead(
  options: PlanOptions,
  { desk, terminal }: Context,
): Promise<ClassStore | 'unknown' | undefined> {
  const { ClassInUse, DatabaseUnavailable, lookAtClass, OlderClass } =
    await import('@netsplit/grader');
  if ((options.out ?? options.database) === undefined) return undefined;
  try {
    return await lookAtClass(placeOf(options, desk.cwd));
  } catch (error) {
    const kinds = [ClassInUse, DatabaseUnavailable, OlderClass, InputError];
    if (options.from !== undefined || !kinds.some((kind) => error instanceof kind)) throw error;
    const note = `This list leaves out the kept class. ${(error as Error).message}`;
    terminal.aside(terminal.asideColours.yellow(note));
    return 'unknown';
  }
}

/** The round of `--from`, unless the new one has begun already. */
async function sourceRound(
  store: ClassStore | undefined,
  wanted: RoundOptions,
  options: PlanOptions,
  { desk }: Context,
): Promise<KeptRound | undefined> {
  if (options.from === undefined) return undefined;
  if (store === undefined) throw noClass(options);
  const out = resolve(desk.cwd, options.out ?? 'results');
  return (await carriedOptions(store, options.from, wanted, out)).from;
}

/** A grading that continues a round reads the files of its last reports. */
async function rulesOfRound(
  store: ClassStore,
  source: KeptRound,
  options: PlanOptions,
  context: Context,
): Promise<PlanOptions> {
  const rules = await withRoundRules(options, store, source, context);
  const isContinued = options.resume === true || options.from !== undefined;
  return isContinued ? withLastFiles(rules, source.round.name, context) : rules;
}

function noClass({ out, database }: PlanOptions): InputError {
  return new InputError(
    `No class is kept ${database === undefined ? `in ${out ?? 'a folder'}` : 'in that database'}.`,
    'Name the folder that a class was graded into (--out), or its database (--database).',
  );
}

async function keptIn(
  store: ClassStore,
  source: KeptRound,
  answers: readonly Whose[],
): Promise<KeptClass> {
  const { seenStudents } = await import('@netsplit/grader');
  return {
    round: source.round,
    handIns: withNamedStudents(await store.handIns(source), source, answers),
    decisions: await store.decisions(source),
    seen: await seenStudents(store, source),
  };
}

function refusalOf(check: () => void): Trouble | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    const trouble = troubleOf(error);
    if (trouble.kind === 'bug') throw error;
    return trouble;
  }
}

function noteOn(
  name: string,
  kept: KeptClass | undefined,
  rounds: readonly KeptRound[],
  unfinished: number,
): string | undefined {
  if (kept === undefined) {
    if (rounds.length === 0) return undefined;
    const others = rounds.map(({ round }) => round.name).join(', ');
    return `Round ${name} is new: it gets no hand-in and no decision of ${others}.`;
  }
  const handIns = count(kept.handIns.length, 'hand-in');
  const rest = unfinished === 0 ? '' : ` Not graded yet: ${count(unfinished, 'solution')}.`;
  return kept.round.name === name
    ? `Round ${name} has ${handIns} already.${rest}`
    : `Round ${name} would take ${handIns} from round ${kept.round.name}.`;
}
