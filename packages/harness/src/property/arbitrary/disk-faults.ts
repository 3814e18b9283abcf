import type { Fault } from '@netsplit/simulator';
import fc from 'fast-check';
import { expectOneOf } from '@netsplit/simulator/parts';
import type { FaultArbitrary, Range } from './fault-arbitrary.ts';
import { duration, moment } from './moment.ts';
import { choice, nodesOfRoles, pick } from './pick.ts';
import { expectRanges } from './expect-ranges.ts';

/** All kinds of disk fault that happen while the node runs. */
export const DISK_FAULTS = ['disk-slow', 'disk-full', 'disk-misdirect', 'disk-rot'] as const;

/** A kind of disk fault that happens while the node runs. */
export type DiskFaultKind = (typeof DISK_FAULTS)[number];

/** The nodes whose disks fail, and the kinds of failure. Times are virtual milliseconds. */
export interface DiskFaultOptions {
  /** The kinds to draw from. Default: all. Shrinks towards the first one. */
  readonly kinds?: readonly DiskFaultKind[];
  /** Only disks of nodes of these roles; default: any. */
  readonly roles?: readonly string[];
  /** How long a disk stays full or slow; default: from 1 ms to as long as the case runs. */
  readonly forMs?: Range;
  /** How long a sync of a slow disk takes. Default 1 to 100 ms. */
  readonly syncMs?: Range;
}

/**
 * A disk is slow or full for a while, a write goes to the wrong place, or a bit flips. For the disk after a crash, see
 * {@link crashes}.
 *
 * A node that does not catch the error of a full disk stops, and stays down until it is restarted.
 */
export function diskFaults(options: DiskFaultOptions = {}): FaultArbitrary {
  expectRanges('diskFaults()', options, { kinds: true, roles: true, forMs: true, syncMs: true });
  const { kinds = DISK_FAULTS, roles, forMs, syncMs: [fastest, slowest] = [1, 100] } = options;
  for (const kind of kinds) expectOneOf('a kind of diskFaults()', kind, DISK_FAULTS);
  return {
    kind: 'disk fault',
    roles,
    draw: (withinMs) =>
      fc
        .record({
          kind: fc.constantFrom(...kinds),
          node: choice(),
          atMs: moment(withinMs),
          forMs: duration(forMs, withinMs),
          syncMs: fc.integer({ min: fastest, max: slowest }),
          draw: choice(),
        })
        .map(({ node: chosen, ...drawn }) => (place) => {
          const node = pick(place, nodesOfRoles(place, roles), chosen);
          return node === undefined ? undefined : faultOf(node, drawn);
        }),
  };
}

interface Drawn {
  readonly kind: DiskFaultKind;
  readonly atMs: number;
  readonly forMs: number;
  readonly syncMs: number;
  readonly draw: number;
}

/** Makes a fault with the fields of its kind only. */
function faultOf(node: string, { kind, atMs, forMs, syncMs, draw }: Drawn): Fault {
  switch (kind) {
    case 'disk-slow':
      return { kind, atMs, node, syncMs, forMs };
    case 'disk-full':
      return { kind, atMs, node, forMs };
    case 'disk-misdirect':
    case 'disk-rot':
      return { kind, atMs, node, draw };
  }
}
