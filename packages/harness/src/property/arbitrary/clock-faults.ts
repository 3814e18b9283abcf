import type { FaultOf } from '@netsplit/simulator';
import fc, { type Arbitrary } from 'fast-check';
import type { FaultArbitrary, Range } from './fault-arbitrary.ts';
import { duration, moment } from './moment.ts';
import { choice, nodesOfRoles, pick } from './pick.ts';
import { expectRanges } from './expect-ranges.ts';

/** Faults of clocks. If none of the three kinds is given, all of them are drawn; `freeze: false` alone leaves the other two. */
export interface ClockFaultOptions {
  /** Only nodes of these roles; default: any. */
  readonly roles?: readonly string[];
  /** The size of a jump in milliseconds: `[-500, 500]` is up to half a second back or ahead. It is permanent. */
  readonly jumpMs?: Range;
  /** Drift in microseconds per second; negative for a slow clock. */
  readonly driftPpm?: Range;
  /** The clock stops, and later continues from where it stopped. */
  readonly freeze?: boolean;
  /** How long a clock drifts or stands still; default: from 1 ms to as long as the case runs. */
  readonly forMs?: Range;
}

type ClockFault = Omit<FaultOf<'clock'>, 'kind' | 'atMs' | 'node'>;

/**
 * A node's clock drifts, jumps or stands still. Shrinks to the smallest error that still breaks the property.
 */
export function clockFaults(options: ClockFaultOptions = {}): FaultArbitrary {
  expectRanges('clockFaults()', options, {
    roles: true,
    jumpMs: true,
    driftPpm: true,
    freeze: true,
    forMs: true,
  });
  const hasNoKind =
    options.jumpMs === undefined && options.driftPpm === undefined && options.freeze !== true;
  const { jumpMs, driftPpm } = hasNoKind ? USUAL_RANGES : options;
  const { freeze = hasNoKind } = options;
  return {
    kind: 'clock fault',
    roles: options.roles,
    draw: (withinMs) => {
      const forMs = duration(options.forMs, withinMs);
      const wrong: Arbitrary<ClockFault>[] = [
        ...(driftPpm ? [fc.record({ driftPpm: within(driftPpm), forMs })] : []),
        ...(jumpMs ? [fc.record({ jumpMs: within(jumpMs) })] : []),
        ...(freeze ? [fc.record({ frozen: fc.constant(true as const), forMs })] : []),
      ];
      return fc
        .record({ atMs: moment(withinMs), wrong: fc.oneof(...wrong), node: choice() })
        .map(({ atMs, wrong, node: chosen }) => (place) => {
          const node = pick(place, nodesOfRoles(place, options.roles), chosen);
          return node === undefined ? undefined : { kind: 'clock', atMs, node, ...wrong };
        });
    },
  };
}

const USUAL_RANGES = { driftPpm: [-200_000, 200_000], jumpMs: [-500, 500] } as const;

function within([min, max]: Range): Arbitrary<number> {
  return fc.integer({ min, max });
}
