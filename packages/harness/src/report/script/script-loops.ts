// Finds the loops of a test in its script.

const LONGEST_ROUND = 8;
const FEWEST_ROUNDS = 4;
const FEWEST_STEPS = 8;

interface Loop {
  /** The number of steps in one round, and in all rounds. */
  readonly round: number;
  readonly steps: number;
}

/** Keeps the first and the last round of each loop. Its rounds differ only in numbers. */
export function withShortLoops(script: readonly string[]): readonly string[] {
  const shapes = script.map((step) => step.replaceAll(/\d+(\.\d+)?/g, '0'));
  const lines: string[] = [];
  for (let at = 0; at < script.length;) {
    const { round, steps } = loopAt(at, shapes) ?? { round: 1, steps: 1 };
    lines.push(...script.slice(at, at + round));
    at += steps;
    if (steps === 1) continue;
    const hidden = steps - 2 * round;
    const text = `… ${hidden} more steps like ${round === 1 ? 'the one' : `the ${round}`} above`;
    lines.push(text, ...script.slice(at - round, at));
  }
  return lines;
}

/** The loop with the shortest round that begins at a step. */
function loopAt(first: number, shapes: readonly string[]): Loop | undefined {
  for (let round = 1; round <= LONGEST_ROUND; round++) {
    let end = first + round;
    while (end < shapes.length && shapes[end] === shapes[end - round]) end += 1;
    const rounds = Math.floor((end - first) / round);
    const steps = rounds * round;
    if (rounds >= FEWEST_ROUNDS && steps >= FEWEST_STEPS) return { round, steps };
  }
  return undefined;
}
