import { join, resolve } from 'node:path';
import type { ClassStore, Gradebook, HandIn, KeptRound, Received, Whose } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { reportCommand } from './class-command.ts';
import type { PlaceOptions } from './chosen-class.ts';
import type { Rules, RulesOptions } from './gradebook.ts';

/** The table in which a person names the student of each hand-in that could not be matched. */
const WHOSE = 'whose.csv';
/** The table of all files that came in, each with its result. */
const RECEIVED = 'received.csv';

/** The lines of `whose.csv` that concern a round. */
export async function namedStudents(
  store: ClassStore,
  kept: KeptRound,
  { roster }: Pick<Rules, 'roster'>,
  { out }: RulesOptions,
  { desk }: Context,
): Promise<readonly Whose[]> {
  if (out === undefined || roster === undefined) return [];
  const { readWhose } = await import('@netsplit/grader');
  const answered = new Set((await store.handIns(kept)).map(({ belongsTo }) => belongsTo));
  const file = join(resolve(desk.cwd, out), WHOSE);
  return readWhose(file, roster, { round: kept.round.name, answered });
}

/** Stores the students that the instructor wrote into `whose.csv`. Every later command uses them. */
export async function storeNamedStudents(
  store: ClassStore,
  round: KeptRound,
  rules: Pick<Rules, 'roster'>,
  options: RulesOptions,
  context: Context,
): Promise<readonly Whose[]> {
  const filled = await namedStudents(store, round, rules, options, context);
  for (const { name, student } of filled) {
    await store.assign(round, name, student === '' ? undefined : student);
  }
  for (const other of await store.rounds()) {
    if (other.id === round.id || other.round.lab !== round.round.lab) continue;
    await takeOver(store, round, other, await namedStudents(store, other, rules, options, context));
  }
  return filled;
}

/** A class that is graded again in a new round keeps its answers, for the same code under the same name. */
async function takeOver(
  store: ClassStore,
  round: KeptRound,
  other: KeptRound,
  lines: readonly Whose[],
): Promise<void> {
  const answers = new Map(lines.map(({ name, student }) => [name, student]));
  if (answers.size === 0) return;
  const theirs = new Set((await store.handIns(other)).map(codeAndName));
  for (const handIn of await store.handIns(round)) {
    const student = answers.get(handIn.student) ?? '';
    const isOpen = handIn.belongsTo === undefined && handIn.submission !== '';
    if (isOpen && student !== '' && theirs.has(codeAndName(handIn)))
      await store.assign(round, handIn.student, student);
  }
}

const codeAndName = ({ submission, student }: HandIn): string => `${submission} ${student}`;

/** Writes both tables: all files with their results, and the hand-ins that have no student yet. */
export async function writeHandInTables(
  store: ClassStore,
  round: KeptRound,
  book: Gradebook,
  filled: readonly Whose[],
  { out }: RulesOptions,
  { desk }: Context,
): Promise<readonly Received[]> {
  const { receivedOf, writeReceived, writeWhose } = await import('@netsplit/grader');
  const received = receivedOf(book, await store.leftOut(round));
  if (out !== undefined) {
    const folder = resolve(desk.cwd, out);
    writeReceived(join(folder, RECEIVED), received);
    writeWhose(join(folder, WHOSE), book, filled);
  }
  return received;
}

/** At most this many files are printed; the table has all. */
const MOST_TOLD = 12;

/** Prints the files that wait for a student, and the command to run after naming them. */
export function sayWaitingFiles(
  received: readonly Received[],
  options: PlaceOptions & RulesOptions,
  context: Context,
): void {
  const { terminal, desk } = context;
  const { yellow, dim } = terminal.colours;
  const waiting = received.filter(({ result }) => result === 'waits');
  for (const { file, why } of waiting.slice(0, MOST_TOLD)) {
    terminal.say(yellow(`${desk.shown(file)} waits: ${why.replace(/\.$/, '')}.`));
  }
  if (waiting.length > MOST_TOLD) terminal.say(`… and ${waiting.length - MOST_TOLD} more.`);
  const { out } = options;
  if (out === undefined) return;
  const folder = resolve(desk.cwd, out);
  if (waiting.length > 0) {
    terminal.say(
      `Write their students into ${desk.shown(join(folder, WHOSE))}, then: ${reportCommand(options, context)}`,
    );
  }
  const ignored = received.filter(({ result }) => result === 'ignored').length;
  const count = ignored === 0 ? '' : ` (${ignored} ignored)`;
  terminal.say(dim(`Every file that came in${count}: ${desk.shown(join(folder, RECEIVED))}`));
}
