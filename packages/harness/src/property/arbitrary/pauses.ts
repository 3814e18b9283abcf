import fc from 'fast-check';
import type { FaultArbitrary, Range } from './fault-arbitrary.ts';
import { duration, moment } from './moment.ts';
import { choice, nodesOfRoles, pick } from './pick.ts';
import { expectRanges } from './expect-ranges.ts';

/**
 * A node stands still for a while, as in a garbage collection. Its events wait, and then arrive at once. The node cannot tell
 * how late they are.
 *
 * @param options.roles only nodes of these roles; default: any
 * @param options.forMs how long; default: from 1 ms to as long as the case runs
 */
export function pauses(
  options: { readonly roles?: readonly string[]; readonly forMs?: Range } = {},
): FaultArbitrary {
  expectRanges('pauses()', options, { roles: true, forMs: true });
  return {
    kind: 'pause',
    isRepeatable: true,
    roles: options.roles,
    draw: (withinMs) =>
      fc
        .record({
          atMs: moment(withinMs),
          forMs: duration(options.forMs, withinMs),
          node: choice(),
        })
        .map(({ atMs, forMs, node: chosen }) => (place) => {
          const node = pick(place, nodesOfRoles(place, options.roles), chosen);
          return node === undefined ? undefined : { kind: 'pause', atMs, node, forMs };
        }),
  };
}
