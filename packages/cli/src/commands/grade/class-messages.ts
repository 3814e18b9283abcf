// The messages before and after the grading of a class.
import { join } from 'node:path';
import type { ClassStore, GradedClass, KeptRound, StudentVerdict, Trial } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { count } from '../../terminal/count.ts';
import { formatDuration } from '../../terminal/duration.ts';
import type { PlaceOptions } from './chosen-class.ts';
import { classCommand } from './class-command.ts';
import { type Replaced, replacedAsData } from './replaced-verdicts.ts';
import { lastRoundIn } from './results-folder.ts';

/** Warns if a folder gets another round than it had, or new hand-ins join a round that was graded into another folder. */
export function warnOfOtherRound(
  { round: { name, startedAt } }: KeptRound,
  rounds: readonly KeptRound[],
  joined: number,
  out: string,
  { terminal }: Context,
): void {
  const before = lastRoundIn(out);
  const warn = (text: string): void => terminal.aside(terminal.asideColours.yellow(text));
  if (before === undefined && joined > 0) {
    warn(
      `These hand-ins join the round ${name} of ${startedAt.slice(0, 10)}, which has ${joined} already. Another class needs its own --round.`,
    );
  }
  if (before === undefined || before === name) return;
  const isKept = rounds.some(({ round }) => round.name === before);
  warn(
    `This round replaces the verdicts and any reports of round ${before} in this folder. ${isKept ? 'The class keeps both: grade report --round writes the reports of either.' : 'This database does not have that round.'}`,
  );
}

/** Prints the commitment to the seeds before the grading begins. */
export function announce(
  { round, commitment }: KeptRound,
  isTold: boolean,
  { terminal }: Context,
): void {
  const { dim, yellow } = terminal.colours;
  terminal.say(
    `Round ${round.name}: ${count(round.tests.length, 'test')} of ${round.lab}, ${count(round.seeds.length, 'seed')}`,
  );
  terminal.say(
    isTold
      ? yellow(
          'grade seeds has printed the seeds of this round. If students know them, new code may be made to fit them.',
        )
      : dim(`The seeds are bound to ${commitment}: publish that now, the seeds afterwards.`),
  );
}

export async function areSeedsTold(
  store: ClassStore,
  { round, settings }: KeptRound,
): Promise<boolean> {
  const from = settings.from === undefined ? undefined : await store.round(settings.from);
  const hasItsSeeds =
    from?.round.seeds.join() === round.seeds.join() && from.round.startedAt < round.startedAt;
  if (hasItsSeeds && (await areSeedsTold(store, from))) return true;
  const { checkAudit } = await import('@netsplit/grader');
  const { entries } = await checkAudit(store.database);
  // A deleted round may have had the same name.
  const last = entries.findLast(
    ({ entry }) => entry.round === round.name && ['round-began', 'seeds-told'].includes(entry.what),
  );
  return last?.entry.what === 'seeds-told';
}

/** For each test that the lab's own solution fails: with how many seeds of the round. */
export function failedBySolution(
  { round: { seeds } }: KeptRound,
  trials: readonly Trial[],
): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { seed, failed } of trials) {
    if (!seeds.includes(seed)) continue;
    for (const id of failed) counts[id] = (counts[id] ?? 0) + 1;
  }
  return counts;
}

/**
 * Warns of tests that the lab's own solution fails. Does not name the seeds, which are secret during the
 * round.
 */
export function warnOf(
  failed: Readonly<Record<string, number>>,
  { round: { seeds, runs } }: KeptRound,
  options: PlaceOptions,
  context: Context,
): void {
  const { terminal } = context;
  const [first] = Object.keys(failed);
  if (first === undefined || terminal.json) return;
  const counts = Object.entries(failed).map(([id, count]) => `${id} with ${count}`);
  const { yellow } = terminal.asideColours;
  terminal.aside(
    yellow(
      `The lab’s own solution fails with seeds of this round: ${counts.join(', ')} of ${seeds.length}. Nobody could do better.`,
    ),
  );
  terminal.aside(
    `Is a hidden test wrong, or are ${runs} cases a property too few (--runs)? Begin another round with --round and --from, or credit everybody: ${classCommand(`void ${first} --why "wrong test"`, options, context)}`,
  );
}

interface Ended {
  readonly round: KeptRound;
  /** The tests that the lab's own solution fails, with the number of seeds. */
  readonly failed: Readonly<Record<string, number>>;
  readonly graded: GradedClass;
  readonly verdicts: readonly StudentVerdict[];
  /** The verdicts that a stopped regrade had still to replace. */
  readonly replaced: readonly Replaced[];
  readonly out: string;
  readonly ms: number;
  readonly head: string;
  readonly entries: number;
}

export function report(ended: Ended, place: PlaceOptions, context: Context): ExitCode {
  const { terminal, desk } = context;
  const { round, failed, graded, verdicts, out, ms, head, entries } = ended;
  const options = { ...place, out };
  const { handIns, progress, isWhole } = graded;
  const refused = handIns.filter(({ submission }) => submission === '');
  const errors = [
    ...new Set(verdicts.filter(({ status }) => status === 'error').map(({ student }) => student)),
  ];
  const students = new Set(handIns.map(({ student }) => student)).size;
  const { bold, dim, yellow } = terminal.colours;
  terminal.say();
  terminal.say(
    bold(
      isWhole
        ? `All of ${handIns.length} hand-ins are graded`
        : `Stopped: ${progress.finished} of ${progress.gradings} submissions are graded`,
    ) + dim(` (${formatDuration(ms)})`),
  );
  if (refused.length > 0) terminal.say(`Hand-ins that could not be read: ${refused.length}`);
  if (errors.length > 0) {
    terminal.say(
      yellow(`The grader itself failed on ${errors.length}: ${errors.slice(0, 5).join(', ')}.`),
    );
    terminal.say(`To grade them again: ${classCommand('regrade --errors', options, context)}`);
  }
  terminal.say(dim(`Verdicts: ${desk.shown(join(out, 'verdicts.jsonl'))}`));
  terminal.say(dim(`Audit log: ${entries} entries, the last is ${head}`));
  if (!isWhole) {
    terminal.say(
      'The same command goes on from here, and repeats nothing; reports come at the end.',
    );
  }
  terminal.answer({
    round: round.round.name,
    commitment: round.commitment,
    failedBySolution: failed,
    isWhole,
    students,
    handIns: handIns.length,
    submissions: progress.gradings,
    graded: progress.finished,
    refused: refused.map(({ student, attempt, problem }) => ({ student, attempt, problem })),
    errors,
    differences: replacedAsData(ended.replaced),
    verdicts: join(out, 'verdicts.jsonl'),
    audit: { entries, head },
    ms: Math.round(ms),
  });
  if (!isWhole) return ExitCode.interrupted;
  return errors.length > 0 ? ExitCode.machine : ExitCode.ok;
}
