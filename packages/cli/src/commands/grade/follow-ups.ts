import { join } from 'node:path';
import type { FollowUp, Gradebook } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { count } from '../../terminal/count.ts';
import { shownName } from './shown-name.ts';

/** At most this many students are printed; follow-up.csv has all. */
const MOST_TOLD = 8;

/** Prints the students that need a message before the grades are uploaded. */
export function sayFollowUps(
  followUps: readonly FollowUp[],
  book: Gradebook,
  folder: string,
  { terminal, desk }: Context,
): void {
  if (followUps.length === 0) return;
  const { yellow } = terminal.colours;
  terminal.say(
    `To write to: ${count(followUps.length, 'student')}, in ${desk.shown(join(folder, 'follow-up.csv'))}`,
  );
  for (const { student, why } of followUps.slice(0, MOST_TOLD)) {
    terminal.say(yellow(`  ${shownName(student, book)}: ${why}`));
  }
  const getsZero = book.students.some(({ attempts, isOpen }) => attempts.length === 0 && !isOpen);
  if (getsZero && book.rubric.nothingHandedIn !== 'blank') {
    terminal.say(
      'To upload no score instead of 0 for nothing handed in: "nothingHandedIn": "blank" in rubric.json',
    );
  }
}
