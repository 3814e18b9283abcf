import { warnOnce } from '@netsplit/simulator/parts';
import type { Model } from './model.ts';
import { ModelError } from './own-model.ts';
import { textOf } from './value.ts';

/**
 * Takes a step of a model.
 *
 * @throws {ModelError} if it refuses with `false`, or with `[false, state]` as in Porcupine. Taken for a state, that would let any history pass
 */
export function nextState(model: Model, state: unknown, input: unknown, output: unknown): unknown {
  const next = model.step(state, input, output);
  if (next === null && state !== null && isNullARefusal(model, state, input)) {
    warnOnce(
      `step of the model ${model.name} returned null, which counts as a state. To refuse an output, return undefined: otherwise any history passes`,
    );
  }
  const answer: unknown = Array.isArray(next) && next.length === 2 ? next[0] : next;
  if (typeof answer !== 'boolean') return next;
  // An object may well hold booleans: from the start, from an operation, or in the place of nothing.
  const initial = model.initial();
  if (/true|false/.test(textOf([initial, state, input]))) return next;
  if (answer === output || (next === true && initial === null)) return next;
  throw new ModelError(
    `step(${textOf(state)}, ${textOf(input)}, ${textOf(output)}) returned ${textOf(next)}: return the next state, or undefined if that output is not possible. If this is a state, put it into an object`,
  );
}

/** An operation that empties an object does so with any output. A refusal ends if the output is unknown, or is the state itself. */
function isNullARefusal(model: Model, state: unknown, input: unknown): boolean {
  return [undefined, state].some((output) => {
    try {
      return (model.step(state, input, output) ?? null) !== null;
    } catch {
      // The history does not have this output, so the model need not take it.
      return false;
    }
  });
}
