import type { Arbitrary } from 'fast-check';
import type { Protocol } from '../../contract/contract.ts';

/** The requests of clients, and the roles that they go to. */
export interface Workload<P extends Protocol = Protocol> {
  /** The roles whose nodes get the requests. */
  readonly to: readonly string[];
  readonly request: Arbitrary<P['request']>;
}

/**
 * Requests drawn from `request`, each to a random node of the role (or roles) `to`, at a random moment.
 *
 * @example
 * requests<FirstContact>({ to: 'client', request: fc.constant({ kind: 'increment' }) })
 */
export function requests<P extends Protocol>(workload: {
  readonly to: string | readonly string[];
  readonly request: Arbitrary<P['request']>;
}): Workload<P> {
  const { to, request } = workload;
  if (to === undefined) throw new RangeError('requests() needs "to": the role that gets them');
  if (!('generate' in Object(request)))
    throw new RangeError('the "request" of requests() is a generator, such as fc.constant(…)');
  return { to: typeof to === 'string' ? [to] : to, request };
}
