// Node.js would call back from its threads, after the run has ended. These functions compute at once, and call back in the same event.
import { jobs } from './jobs.ts';

type Compute = (...args: never[]) => unknown;

/** Makes a function with a callback of a synchronous one. An error about the arguments is thrown, and any other is called back. */
export function withCallback(compute: Compute) {
  return (...args: unknown[]): void => {
    const callback = args.pop() as (error: unknown, result?: unknown) => void;
    try {
      const result = compute(...(args as never[]));
      jobs.add(() => callback(null, result));
    } catch (error) {
      if (/^(Type|Range)Error$/.test((error as Error).name)) throw error;
      jobs.add(() => callback(error));
    }
  };
}

export function withOptionalCallback(compute: Compute) {
  return (...args: unknown[]): unknown =>
    typeof args.at(-1) === 'function'
      ? withCallback(compute)(...args)
      : compute(...(args as never[]));
}
