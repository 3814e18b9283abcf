import { existsSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Context } from '../../command.ts';
import { InputError } from '../../errors.ts';
import { textIfThere } from '../../workspace/text-if-there.ts';
import { writeResult } from '../../workspace/write-result.ts';
import type { RulesOptions } from './gradebook.ts';

/** Keeps the options of each round's last reports in the results. Its paths begin there. */
const FILE = 'last-report.json';

/** An option, and the file in the results that is read without it. */
const FILES = [
  ['rubric', 'rubric.json'],
  ['roster', 'roster.csv'],
  ['times', 'times.csv'],
] as const;

type Settings = { readonly [Name in (typeof FILES)[number][0] | 'assignment']?: string };
type Kept = Settings & { readonly writtenAt?: string };
type Options = Settings & Pick<RulesOptions, 'out' | 'rulesIn' | 'laterRound'>;

/**
 * Adds the files of the round's last reports to the options, for a command that writes the reports again by the way.
 *
 * @throws {InputError} if such a file is gone
 */
export function withLastFiles<Given extends Options>(
  options: Given,
  round: string,
  context: Context,
): Given {
  const omitted = omittedFiles(options, round, context);
  // A copy of the results has new times, too, so this choice must not be silent.
  for (const { usual, words } of omitted.filter(({ isReplaced }) => isReplaced))
    context.terminal.aside(
      `${usual} in the results is newer than the last reports, so it replaces ${words}`,
    );
  const files = omitted.filter(({ isReplaced }) => !isReplaced);
  if (files.length === 0) return options;
  const gone = files.find(({ path }) => !existsSync(path));
  if (gone !== undefined) {
    throw new InputError(
      `The last reports were written with ${gone.words}, and that file is gone.`,
      `Name its new place with --${gone.name}, or run grade report to do without it.`,
    );
  }
  context.terminal.aside(`As in the last reports: ${files.map(({ words }) => words).join(' ')}`);
  return { ...options, ...Object.fromEntries(files.map(({ name, path }) => [name, path])) };
}

/** The files of the round's last reports that these options lack and that still exist, as options. */
export function lastFiles(options: Options, round: string, context: Context): Settings {
  const files = omittedFiles(options, round, context).filter(
    ({ isReplaced, path }) => !isReplaced && existsSync(path),
  );
  return Object.fromEntries(files.map(({ name, path }) => [name, path]));
}

/** The name of the assignment: the given one, or that of the round's last reports. */
export function assignmentOf(options: Options, round: string, { desk }: Context) {
  if (options.assignment !== undefined || options.out === undefined) return options.assignment;
  return keptIn(resolve(desk.cwd, options.out)).get(round)?.assignment;
}

/** Keeps these options for later, and warns of files that the last reports had and these lack. */
export function rememberOptions(options: Options, round: string, context: Context): void {
  const { desk, terminal } = context;
  if (options.out === undefined) return;
  const lost = omittedFiles(options, round, context).flatMap(({ words, isReplaced }) =>
    isReplaced ? [] : words,
  );
  if (lost.length > 0) {
    const warning = `The earlier reports were written with ${lost.join(' ')}, and these without. If that is a slip, run grade report with it.`;
    terminal.aside(terminal.asideColours.yellow(warning));
  }
  const out = resolve(desk.cwd, options.out);
  const files = FILES.flatMap(([name, usual]) => {
    const path = relative(out, resolve(desk.cwd, options[name] ?? join(out, usual)));
    return path === usual ? [] : [[name, path] as const];
  });
  const assignment = assignmentOf(options, round, context);
  const kept = keptIn(out);
  if (!kept.has(round) && files.length === 0 && assignment === undefined) return;
  kept.set(round, {
    ...Object.fromEntries(files),
    assignment,
    writtenAt: new Date().toISOString(),
  });
  write(out, kept);
}

/** Gives a new round the options of an earlier round's last reports. Its scores then go to the same assignment. */
export function copyOptions(out: string, from: string, to: string): void {
  const kept = keptIn(out);
  kept.set(to, { assignment: from, ...kept.get(from) });
  write(out, kept);
}

function write(out: string, kept: ReadonlyMap<string, Kept>): void {
  writeResult(join(out, FILE), `${JSON.stringify(Object.fromEntries(kept), undefined, 2)}\n`);
}

/** The files of the last reports that the options do not name. A later file in the results replaces such a file. */
function omittedFiles(options: Options, round: string, { desk }: Context) {
  if (options.out === undefined) return [];
  const out = resolve(desk.cwd, options.out);
  const last = keptIn(out).get(round) ?? {};
  return FILES.flatMap(([name, usual]) => {
    const kept = last[name];
    // Copying or moving a file may keep its time of modification.
    const changedMs = statSync(join(out, usual), { throwIfNoEntry: false })?.ctimeMs ?? 0;
    const isReplaced =
      changedMs > Date.parse(last.writtenAt ?? '') &&
      (name === 'roster' || options.laterRound === undefined);
    if (kept === undefined || options[name] !== undefined) return [];
    // An earlier round has copies of these two.
    if (name !== 'roster' && options.rulesIn !== undefined) return [];
    const path = resolve(out, kept);
    return [{ name, usual, path, isReplaced, words: `--${name} ${shellWord(desk.shown(path))}` }];
  });
}

/** Round → its options. A damaged file counts as empty. */
function keptIn(out: string): Map<string, Kept> {
  try {
    const rounds = Object.entries(JSON.parse(textIfThere(join(out, FILE)) ?? '{}') as object);
    const isKept = (kept: unknown): boolean =>
      Object.values(kept as object).every((value) => typeof value === 'string');
    return new Map(rounds.filter(([, kept]) => isKept(kept)) as [string, Kept][]);
  } catch {
    return new Map();
  }
}
