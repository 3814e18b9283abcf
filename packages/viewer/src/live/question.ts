import type { BreakAnswer, BreakBounds, Law, LawStatus } from '@netsplit/harness';
import { countText } from '../model/count-text.ts';

/** Limits a search to faults that the tests of every law use, too. */
export function boundsFor(laws: readonly Law[]): Required<BreakBounds> {
  const admit = (harm: 'loss' | 'duplication' | 'crash'): number =>
    laws.every(({ scopes }) => scopes.some(({ harms }) => harms.has(harm))) ? 1 : 0;
  return {
    depth: 8,
    states: 20_000,
    drops: admit('loss'),
    duplicates: admit('duplication'),
    crashes: admit('crash'),
  };
}

/** Whether a law can be searched for violations: it is not broken yet, and it applies to this run. */
export function isAskable({ violation, notAsked }: LawStatus): boolean {
  return violation === undefined && notAsked === undefined;
}

/** Describes the result of a search, and the runs that it covered. */
export function answerText(
  answer: BreakAnswer,
  asked: {
    readonly n: number;
    readonly laws: readonly Law[];
    readonly bounds: Required<BreakBounds>;
    readonly isOutOfTime?: boolean;
  },
): string {
  const { n, laws, bounds } = asked;
  const states = `${countText(answer.states)} state${answer.states === 1 ? '' : 's'}`;
  const admitted = withHarm(bounds);
  if (answer.kind === 'breaks') {
    const steps = answer.choices.length;
    return `Yes, ${steps} step${steps === 1 ? '' : 's'} after #${n}: ${answer.violation.sentence}. It is the shortest way, of ${states} looked at (${admitted}).`;
  }
  const what = laws.length === 1 ? 'it does not break' : `none of ${laws.length} laws breaks`;
  const except =
    answer.excused === undefined
      ? ''
      : ` That leaves out runs which a law does not cover, such as those with late events: "${answer.excused.rule}" breaks in one.`;
  if (answer.ended === 'all') {
    return `No: ${what} in any of the ${states} that can come after #${n} (${admitted}).${except}`;
  }
  const why = {
    depth: '',
    states: ' The search stopped at its limit of states.',
    stopped:
      asked.isOutOfTime === true
        ? ' Then the search ran out of time.'
        : ' Then the search was stopped.',
  }[answer.ended];
  return `Not within ${answer.depth} step${answer.depth === 1 ? '' : 's'} after #${n}: ${what} in all ${states} (${admitted}).${except}${why} Later steps were not searched.`;
}

function withHarm({ drops, duplicates, crashes }: Required<BreakBounds>): string {
  const harms = [
    ...(drops > 0 ? ['one loss'] : []),
    ...(duplicates > 0 ? ['one copy'] : []),
    ...(crashes > 0 ? ['one crash'] : []),
  ];
  const most = harms.length === 0 ? 'nothing lost' : `at most ${harms.join(', ')}`;
  return `messages and timers in any order, ${most}`;
}
