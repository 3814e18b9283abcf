import { type Budget, checkLinearizability, type History, type Model } from '@netsplit/checkers';
import { type Call, type Finding, told } from './workload.ts';

export const BUDGET: Budget = { maxMs: 60_000 };

/**
 * Checks that the operations on each key are linearizable.
 *
 * @param callOf returns the call of the operation with this id
 */
export function checkKeys<State, Input, Output>(
  operations: History<Input, Output>,
  model: Model<State, Input, Output>,
  callOf: (id: number) => Call | undefined,
  budget = BUDGET,
): Finding | undefined {
  const result = checkLinearizability(operations, model, budget);
  if (result.verdict === 'linearizable') return undefined;
  if (result.verdict === 'unknown') {
    return {
      verdict: 'unknown',
      why: 'The search for a linearizable order reached its limit. Lower --concurrency or --max-writes-per-key.',
    };
  }
  const { partition, prefix, state, culprit } = result;
  const lines = (some: History) =>
    some.flatMap(({ id }) => callOf(Number(id)) ?? []).map((call) => `  ${told(call)}`);
  const wrong = callOf(Number(culprit.id));
  const ending = prefix.slice(-4);
  // The reader needs the operation that wrote the value.
  const changeAt = prefix.findLastIndex(
    ({ input, output }) => model.isReadOnly?.(input as Input, output as Output) !== true,
  );
  const skipped = prefix.length - ending.length - changeAt - 1;
  const change = skipped < 0 || changeAt < 0 ? [] : lines(prefix.slice(changeAt, changeAt + 1));
  const gap = change.length > 0 && skipped > 0 ? [`  … and ${skipped} more without a change`] : [];
  return {
    verdict: 'invalid',
    why: `The requests on key ${partition} are not linearizable.`,
    evidence: [
      ...(prefix.length === 0
        ? []
        : ['The longest order found ends with:', ...change, ...gap, ...lines(ending)]),
      `The key holds ${state} at that point, and no order explains this reply:`,
      ...lines([culprit]),
    ],
    event: wrong?.event,
    suspects: wrong === undefined ? [] : [wrong],
  };
}
