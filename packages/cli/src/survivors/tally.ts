import { isJudged, type SurvivorRecord } from './survivor-record.ts';

/** How a lab's tests did on machine-made mistakes. */
export interface Tally {
  readonly lab: string;
  readonly made: number;
  readonly caught: number;
  /** Survivors that a maintainer judged, with a reason. */
  readonly sameProgram: number;
  readonly allowed: number;
  /** All other survivors. */
  readonly open: number;
  /** The percentage caught, without mistakes that leave the program the same. */
  readonly caughtOfOthers: number;
  /** The percentage caught, also without mistakes that are allowed. */
  readonly caughtOfMistakes: number;
}

export function tallyOf(lab: string, { made, survivors }: SurvivorRecord): Tally {
  const judged = survivors.filter(isJudged);
  const sameProgram = judged.filter(({ verdict }) => verdict === 'same program').length;
  const allowed = judged.length - sameProgram;
  const caught = made - survivors.length;
  const of = (all: number): number => (all === 0 ? 100 : (100 * caught) / all);
  return {
    lab,
    made,
    caught,
    sameProgram,
    allowed,
    open: survivors.length - judged.length,
    caughtOfOthers: of(made - sameProgram),
    caughtOfMistakes: of(made - sameProgram - allowed),
  };
}

const HEADINGS = [
  'lab',
  'made',
  'caught',
  'same program',
  'allowed',
  'open',
  '% caught',
  '% of wrong code',
];

/** Rounded down, so that only all of them are 100.0. Of no mistakes there is no share. */
function shareText(percent: number, mistakes: number): string {
  return mistakes === 0 ? '–' : (Math.floor(percent * 10) / 10).toFixed(1);
}

/** A line for each lab under a line of headings. Both percentages leave out the same program, and the last also allowed changes. */
export function tableOf(tallies: readonly Tally[]): readonly string[] {
  const rows = [
    HEADINGS,
    ...tallies.map(
      ({ lab, made, caught, sameProgram, allowed, open, caughtOfOthers, caughtOfMistakes }) => [
        lab,
        ...[made, caught, sameProgram, allowed, open].map(String),
        shareText(caughtOfOthers, made - sameProgram),
        shareText(caughtOfMistakes, made - sameProgram - allowed),
      ],
    ),
  ];
  const widths = HEADINGS.map((_, at) => Math.max(...rows.map((row) => (row[at] ?? '').length)));
  return rows.map((row) =>
    row
      .map((cell, at) => (at === 0 ? cell.padEnd(widths[at] ?? 0) : cell.padStart(widths[at] ?? 0)))
      .join('  '),
  );
}
