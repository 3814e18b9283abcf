// Shortens a long script. The requests for the key that the failure names must stay.

import { withShortLoops } from './script-loops.ts';

/** A long script loses its middle: the first steps set the cluster up, and the last ones led to the failure. */
const FIRST_STEPS = 14;
const LAST_STEPS = 14;
/** Fewer steps than this are not worth a gap. */
const FEWEST_HIDDEN = 5;
const MOST_FAULTS = 4;

/** The key of a step that is one request: `k7` in `n1 is asked put(key k7, value a)`. */
const KEY = / asked \w+\(key ([\w-]+)[,)]/;

/** @param sentence the sentence of the failure */
export function shortScript(script: readonly string[], sentence: string): readonly string[] {
  if (hiddenOf(script) < FEWEST_HIDDEN) return script;
  const steps = withoutOtherKeys(script, new Set(sentence.match(/[\w-]+/g)));
  if (hiddenOf(steps) < FEWEST_HIDDEN) return steps;
  const looped = withShortLoops(steps);
  if (hiddenOf(looped) < FEWEST_HIDDEN) return looped;
  return [
    ...steps.slice(0, FIRST_STEPS),
    ...withGaps(steps.slice(FIRST_STEPS, -LAST_STEPS)),
    ...steps.slice(-LAST_STEPS),
  ];
}

/** Counts steps instead of listing them. A few faults stay: without its healing, a cut would seem to last. */
function withGaps(steps: readonly string[]): readonly string[] {
  const gap = (from: number, to: number): readonly string[] =>
    to - from < 2 ? steps.slice(from, to) : [`… ${to - from} more steps`];
  const faults = [...steps.entries()].filter(([, step]) => !/ (?:is|are) asked /.test(step));
  const lines: string[] = [];
  let next = 0;
  for (const [at, fault] of faults.length > MOST_FAULTS ? [] : faults) {
    lines.push(...gap(next, at), fault);
    next = at + 1;
  }
  return [...lines, ...gap(next, steps.length)];
}

function hiddenOf({ length }: readonly string[]): number {
  return length - FIRST_STEPS - LAST_STEPS;
}

function withoutOtherKeys(
  script: readonly string[],
  words: ReadonlySet<string>,
): readonly string[] {
  const keys = script.map((line) => KEY.exec(line)?.[1]);
  // `a` may be a key, and is a word of most sentences.
  if (!keys.some((key) => key !== undefined && key !== 'a' && words.has(key))) return script;
  const kept = script.filter((_, at) => keys[at] === undefined || words.has(keys[at]));
  const others = script.length - kept.length;
  return others < FEWEST_HIDDEN
    ? script
    : [...kept, `… and among these steps, ${others} with requests for other keys`];
}
