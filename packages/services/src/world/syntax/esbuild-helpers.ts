import { AsyncGenerator, Await, delegateTo } from './async-generator.ts';
import { asyncIteratorOf } from './async-iterator.ts';
import { leaveBlock } from './disposal.ts';

/** The name under which a bundle asks for the helpers. */
export const HELPERS_MODULE = 'netsplit helpers';

type Body = (...args: unknown[]) => Generator<unknown, unknown, unknown>;

/** These replace the helpers of esbuild that have the same names, and that differ from Node.js. */
export const HELPERS = {
  __await: Await,
  __asyncGenerator: (self: unknown, args: unknown[] | null, body: Body) =>
    new AsyncGenerator(body.apply(self, args ?? [])),
  __yieldStar: delegateTo,
  __forAwait: asyncIteratorOf,
  __callDispose: leaveBlock,
};
