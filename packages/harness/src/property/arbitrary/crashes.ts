import type { FaultOf } from '@netsplit/simulator';
import fc from 'fast-check';
import type { FaultArbitrary, Range } from './fault-arbitrary.ts';
import { duration, moment } from './moment.ts';
import { choice, nodesOfRoles, pick } from './pick.ts';
import { expectRanges } from './expect-ranges.ts';

/** The state of a node's disk after a crash. `torn` and `reordered` stand for a power failure during a write. */
export type DiskAfterCrash = NonNullable<FaultOf<'crash'>['disk']>;

/** The nodes that crash, for how long, and the state of their disks afterwards. Times are virtual milliseconds. */
export interface CrashOptions {
  /** Only nodes of these roles crash; default: any. */
  readonly roles?: readonly string[];
  /** How long a node stays down; default: from 1 ms to as long as the case runs. */
  readonly forMs?: Range;
  /** `false`: crash-stop. The node stays down, also at the healing, unless a later crash of it recovers. Default true. */
  readonly recover?: boolean;
  /**
   * Some crashes happen inside a handler, after its k-th effect, with k up to this. Default: none. A crash that has not
   * happened before the healing is cancelled.
   */
  readonly afterEffects?: number;
  /** The possible states of the disk after a crash. Default: synced writes only. A handler that syncs its writes needs `afterEffects`, or none is torn or reordered. */
  readonly disk?: readonly DiskAfterCrash[];
}

/** Nodes crash, lose their fields and timers, and restart after a while from their disk. */
export function crashes(options: CrashOptions = {}): FaultArbitrary {
  expectRanges('crashes()', options, {
    roles: true,
    forMs: true,
    recover: true,
    afterEffects: true,
    disk: true,
  });
  const { roles, forMs, recover = true, afterEffects, disk = [] } = options;
  return {
    kind: 'crash',
    crashStop: !recover,
    isRepeatable: recover && !disk.includes('wiped'),
    roles,
    draw: (withinMs) =>
      fc
        .record({
          atMs: moment(withinMs),
          forMs: recover ? duration(forMs, withinMs) : fc.constant(undefined),
          node: choice(),
          afterEffects:
            afterEffects === undefined
              ? fc.constant(undefined)
              : fc.option(fc.nat(afterEffects), { nil: undefined }),
          disk: disk.length === 0 ? fc.constant(undefined) : fc.constantFrom(...disk),
          draw: choice(),
        })
        .map(({ node: chosen, draw, ...crash }) => (place) => {
          const node = pick(place, nodesOfRoles(place, roles), chosen);
          if (node === undefined) return undefined;
          const isDrawn = crash.disk === 'torn' || crash.disk === 'reordered';
          return { kind: 'crash', node, ...withoutUndefined(crash), ...(isDrawn && { draw }) };
        }),
  };
}

/** Removes undefined fields, because faults are printed and saved. */
function withoutUndefined<T extends object>(record: T): T {
  return Object.fromEntries(Object.entries(record).filter(([, value]) => value !== undefined)) as T;
}
