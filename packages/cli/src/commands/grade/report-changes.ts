import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ReportChanges } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { count } from '../../terminal/count.ts';
import type { RulesOptions } from './gradebook.ts';
import { FILES } from './last-report.ts';

const MOST_TOLD = 8;

/** A roster serves all assignments of a class. */
const OF_ONE_ASSIGNMENT = FILES.filter(([option]) => option !== 'roster');

/** Warns of scores that have fallen since the last reports, and of files that two rounds share. */
export function sayReportChanges(
  { fallen, otherRound }: ReportChanges,
  options: RulesOptions,
  { terminal, desk }: Context,
): void {
  const warn = (text: string): void => terminal.aside(terminal.asideColours.yellow(text));
  const { out } = options;
  const shared = OF_ONE_ASSIGNMENT.filter(
    ([option, file]) =>
      out !== undefined &&
      options[option] === undefined &&
      existsSync(resolve(desk.cwd, out, file)),
  );
  if (otherRound !== undefined && shared.length > 0) {
    const files = shared.map(([, file]) => file).join(' and ');
    warn(
      `The last reports were of round ${otherRound}. Check ${files} in the results: Netsplit reads the same files for all rounds in this folder. Another assignment needs its own --out.`,
    );
  }
  if (fallen.length === 0) return;
  warn(
    `${count(fallen.length, 'score')} ${fallen.length === 1 ? 'is' : 'are'} lower than in the last reports:`,
  );
  for (const { student, why } of fallen.slice(0, MOST_TOLD)) warn(`  ${student.name}: ${why}`);
  if (fallen.length > MOST_TOLD) warn(`  … and ${fallen.length - MOST_TOLD} more.`);
}
