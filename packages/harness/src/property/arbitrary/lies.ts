import type { FaultOf } from '@netsplit/simulator';
import fc from 'fast-check';
import type { FaultArbitrary, Range } from './fault-arbitrary.ts';
import { duration, moment } from './moment.ts';
import { choice, nodesOfRoles, pick, shareOf, shuffled } from './pick.ts';
import { expectRanges } from './expect-ranges.ts';

/** Options of {@link lies}. */
export interface LieOptions {
  /** The roles whose nodes may lie. Default: all. */
  readonly roles?: readonly string[];
  /** The most liars of a case, given the number of nodes with these roles. Default: one. */
  readonly most?: (nodes: number) => number;
  /** The kinds of lie. Default: all four. */
  readonly how?: readonly FaultOf<'lie'>['how'][];
  /** Field → the values that a liar may put there. Default: any field, changed as by a flipped bit. */
  readonly values?: FaultOf<'lie'>['values'];
  /** How long a lie lasts. Default: from 1 ms to as long as the case runs. */
  readonly forMs?: Range;
}

/**
 * Nodes lie: they stay silent, equivocate, forge or replay. All lies of a case come from the same few nodes, so the case stays
 * within the number of traitors that a protocol tolerates. Shrinks to a short lie of an earlier kind, told to one node.
 */
export function lies(options: LieOptions = {}): FaultArbitrary {
  expectRanges('lies()', options, {
    roles: true,
    most: true,
    how: true,
    values: true,
    forMs: true,
  });
  const { roles, values, how: kinds = HOW, most = () => 1 } = options;
  return {
    kind: 'lie',
    roles,
    draw: (withinMs) =>
      fc
        .record({
          // An index shrinks through all earlier kinds; `constantFrom` would try only the first.
          how: fc.noBias(fc.nat(kinds.length - 1)).map((at) => kinds[at] ?? 'silent'),
          audience: fc.constantFrom('one', 'some', 'all'),
          atMs: moment(withinMs),
          forMs: duration(options.forMs, withinMs),
          liar: choice(),
          draw: choice(),
        })
        .map(({ how, audience, atMs, forMs, liar, draw }) => (place) => {
          const nodes = nodesOfRoles(place, roles);
          // The order depends on the case alone, so each of its lies finds the same traitors.
          const traitors = shuffled({ ...place, nodes }, 0).slice(0, most(nodes.length));
          const node = pick(place, traitors, liar);
          const others = place.nodes.filter((other) => other !== node);
          const first = pick(place, others, draw);
          if (node === undefined || first === undefined) return undefined;
          const to = others.filter(
            (other) =>
              other === first || (audience === 'some' && shareOf(place, node, other, draw) < 0.5),
          );
          const hasValues = values !== undefined && (how === 'equivocate' || how === 'forge');
          return {
            kind: 'lie',
            atMs,
            node,
            how,
            ...(audience !== 'all' && { to }),
            ...(hasValues && { values }),
            draw,
            forMs,
          };
        }),
  };
}

const HOW = ['silent', 'equivocate', 'forge', 'replay'] as const;
