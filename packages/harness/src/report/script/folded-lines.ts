/** A step of a script: `s1 is asked put(key x)`. */
export interface TimedStep {
  /** The first event of its moment. */
  readonly n: number;
  readonly atMs: number;
  readonly words: string;
}

/** So many requests in a row become one line. */
const FEWEST_FOLDED = 5;

const RULE = 'a rule begins: ';

/** A line for each step, and one for a series of equal steps, of rules for one kind of message, or of requests of one kind to the same nodes. Such a series would hide the other steps. */
export function foldedLines(steps: readonly TimedStep[]): readonly string[] {
  const series: TimedStep[][] = [];
  let before: string | undefined;
  for (const step of steps) {
    const kind = kindOf(step);
    if (kind === before) series.at(-1)?.push(step);
    else series.push([step]);
    before = kind;
  }
  return series.flatMap(linesOf);
}

function kindOf({ words }: TimedStep): string {
  if (words.startsWith(RULE)) return words.replaceAll(/\d+(st|nd|rd|th)?/g, '');
  return /^.+? asked [^\s({]+\(/.exec(words)?.[0] ?? words;
}

function linesOf(series: readonly TimedStep[]): readonly string[] {
  const [first, last] = [series[0], series.at(-1)];
  // A step that happens several times at once has its own count.
  const hasCount = series.some(({ words }) => words.endsWith(' times'));
  if (first === undefined || last === undefined || series.length < FEWEST_FOLDED || hasCount) {
    return series.map(({ atMs, words }) => `at ${atMs} ms ${words}`);
  }
  const time =
    first.atMs === last.atMs ? `at ${first.atMs} ms` : `from ${first.atMs} to ${last.atMs} ms`;
  if (series.every(({ words }) => words === first.words)) {
    return [`${time} ${first.words}, ${series.length} times`];
  }
  if (first.words.startsWith(RULE)) {
    const [from, to] = [first, last].map(({ words }) => words.slice(RULE.length));
    return [`${time} ${series.length} similar rules begin. The first: ${from}. The last: ${to}`];
  }
  const end = first.words.indexOf(' asked ') + ' asked '.length;
  const [from, to] = [first.words.slice(end), last.words.slice(end)];
  return [`${time} ${first.words.slice(0, end)}${series.length} times, from ${from} to ${to}`];
}
