import type { Gradebook, ReportChanges } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { count } from '../../terminal/count.ts';
import { shownName } from './shown-name.ts';

const MOST_TOLD = 8;

/** Says that new reports replace those of another round, and warns of scores that have fallen. */
export function sayReportChanges(
  changes: ReportChanges,
  book: Gradebook,
  folder: string,
  { laterRound, forgotten }: { readonly laterRound?: string; readonly forgotten?: string },
  { terminal, desk }: Context,
): void {
  const { round } = book;
  const { otherRound, keptRound, isByKeptScores = false, hasOtherScale = false } = changes;
  // A later round says nothing about the scores that an earlier one had.
  const isComparable =
    otherRound === undefined || isByKeptScores || (laterRound === undefined && !hasOtherScale);
  if (otherRound !== undefined)
    terminal.aside(
      `The reports of round ${round.name} replace those of round ${otherRound} in ${desk.shown(folder)}${isComparable ? '' : '. So no score is compared with the last one.'}`,
    );
  const fallen = changes.fallen.filter(({ student }) => student.id !== forgotten);
  if (!isComparable || fallen.length === 0) return;
  const warn = (text: string): void => terminal.aside(terminal.asideColours.yellow(text));
  const others = isByKeptScores
    ? `the last reports of ${keptRound === undefined ? 'this round' : `round ${keptRound}`}`
    : `the reports of round ${otherRound}`;
  const reports = otherRound === undefined ? 'the last reports' : others;
  warn(
    `${count(fallen.length, 'score')} ${fallen.length === 1 ? 'is' : 'are'} lower than in ${reports}:`,
  );
  for (const { student, why } of fallen.slice(0, MOST_TOLD))
    warn(`  ${shownName(student, book)}: ${why}`);
  if (fallen.length > MOST_TOLD) warn(`  … and ${fallen.length - MOST_TOLD} more.`);
}
