import { isIP } from 'node:net';
import { promisify } from 'node:util';
import { jobs } from '../jobs.ts';
import { NotSimulated, SimulatedPromise } from '../promise.ts';

interface Address {
  readonly address: string;
  readonly family: number;
}

function found(name: unknown, options: unknown): Address | Address[] {
  const address = name === 'localhost' ? '127.0.0.1' : String(name);
  const family = isIP(address);
  if (family === 0) {
    const advice = 'only localhost has an address. Connect to a node by its name';
    throw new NotSimulated('lookup of node:dns', advice);
  }
  const { all } = Object(options) as { readonly all?: unknown };
  return all === true ? [{ address, family }] : { address, family };
}

/** `lookup` of `node:dns/promises`. */
export function promisedLookup(name: unknown, options?: unknown): SimulatedPromise<unknown> {
  return SimulatedPromise.try(() => found(name, options));
}

/** `lookup` of `node:dns`, for the one name that has an address. Fastify looks it up in order to listen. */
export function lookup(name: unknown, ...args: unknown[]): void {
  const callback = args.at(-1) as (error: null, ...result: unknown[]) => void;
  const result = found(name, args[0]);
  jobs.addTurn(() =>
    Array.isArray(result) ? callback(null, result) : callback(null, result.address, result.family),
  );
}

Object.defineProperty(lookup, promisify.custom, { value: promisedLookup });
