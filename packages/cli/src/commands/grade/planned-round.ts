// The round that a grading would begin or continue, for a dry run. It reads the kept class, and changes nothing.

import { resolve } from 'node:path';
import type {
  AnotherRound,
  ClassStore,
  HandIn,
  Round,
  RoundOptions,
  Student,
  Whose,
} from '@netsplit/grader';
import type { Language } from '@netsplit/languages/language';
import type { Context } from '../../command.ts';
import { InputError } from '../../errors.ts';
import { count } from '../../terminal/count.ts';
import { placeOf, type PlaceOptions } from './chosen-class.ts';
import { carriedOptions } from './earlier-round.ts';
import { readRules, type RulesOptions } from './gradebook.ts';
import { namedStudents, withNamedStudents } from './named-students.ts';
import { withNotedRules, withRoundRules } from './round-rules.ts';

export interface PlanOptions extends PlaceOptions, RulesOptions {
  /** The round whose class a new one begins with. */
  readonly from?: string;
}

interface PlannedRound {
  readonly tests: Round['tests'];
  readonly languages: readonly Language[];
  readonly roster: readonly Student[] | undefined;
  /** The hand-ins that the round has before it reads a download. */
  readonly handIns: readonly HandIn[];
  /** The lines of earlier rosters. */
  readonly seen: readonly Student[];
  /** The lines of `whose.csv`. */
  readonly answers: readonly Whose[];
  /** Says where those hand-ins come from. */
  readonly note?: string;
  /** The error with which the grading would end. */
  readonly refusal?: AnotherRound;
}

export async function plannedRound(
  wanted: RoundOptions,
  options: PlanOptions,
  context: Context,
): Promise<PlannedRound> {
  const store = await keptClass(options, context);
  try {
    if (store !== undefined) return await roundInClass(store, wanted, options, context);
  } finally {
    await store?.close();
  }
  if (options.from !== undefined)
    throw new InputError(`There is no round ${options.from}: no class is kept there.`);
  return emptyRound(wanted, options, context);
}

/** A list of the download is useful also without the class, so only `--from` needs it. */
async function keptClass(options: PlanOptions, context: Context): Promise<ClassStore | undefined> {
  const { ClassInUse, DatabaseUnavailable, lookAtClass, OlderClass } =
    await import('@netsplit/grader');
  const isNeeded = options.from !== undefined;
  if (!isNeeded && (options.out ?? options.database) === undefined) return undefined;
  try {
    return await lookAtClass(placeOf(options, context.desk.cwd));
  } catch (error) {
    const kinds = [ClassInUse, DatabaseUnavailable, OlderClass, InputError];
    if (isNeeded || !kinds.some((kind) => error instanceof kind)) throw error;
    const note = `This list leaves out the kept class. ${(error as Error).message}`;
    context.terminal.aside(context.terminal.asideColours.yellow(note));
    return undefined;
  }
}

async function emptyRound(
  wanted: RoundOptions,
  options: PlanOptions,
  context: Context,
): Promise<PlannedRound> {
  const { termsOf } = await import('@netsplit/grader');
  const { roster } = await readRules(await withNotedRules(options, wanted.name, context), context);
  const { tests } = await termsOf(wanted);
  return { tests, languages: wanted.languages ?? [], roster, handIns: [], seen: [], answers: [] };
}

async function roundInClass(
  store: ClassStore,
  wanted: RoundOptions,
  options: PlanOptions,
  context: Context,
): Promise<PlannedRound> {
  const { AnotherRound, expectSameOptions, seenStudents, termsOf } =
    await import('@netsplit/grader');
  const out = resolve(context.desk.cwd, options.out ?? 'results');
  const { from } =
    options.from === undefined ? {} : await carriedOptions(store, options.from, wanted, out);
  const kept = from ?? (await store.round(wanted.name));
  if (kept === undefined) return emptyRound(wanted, options, context);
  const { roster } = await readRules(await withRoundRules(options, store, kept, context), context);
  const answers = await namedStudents(store, roster, options, context);
  const terms = await termsOf(wanted, kept);
  const handIns = withNamedStudents(await store.handIns(kept), kept, answers);
  const counted = count(handIns.length, 'hand-in');
  const planned = {
    tests: terms.tests,
    languages: wanted.languages ?? kept.settings.languages ?? [],
    roster,
    handIns,
    seen: await seenStudents(store, kept),
    answers,
    note:
      from === undefined
        ? `Round ${wanted.name} has ${counted} already.`
        : `Round ${wanted.name} would take ${counted} from round ${from.round.name}.`,
  };
  try {
    if (from === undefined) expectSameOptions(kept, wanted, terms);
    return planned;
  } catch (error) {
    if (!(error instanceof AnotherRound)) throw error;
    return { ...planned, refusal: error };
  }
}
