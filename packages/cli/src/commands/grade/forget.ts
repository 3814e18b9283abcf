import { existsSync, rmSync } from 'node:fs';
import { userInfo } from 'node:os';
import { resolve } from 'node:path';
import type {
  ClassStore,
  ForgetPlan,
  Forgotten,
  KeptRound,
  Mention,
  Student,
} from '@netsplit/grader';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { InputError, UsageError } from '../../errors.ts';
import { rosterFor, type RulesOptions } from './gradebook.ts';
import { optionsOf, type PlaceOptions, withRound } from './chosen-class.ts';
import { count } from '../../terminal/count.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { sayWhatIsLeft, writeOwnFiles } from './after-forgetting.ts';
import { doubtsAboutIds, otherRoundsOf, planFor } from './forget-plan.ts';
import { expectNoFormerNamesake, expectNoSuccessor } from './left-students.ts';
import { namedStudents, storeNamedStudents, WHOSE } from './named-students.ts';
import { asInLastReports } from './report.ts';
import { copiesOf } from './round-rules.ts';
import { forgetScore } from './round-scores.ts';

interface ForgetOptions extends PlaceOptions, RulesOptions {
  readonly out?: string;
  readonly wholeRound?: boolean;
  readonly yes?: boolean;
  readonly keep?: readonly string[];
  readonly by?: string;
  readonly secret?: string;
}

export function defineForget(command: Command, context: Context, finish: Finish): void {
  command
    .command('forget')
    .description('Delete the data of a student or of a whole round. The audit log stays.')
    .argument('[student]', 'any name that the roster has or had: id, email, login, number')
    .option('--whole-round', 'delete the whole round')
    .option(
      '--roster <file>',
      'the class and its groups: shared work stays (default: as in the last reports)',
    )
    .option(
      '--keep <words>',
      'words of a comment that look like the name and stay, such as "in May"; can be repeated',
      (words: string, earlier?: readonly string[]) => [...(earlier ?? []), words],
    )
    .option('--by <name>', 'your name for the log (default: your user name)')
    .option(
      '--secret <file>',
      'the secret that the anonymous reports were made with, if it is not the default',
    )
    .option('--yes', 'delete; without it, only say what would be deleted')
    .addHelpText(
      'after',
      examples(
        ['npx netsplit grade forget alice --out results/ --yes', 'delete a student’s data'],
        ['npx netsplit grade forget --whole-round --out results/ --yes', 'delete a round'],
      ),
    )
    .action(async (student: string | undefined, _options: unknown, own: Command) =>
      finish(await forget(student, optionsOf(own), context)),
    );
}

async function forget(
  student: string | undefined,
  given: ForgetOptions,
  context: Context,
): Promise<ExitCode> {
  if ((student === undefined) === (given.wholeRound !== true)) {
    throw new UsageError('Name a student, or say --whole-round.');
  }
  if (student === undefined && given.keep !== undefined) {
    throw new UsageError('--keep is for one student: --whole-round deletes all comments.');
  }
  const signed = { ...given, by: given.by ?? userInfo().username };
  await withRound(signed, context, async (store, round, options) =>
    student === undefined
      ? forgetEverybody(store, round, options, context)
      : forgetOne(student, store, round, await asInLastReports(options, round, context), context),
  );
  return ExitCode.ok;
}

type SignedOptions = ForgetOptions & { readonly by: string };

async function forgetEverybody(
  store: ClassStore,
  round: KeptRound,
  { yes, by, out }: SignedOptions,
  { terminal, desk }: Context,
): Promise<void> {
  const whose = `everybody in round ${round.round.name}`;
  const [handIns, decisions] = [await store.handIns(round), await store.decisions(round)];
  const copies = out === undefined ? undefined : await copiesOf(round, resolve(desk.cwd, out));
  if (copies !== undefined && existsSync(copies))
    terminal.say(`The round’s scores, rubric and times in ${desk.shown(copies)} go with it.`);
  if (yes !== true) return sayPreview(whose, { handIns, decisions }, terminal);
  const { forgetRound } = await import('@netsplit/grader');
  await passOnMentioned(store, round, terminal);
  sayDeleted(whose, await forgetRound(store, round, by), by, terminal);
  if (copies !== undefined) rmSync(copies, { recursive: true, force: true });
  terminal.say(
    'The files that students handed in are not changed. Neither are reports, verdicts.jsonl and the tables in the results, which name students.',
  );
}

/** Another round needs the lines of the students whom it names, to hide them in anonymous reports and to forget them. */
async function passOnMentioned(
  store: ClassStore,
  deleted: KeptRound,
  terminal: Terminal,
): Promise<void> {
  const { rememberStudents, seenStudents, studentsMentioned } = await import('@netsplit/grader');
  const seen = await seenStudents(store, deleted);
  for (const other of (await store.rounds()).filter(({ id }) => id !== deleted.id)) {
    // Two students may have had one id.
    const known = new Set((await seenStudents(store, other)).map(idAndName));
    const unknown = seen.filter((line) => !known.has(idAndName(line)));
    const lines = studentsMentioned(unknown, await store.decisions(other));
    if (lines.length === 0) continue;
    await rememberStudents(store, other, lines);
    const ids = [...new Set(lines.map(({ id }) => id))];
    terminal.say(
      `Round ${other.round.name} keeps the names of ${count(ids.length, 'student')}, because its comments or reasons have them: ${ids.join(', ')}. Forget each in that round.`,
    );
  }
}

const idAndName = ({ id, name }: Student): string => JSON.stringify([id, name]);

async function forgetOne(
  student: string,
  store: ClassStore,
  round: KeptRound,
  options: SignedOptions,
  context: Context,
): Promise<void> {
  const { terminal } = context;
  const warn = (text: string): void => terminal.say(terminal.colours.yellow(text));
  const listed = await rosterFor(options, context);
  await expectNoFormerNamesake(student, store, round, listed);
  await expectNoSuccessor(student, store, round, listed);
  const lines = await namedStudents(store, listed, options, context);
  const plan = await planFor(student, store, round, listed, lines, options.keep);
  if (!plan.hasData && plan.kept.length === 0)
    throw new InputError(`Round ${round.round.name} has nothing of ${student}.`);
  // The deletion cannot be undone, so a typing error must stop it.
  const [unused] = plan.unusedKeep ?? [];
  if (unused !== undefined)
    throw new InputError(
      `--keep “${unused}” saves no word of a comment or reason.`,
      'Copy whole words from the text, with their capitals and accents. It keeps one word of a name, never a full name.',
    );
  const whose = plan.student;
  const isListed = listed?.some(({ id }) => id === whose) === true;
  if (plan.disputed !== undefined) {
    const { name, ids, kind } = plan.disputed;
    const ofOthers = `may also be the work of ${ids.join(' or ')}, who`;
    const why = {
      namesakes: `${ofOthers} has the same name`,
      holders: `${ofOthers} has had that id, too`,
      partners: `${ofOthers} was in a group with ${whose}`,
      waiting: `waits for its student, and has the name of ${whose}`,
    }[kind];
    const doubt = `The hand-in ${name} ${why}.`;
    // A roster that has both students says that they are no group any more.
    if (kind === 'partners' && isListed) warn(`${doubt} To keep it, put that group back first.`);
    else
      throw new InputError(
        doubt,
        `Say whose it is in ${WHOSE}, which grade report writes: ${isListed ? whose : 'nobody'} if it is of ${whose} alone, or else the other student. Then forget ${whose}.`,
      );
  }
  for (const { handIn, why } of plan.kept) {
    terminal.say(`Hand-in ${handIn.attempt} of ${handIn.student}: ${why}.`);
  }
  const { heir } = plan;
  if (heir !== undefined && heir.names.length > 0 && listed?.every(({ id }) => id !== heir.id))
    warn(
      `The rest of the group has left the roster, too. To delete its work, forget the name of the hand-in: ${heir.names.join(', ')}`,
    );
  if (!plan.wasListed && listed?.some(({ group }) => group !== undefined) === true)
    warn(`The roster lacks ${whose}. If a group shares this work, put that line back first.`);
  for (const doubt of await doubtsAboutIds(plan, store, round, listed)) warn(doubt);
  const others = await otherRoundsOf(whose, store, round, listed);
  const names = others.map((other) => other.round.name).join(', ');
  if (others.length > 0)
    warn(`Other rounds have data of ${whose}, too: ${names}. Name each with --round.`);
  const { mentions = [] } = plan;
  if (options.yes !== true) {
    sayMentions(mentions, 'would read', terminal);
    if (options.keep === undefined && mentions.some(({ texts }) => texts.length > 0))
      terminal.say(
        'If a deleted word is no name there, keep it with its neighbour: --keep "in May"',
      );
    if (plan.isRemembered) terminal.say('Would delete their line of the roster from the round.');
    return sayPreview(whose, plan, terminal);
  }
  const { forgetStudent, rememberStudents, wasForgottenIn } = await import('@netsplit/grader');
  // Only this round may know the student's names, and the other rounds need them for their own deletion.
  for (const other of plan.wasListed ? others : []) {
    if (!(await wasForgottenIn(store, other, whose)))
      await rememberStudents(store, other, plan.lines ?? []);
  }
  await storeNamedStudents(store, round, lines, context);
  await forgetScore(plan, round, options, context);
  const forgotten = await forgetStudent(store, round, plan, options.by);
  const gone = { forgotten: whose, forgottenNames: [whose, ...plan.names] };
  const folders = await writeOwnFiles(store, round, { ...options, ...gone }, context);
  sayDeleted(whose, forgotten, options.by, terminal, mentions);
  sayMentions(mentions, 'now reads', terminal);
  if (plan.isRemembered) terminal.say('The round no longer has their line of the roster.');
  for (const sentence of folders) terminal.say(sentence);
  await sayWhatIsLeft(plan, isListed, options, context);
}

/** Shows the instructor's texts that lose a name, and the names that stay in them. */
function sayMentions(mentions: readonly Mention[], verb: string, terminal: Terminal): void {
  for (const { decision, texts, shared } of mentions) {
    for (const text of texts)
      terminal.say(`Without the student’s name, decision ${decision.id} ${verb}: ${text}`);
    if (shared.length === 0) continue;
    const names = shared.map((name) => `“${name}”`).join(', ');
    terminal.say(
      terminal.colours.yellow(
        `Decision ${decision.id} keeps ${names}, which may mean another student. Anonymous reports hide it.`,
      ),
    );
  }
}

function sayPreview(
  whose: string,
  {
    handIns,
    decisions,
    mentions,
  }: Record<'handIns' | 'decisions', readonly unknown[]> & Pick<ForgetPlan, 'mentions'>,
  terminal: Terminal,
): void {
  terminal.say(
    `Would delete ${count(handIns.length, 'hand-in')} of ${whose}, with code and verdicts, and ${count(decisions.length, 'decision')}.`,
  );
  terminal.say('To do it, add --yes. It cannot be undone.');
  terminal.answer({ wouldDelete: handIns.length, ...rewordedIn(mentions) });
}

function sayDeleted(
  whose: string,
  forgotten: Forgotten,
  by: string,
  terminal: Terminal,
  mentions?: readonly Mention[],
): void {
  terminal.say(
    `Deleted of ${whose}: ${count(forgotten.handIns, 'hand-in')}, ${count(forgotten.submissions, 'solution')} that no other student handed in, ${count(forgotten.verdicts, 'verdict')}, ${count(forgotten.decisions, 'decision')}.`,
  );
  terminal.answer({ ...forgotten, by, ...rewordedIn(mentions) });
}

/** For `--json`: the decisions that name the student. */
function rewordedIn(mentions: readonly Mention[] = []): object {
  const all = mentions.map(({ decision, texts, shared }) => ({
    decision: decision.id,
    texts,
    shared,
  }));
  return all.length === 0 ? {} : { mentions: all };
}
