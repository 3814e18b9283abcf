import { warnOnce } from '@netsplit/simulator/parts';
import type { Model } from './model.ts';
import { ModelError } from './own-model.ts';
import { isSame, textOf } from './value.ts';

/**
 * Takes a step of a model.
 *
 * @throws {ModelError} if it refuses with `false`, or with `[false, state]` as in Porcupine. Taken for a state, that would let any history pass
 */
export function nextState(model: Model, state: unknown, input: unknown, output: unknown): unknown {
  const next = model.step(state, input, output);
  if (next === null && state !== null) warnOfNull(model, state, input, output);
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

/** An operation may empty an object. But if it returned another value than the object held, null is probably meant as a refusal. */
function warnOfNull(model: Model, state: unknown, input: unknown, output: unknown): void {
  if ((output ?? null) === null || typeof output === 'boolean' || isSame(output, state)) return;
  if (textOf(input).includes('null')) return;
  warnOnce(
    `step of the model ${model.name} returned null, which counts as a state. To refuse an output, return undefined: otherwise any history passes`,
  );
}
