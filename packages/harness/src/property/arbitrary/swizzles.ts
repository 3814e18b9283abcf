import { swizzle } from '@netsplit/simulator';
import fc from 'fast-check';
import { essentialRecords } from './essential-list.ts';
import type { FaultArbitrary, Range } from './fault-arbitrary.ts';
import { moment } from './moment.ts';
import { choice, shuffled } from './pick.ts';
import { expectRanges } from './expect-ranges.ts';

/** Most nodes that are cut off. */
const MOST_CUT_OFF = 5;

/**
 * Nodes are cut off one by one and reconnected in another order, so that the cluster is split in many ways. Shrinks to a single
 * step, at its time.
 *
 * @param options.stepMs time between two steps; default: up to a tenth of the case
 * @see FoundationDB's swizzle, in Zhou et al. 2021, FoundationDB, §4
 */
export function swizzles(options: { readonly stepMs?: Range } = {}): FaultArbitrary {
  expectRanges('swizzles()', options, { stepMs: true });
  return {
    kind: 'swizzle',
    draw: (withinMs) => {
      const [min, max] = options.stepMs ?? [1, Math.max(1, Math.round(withinMs / 10))];
      return fc
        .record({
          records: essentialRecords(MOST_CUT_OFF),
          atMs: moment(withinMs),
          stepMs: fc.integer({ min, max }),
          cutOrder: choice(),
          healOrder: choice(),
        })
        .map((drawn) => (place) => {
          if (place.nodes.length < 2) return undefined;
          const cutOrder = shuffled(place, drawn.cutOrder).slice(0, MOST_CUT_OFF);
          const healOrder = shuffled(place, drawn.healOrder).filter((node) =>
            cutOrder.includes(node),
          );
          const { atMs, stepMs, records } = drawn;
          return swizzle(place.nodes, { atMs, stepMs, cutOrder, healOrder }).filter((_, position) =>
            records.includes(position),
          );
        });
    },
  };
}
