import { resolve } from 'node:path';
import type { ClassPlace, ClassStore, KeptRound } from '@netsplit/grader';
import type { Command } from 'commander';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Context } from '../../command.ts';
import { InputError, UsageError } from '../../errors.ts';
import { expectNoServer } from './results-folder.ts';
import { withRoundRules } from './round-rules.ts';

/** Options that say which class and round a command is about. */
export interface PlaceOptions {
  readonly out?: string;
  readonly database?: string;
  readonly round?: string;
  /** The lab's folder, if it has moved since the round began. */
  readonly lab?: string;
}

/** Returns the options of a subcommand together with those of its parent command. */
export function optionsOf<Options>(command: Command): Options {
  return command.optsWithGlobals<Options & Record<string, unknown>>();
}

/** Opens a round of an existing class for `work`, and closes the class afterwards. `work` gets options that lead to the round's own rules. */
export async function withRound<Given extends PlaceOptions, Result>(
  options: Given,
  context: Context,
  work: (store: ClassStore, round: KeptRound, options: Given) => Promise<Result>,
): Promise<Result> {
  return withClass(options, context, async (store) => {
    const rounds = await store.rounds();
    const round = roundNamed(options.round, rounds);
    warnOfSuccessor(round, rounds, context);
    return work(store, round, await withRoundRules(options, store, round, context));
  });
}

/** The round of this name, or the only one. @throws {InputError | UsageError} */
export function roundNamed(name: string | undefined, rounds: readonly KeptRound[]): KeptRound {
  const names = rounds.map(({ round }) => round.name);
  if (name === undefined && rounds.length > 1) {
    throw new UsageError(
      `Which round? There are ${names.join(', ')}.`,
      `For one: --round ${shellWord(names.at(-1) ?? '')}`,
    );
  }
  const round = rounds.find((one) => name === undefined || one.round.name === name);
  if (round !== undefined) return round;
  throw new InputError(
    name === undefined ? 'No round was begun here.' : `There is no round ${name}.`,
    names.length === 0 ? undefined : `The rounds are: ${names.join(', ')}`,
  );
}

/** Opens a class, and says so if its database had to be converted. */
export async function openClassAt(
  place: ClassPlace,
  mustExist: boolean,
  { terminal }: Context,
): Promise<ClassStore> {
  const { openClass } = await import('@netsplit/grader');
  const onUpgrade = (): void =>
    terminal.aside(
      'The database of this class was converted. Earlier versions of Netsplit cannot open it any more.',
    );
  return openClass(place, { mustExist, onUpgrade });
}

/** Opens an existing class for `work`, and closes it afterwards. */
export async function withClass<Result>(
  options: PlaceOptions,
  context: Context,
  work: (store: ClassStore) => Promise<Result>,
): Promise<Result> {
  const store = await openClassAt(placeOf(options, context.desk.cwd), true, context);
  try {
    return await work(store);
  } finally {
    await store.close();
  }
}

export function placeOf({ out, database, round }: PlaceOptions, cwd: string) {
  if (database !== undefined) {
    if (!/^postgres(ql)?:\/\//.test(database)) {
      throw new UsageError('A database is named by its address: postgres://user@host/name.');
    }
    return { url: database };
  }
  if (out === undefined) {
    throw new UsageError('Say where the class is kept.', 'In a folder: --out results/');
  }
  expectNoServer(resolve(cwd, out), round);
  return { out: resolve(cwd, out) };
}

/** Aborts at Ctrl-C and when the system asks; a second Ctrl-C ends the process as usual. */
export function untilStopped(): { readonly signal: AbortSignal; readonly release: () => void } {
  const controller = new AbortController();
  const stop = (): void => controller.abort();
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const name of signals) process.once(name, stop);
  return {
    signal: controller.signal,
    release: () => {
      for (const name of signals) process.off(name, stop);
    },
  };
}

/** A hand-in or a decision for the old round would be missing in the new one. */
export function warnOfSuccessor(
  { id, round: { name } }: KeptRound,
  rounds: readonly KeptRound[],
  { terminal }: Context,
): void {
  const next = rounds.findLast((one) => one.id > id && one.settings.from === name)?.round.name;
  if (next === undefined) return;
  terminal.aside(
    terminal.asideColours.yellow(
      `Round ${next} began from round ${name}, and gets none of its later hand-ins and decisions. For that round, write --round ${shellWord(next)}`,
    ),
  );
}
