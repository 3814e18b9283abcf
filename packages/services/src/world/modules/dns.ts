import { jobs } from '../jobs.ts';
import { NotSimulated } from '../promise.ts';

const LOOPBACK = { address: '127.0.0.1', family: 4 };

/** `lookup` of `node:dns`, for the one name that has an address. Fastify looks it up in order to listen. */
export function lookup(name: unknown, ...args: unknown[]): void {
  if (name !== 'localhost')
    throw new NotSimulated(
      'lookup of node:dns',
      'only localhost has an address. Connect to a node by its name',
    );
  const callback = args.at(-1) as (error: null, ...found: unknown[]) => void;
  const { all } = Object(args[0]) as { readonly all?: unknown };
  const found = all === true ? [[{ ...LOOPBACK }]] : [LOOPBACK.address, LOOPBACK.family];
  jobs.addTurn(() => callback(null, ...found));
}
