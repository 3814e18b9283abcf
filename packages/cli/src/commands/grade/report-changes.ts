import type { ReportChanges } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { count } from '../../terminal/count.ts';

const MOST_TOLD = 8;

/** Warns of scores that have fallen since the last reports. */
export function sayReportChanges(
  { fallen, otherRound }: ReportChanges,
  { terminal }: Context,
): void {
  if (fallen.length === 0) return;
  const warn = (text: string): void => terminal.aside(terminal.asideColours.yellow(text));
  const reports =
    otherRound === undefined ? 'the last reports' : `the reports of round ${otherRound}`;
  warn(
    `${count(fallen.length, 'score')} ${fallen.length === 1 ? 'is' : 'are'} lower than in ${reports}:`,
  );
  for (const { student, why } of fallen.slice(0, MOST_TOLD)) warn(`  ${student.name}: ${why}`);
  if (fallen.length > MOST_TOLD) warn(`  … and ${fallen.length - MOST_TOLD} more.`);
}
