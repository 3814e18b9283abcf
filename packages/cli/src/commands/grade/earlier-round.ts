// A new round of the same lab either takes the class of an earlier one (`--from`), or begins empty. Both can change scores unseen.

import type { ClassStore, KeptRound, RoundOptions } from '@netsplit/grader';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Context } from '../../command.ts';
import { InputError, UsageError } from '../../errors.ts';
import { count } from '../../terminal/count.ts';
import { type PlaceOptions, roundNamed } from './chosen-class.ts';
import { classCommand } from './class-command.ts';
import { copyOptions } from './last-report.ts';
import { latestRoundIn, orderedAt } from './results-folder.ts';
import { inheritCopies } from './round-rules.ts';

/**
 * The options with which a new round begins from the round of this name. None if it has begun so already.
 *
 * @throws {InputError} if the wanted round cannot take its class
 */
export async function carriedOptions(
  store: ClassStore,
  name: string,
  wanted: RoundOptions,
  out: string,
): Promise<Pick<RoundOptions, 'from' | 'orderedAt'>> {
  const own = await store.round(wanted.name);
  if (own?.settings.from === name) return {};
  const from = roundNamed(name, await store.rounds());
  if (wanted.name === name) {
    throw new UsageError(
      `--from begins a new round, and ${name} is the old one.`,
      `Name the new one: --round ${shellWord(`${name}-2`)}`,
    );
  }
  if (from.round.lab !== wanted.lab) {
    throw new InputError(
      `Round ${name} is of the lab ${from.round.lab}, and not of ${wanted.lab}.`,
    );
  }
  if (own !== undefined) {
    throw new InputError(
      `Round ${wanted.name} has begun without --from ${name}.`,
      'Give --round a new name.',
    );
  }
  const { expectWholeIntake } = await import('@netsplit/grader');
  await expectWholeIntake(store, from);
  const latest = await latestRoundIn(out, store, from);
  return latest.startedAt > orderedAt(from) ? { from, orderedAt: orderedAt(from) } : { from };
}

/** Says what a new round has taken from an earlier one, and gives it the options of that round's last reports. */
export async function sayCarriedOver(
  store: ClassStore,
  round: KeptRound,
  from: KeptRound,
  { labTests, ...place }: PlaceOptions & { readonly out: string; readonly labTests: number },
  context: Context,
): Promise<void> {
  const { terminal } = context;
  const warn = (text: string): void => terminal.aside(terminal.asideColours.yellow(text));
  const [name, earlier] = [round.round.name, from.round.name];
  copyOptions(place.out, earlier, name);
  await inheritCopies(round, from, place.out);
  const { voided, overrides, comments } = await rulingsIn(store, round);
  const taken = [
    count((await store.handIns(round)).length, 'hand-in'),
    ...decisionCounts({ voided, overrides, comments }),
  ];
  terminal.aside(`Round ${name} takes from round ${earlier}: ${taken.join(', ')}.`);
  for (const { decision, test } of voided.values()) {
    if (!round.round.tests.some(({ id }) => id === test)) continue;
    const withdraw = classCommand(`withdraw ${decision}`, { ...place, round: name }, context);
    warn(`${test} stays void. If it is mended: ${withdraw}`);
  }
  if (round.round.labHash === from.round.labHash)
    warn(
      `The lab and the hidden tests are as in round ${earlier}. If you mended a hidden test, begin a round with --hidden.`,
    );
  const unused = labTests - round.round.tests.filter(({ isHidden }) => !isHidden).length;
  if (unused > 0)
    terminal.aside(
      `It leaves out ${count(unused, 'test')} of the lab. For other tests, begin a round with --tests.`,
    );
}

/** Warns of all that a new round lacks of the folder's last round of the same lab. */
export async function warnOfLeftBehind(
  store: ClassStore,
  { round, settings }: KeptRound,
  last: string | undefined,
  { terminal }: Context,
): Promise<void> {
  const before = last === undefined ? undefined : await store.round(last);
  if (before === undefined || last === round.name || before.round.lab !== round.lab) return;
  const warn = (text: string): void => terminal.aside(terminal.asideColours.yellow(text));
  const decisions = decisionCounts(await rulingsIn(store, before));
  if (decisions.length > 0)
    warn(
      `The decisions of round ${last} do not hold in this round: ${decisions.join(', ')}. Make them again where they still apply.`,
    );
  const options = [
    before.round.isExam && !round.isExam ? ['--exam'] : [],
    before.settings.hidden !== undefined && settings.hidden === undefined ? ['--hidden'] : [],
    before.settings.languages !== undefined && settings.languages === undefined
      ? ['--languages']
      : [],
  ].flat();
  if (options.length > 0)
    warn(`Round ${last} had ${options.join(' and ')}, and this round does not.`);
  warn(
    `This round has only the hand-ins that you name, without their earlier times. To grade the class of round ${last} again, begin another round with --from ${shellWord(before.round.name)}`,
  );
}

async function rulingsIn(store: ClassStore, round: KeptRound) {
  const { rulingsOf } = await import('@netsplit/grader');
  return rulingsOf(await store.decisions(round));
}

function decisionCounts({
  voided,
  overrides,
  comments,
}: Awaited<ReturnType<typeof rulingsIn>>): string[] {
  return [
    count(voided.size, 'void test'),
    count(overrides.length, 'override'),
    count(comments.length, 'comment'),
  ].filter((words) => !words.startsWith('0 '));
}
