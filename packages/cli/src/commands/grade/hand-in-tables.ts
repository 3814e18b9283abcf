import { join, resolve } from 'node:path';
import type { ClassStore, Gradebook, KeptRound, Received, Whose } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { reportCommand } from './class-command.ts';
import type { PlaceOptions } from './chosen-class.ts';
import type { RulesOptions } from './gradebook.ts';
import { WHOSE } from './named-students.ts';

/** The table of all files that came in, each with its result. */
const RECEIVED = 'received.csv';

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
