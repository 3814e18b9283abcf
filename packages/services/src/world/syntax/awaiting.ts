import { SimulatedPromise } from '../promise.ts';

/** Steps that wait: each `yield` is an `await`. An async function here would use the promises of Node.js. */
export type Awaiting<Result> = Generator<unknown, Result, unknown>;

/** Runs the steps, and calls back in the turn in which they end. */
export function runAwaiting<Result>(
  steps: Awaiting<Result>,
  onResult: (result: Result) => void,
  onError: (error: unknown) => void,
): void {
  const resume = (method: 'next' | 'throw', input?: unknown): void => {
    let step: IteratorResult<unknown, Result>;
    try {
      step = steps[method](input);
    } catch (error) {
      return onError(error);
    }
    if (step.done === true) return onResult(step.value);
    SimulatedPromise.resolve(step.value).then(
      (value) => resume('next', value),
      (error) => resume('throw', error),
    );
  };
  resume('next');
}
