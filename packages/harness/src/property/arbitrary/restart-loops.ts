import { restartLoop } from '@netsplit/simulator';
import fc from 'fast-check';
import type { DiskAfterCrash } from './crashes.ts';
import { essentialRecords } from './essential-list.ts';
import type { FaultArbitrary, Range } from './fault-arbitrary.ts';
import { moment } from './moment.ts';
import { choice, nodesOfRoles, pick } from './pick.ts';
import { expectRanges } from './expect-ranges.ts';

/** The nodes that crash repeatedly, and the pace. Times are virtual milliseconds. */
export interface RestartLoopOptions {
  /** Only nodes of these roles; default: any. */
  readonly roles?: readonly string[];
  /** How many crashes at most; default 5. */
  readonly times?: number;
  /** How long the node is down, and then up, each time. Default: 1 to 100 ms. */
  readonly downMs?: Range;
  readonly upMs?: Range;
  /** The possible states of the disk after a crash. Default: synced writes only. */
  readonly disk?: readonly DiskAfterCrash[];
}

/**
 * A node crashes again and again, each time soon after its restart. Shrinks to a single crash, at its time in the loop.
 */
export function restartLoops(options: RestartLoopOptions = {}): FaultArbitrary {
  expectRanges('restartLoops()', options, {
    roles: true,
    times: true,
    downMs: true,
    upMs: true,
    disk: true,
  });
  const { roles, times = 5, downMs = [1, 100], upMs = [1, 100], disk = [] } = options;
  return {
    kind: 'restart loop',
    roles,
    draw: (withinMs) =>
      fc
        .record({
          records: essentialRecords(times),
          atMs: moment(withinMs),
          downMs: fc.integer({ min: downMs[0], max: downMs[1] }),
          upMs: fc.integer({ min: upMs[0], max: upMs[1] }),
          node: choice(),
          disk: disk.length === 0 ? fc.constant(undefined) : fc.constantFrom(...disk),
        })
        .map(({ records, node: chosen, ...course }) => (place) => {
          const node = pick(place, nodesOfRoles(place, roles), chosen);
          if (node === undefined) return undefined;
          return restartLoop(node, { ...course, times }).filter((_, round) =>
            records.includes(round),
          );
        }),
  };
}
