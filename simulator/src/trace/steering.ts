import type { Trace } from './trace.ts';

/** Whether a failed test used a request only as a random number, to steer its scene. */
export function onlySteers(id: string, { violations }: Trace): boolean {
  return violations.some(({ steering }) => steering?.includes(id) === true);
}
