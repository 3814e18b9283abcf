// Finds the loop in which a handler was stopped. Stopped code leaves no stack, so the loops count their turns themselves.

import { withLoopCode } from '../reach/loops.ts';
import { parseScript } from '../reach/script.ts';
import type { Bundle } from './bundle.ts';
import type { Evaluated, LoadedCode, Realm } from './context.ts';

/** The times of loops, counted in turns of all loops. */
interface LoopTimes {
  /** Offset of a running loop in the bundle → when it began. */
  readonly began: ReadonlyMap<number, number>;
  /** Offset of a loop → when its last turn began. */
  readonly turned: ReadonlyMap<number, number>;
}

/** A running loop with fewer turns is not the endless one: the time went into a call inside it. */
const FEWEST_TURNS = 1000;

/** A bundle whose loops count their turns. */
export interface CountedCode {
  readonly code: LoadedCode;
  /** After the guard has stopped the code: the offset in the bundle of the loop that never ended. */
  endlessLoop(): number | undefined;
}

/** Loads a bundle with counting loops. It evaluates the bundle without a guard, so the bundle must have been loaded before. */
export function withCountedLoops(bundle: Bundle, realm: Realm): CountedCode {
  const shared = '{ turns: 0, began: new Map(), turned: new Map() }';
  const text = withLoopCode(parseScript(bundle.code), shared, ({ start }) => ({
    body: [`{ $loops.turned.set(${start}, ++$loops.turns); `, '}'],
    // No `finally` runs when the guard stops the code, so the running loops stay in `began`.
    whole: [
      `{ $loops.began.set(${start}, $loops.turns); try { `,
      `} finally { $loops.began.delete(${start}); } }`,
    ],
  }));
  const code = realm.load(text, bundle.filename);
  const { loops } = code.evaluate() as Evaluated & { loops: LoopTimes };
  return { code, endlessLoop: () => longestOf(loops) };
}

/** A loop around the endless one has stopped turning, and a loop inside it has begun again and again. */
function longestOf({ began, turned }: LoopTimes): number | undefined {
  const spans = [...began].map(([at, first]) => ({ at, turns: (turned.get(at) ?? first) - first }));
  const [longest] = spans.toSorted((one, other) => other.turns - one.turns);
  return longest !== undefined && longest.turns >= FEWEST_TURNS ? longest.at : undefined;
}
