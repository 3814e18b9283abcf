import { userInfo } from 'node:os';
import type { ClassStore, Decision, KeptRound } from '@netsplit/grader';
import type { Command } from 'commander';
import type { Context } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { InputError, UsageError } from '../../errors.ts';
import { rosterFor, type RulesOptions } from './gradebook.ts';
import { reportCommand } from './class-command.ts';
import { type PlaceOptions, withRound } from './chosen-class.ts';
import { lastFiles } from './last-report.ts';
import { expectNotLeft } from './left-students.ts';
import { studentNamed } from './student-named.ts';

/** Options of every decision. */
export interface DecideOptions extends PlaceOptions, RulesOptions {
  readonly by?: string;
  readonly why?: string;
}

export function byAuthor(command: Command): Command {
  return command.option('--by <name>', 'your name for the log (default: your user name)');
}

/** A decision about a student, or about one test of a student. */
export interface DecideOnOptions extends DecideOptions {
  readonly test?: string;
}

/** @param onTest help for `--test` */
export function aboutStudent(command: Command, onTest: string): Command {
  return byAuthor(command)
    .argument('<student>', 'any name that the roster has: id, email, login, number')
    .option('--test <id>', onTest);
}

/** A decision before it is kept: its number, time and author are added then. */
type NewDecision = Pick<Decision, 'kind'> &
  Partial<Pick<Decision, 'student' | 'line' | 'test' | 'data' | 'why'>>;

/** Stores a decision, and prints the command that updates the reports. */
export async function decide(
  options: DecideOptions,
  context: Context,
  make: (
    store: ClassStore,
    round: KeptRound,
    rules: RulesOptions,
  ) => Promise<{ decided: NewDecision; message: string }>,
): Promise<ExitCode> {
  return withRound(options, context, async (store, round, own) => {
    const { terminal } = context;
    const asBefore = { ...own, ...lastFiles(own, round.round.name, context) };
    const { decided, message } = await make(store, round, asBefore);
    const decision = await store.decide(round, {
      why: options.why ?? '',
      ...decided,
      by: options.by ?? userInfo().username,
    });
    terminal.say(`${message} (decision ${decision.id} of round ${round.round.name})`);
    terminal.say(
      terminal.colours.dim(`To make the reports again: ${reportCommand(asBefore, context)}`),
    );
    terminal.answer(decision);
    return ExitCode.ok;
  });
}

/**
 * Stores a decision about a student. `make` gets the student's id, the test's id if one is named, the
 * round, and the files of its last reports.
 */
export async function decideOn(
  student: string,
  options: DecideOnOptions,
  context: Context,
  make: (
    id: string,
    test: string | undefined,
    round: KeptRound,
    rules: RulesOptions,
  ) =>
    | { decided: NewDecision; message: string }
    | Promise<{ decided: NewDecision; message: string }>,
): Promise<ExitCode> {
  return decide(options, context, async (store, round, rules) => {
    const roster = await rosterFor(rules, context);
    await expectNotLeft(student, store, round, roster);
    const line = await studentNamed(student, round, await store.handIns(round), roster);
    const { id } = line;
    const test = options.test === undefined ? undefined : testNamed(options.test, round);
    const { decided, message } = await make(id, test, round, rules);
    const { rememberRoster } = await import('@netsplit/grader');
    if (roster !== undefined) await rememberRoster(store, round, roster);
    return {
      decided: {
        ...decided,
        student: id,
        ...(roster !== undefined && { hadRoster: true, line }),
        ...(test === undefined ? {} : { test }),
      },
      message,
    };
  });
}

/** @throws {UsageError} without a reason: it is stored with the decision */
export function expectWhy(why: string | undefined): string {
  if (why === undefined || why.trim() === '') {
    throw new UsageError('Say why: it is kept beside the score.', 'For one: --why "…"');
  }
  return why;
}

/** The id of a test of the round. */
export function testNamed(id: string, { round }: KeptRound): string {
  const ids = round.tests.map((test) => test.id);
  const found = ids.find((one) => one.toLowerCase() === id.toLowerCase());
  if (found !== undefined) return found;
  throw new InputError(
    `Round ${round.name} has no test ${id}.`,
    `It has ${ids.slice(0, 12).join(', ')}${ids.length > 12 ? ' …' : ''}`,
  );
}
