import type { Exploration, LabExploration, LabTest } from '@netsplit/harness';
import { UsageError } from '../../errors.ts';

/** A test that explores a cluster. */
export type ExhaustiveTest = LabTest & Required<Pick<LabTest, 'exploration'>>;

/** The user's changes to the cluster that a lab's test explores. */
export interface ClusterChanges {
  readonly nodes?: number;
  readonly faults?: FaultBudgets;
  readonly timers?: number;
  readonly network?: NetworkName;
  readonly keepsOrder?: boolean;
}

export const NETWORKS = ['multiset', 'set', 'fifo'] as const;
export type NetworkName = (typeof NETWORKS)[number];

const BUDGETS = ['drops', 'duplicates', 'crashes', 'splits'] as const;
export type FaultBudgets = Partial<Record<(typeof BUDGETS)[number], number>>;

/**
 * Reads `drops=2,crashes=1` or `none`. Faults that are not named keep the test's limit. @throws {RangeError}
 * with a message for users
 */
export function faultBudgets(text: string): FaultBudgets {
  if (text === 'none') return Object.fromEntries(BUDGETS.map((name) => [name, 0]));
  return Object.fromEntries(
    text.split(',').map((part) => {
      const [word = '', count = ''] = part.trim().split('=');
      const name = BUDGETS.find((one) => one === word);
      if (name === undefined || !/^\d+$/.test(count)) {
        throw new RangeError(
          `--faults takes none, or a list such as drops=1,crashes=1 of ${BUDGETS.join(', ')}.`,
        );
      }
      return [name, Number(count)];
    }),
  );
}

/**
 * Returns the test's cluster with the user's changes. @throws {UsageError} if the test has no cluster of
 * that size
 */
export function changed(
  { id, exploration }: ExhaustiveTest,
  { nodes, faults, timers, network, keepsOrder }: ClusterChanges,
): Exploration {
  const base = nodes === undefined ? exploration.cluster : sized(id, exploration, nodes);
  const { partitions = eachAlone(base) } = base.faults ?? {};
  return {
    ...base,
    ...(faults === undefined
      ? {}
      : {
          faults: {
            ...base.faults,
            ...faults,
            // A test without splits names no partitions. If the user allows splits, each cuts off a single
            // node.
            ...((faults.splits ?? 0) > 0 ? { partitions } : {}),
          },
        }),
    ...(timers === undefined ? {} : { timers }),
    ...(network === undefined ? {} : { network }),
    ...(keepsOrder === undefined ? {} : { keepsOrder }),
  };
}

function sized(id: string, { cluster, sized: make }: LabExploration, nodes: number): Exploration {
  if (Object.keys(cluster.nodes).length === nodes) return cluster;
  const made = make?.(nodes);
  if (made !== undefined) return made;
  throw new UsageError(
    make === undefined
      ? `The test ${id} explores a cluster of ${Object.keys(cluster.nodes).length} nodes, and of no other size.`
      : `The test ${id} makes no sense with ${nodes} node${nodes === 1 ? '' : 's'}.`,
  );
}

function eachAlone({ nodes }: Exploration): readonly (readonly (readonly string[])[])[] {
  const all = Object.keys(nodes);
  // Two nodes can be split in one way only.
  const alone = all.length === 2 ? all.slice(0, 1) : all;
  return alone.map((id) => [[id], all.filter((other) => other !== id)]);
}

/** Describes the explored cluster: `c1 (client), s1 (server); 1 request; …; at most 1 loss, 1 copy`. */
export function clusterText(cluster: Exploration): string {
  const {
    nodes,
    requests = [],
    faults = {},
    timers,
    idleTimers = [],
    network = 'multiset',
    messages,
    ticks,
    isLost,
    allows,
  } = cluster;
  const { drops = 0, duplicates = 0, crashes = 0, partitions = [], splits = 1 } = faults;
  const most = [
    count(drops, 'loss', 'losses'),
    count(duplicates, 'copy', 'copies'),
    count(crashes, 'crash', 'crashes'),
    count(partitions.length === 0 ? 0 : splits, 'split', 'splits'),
    count(timers ?? 0, 'timer', 'timers'),
    count(ticks ?? 0, 'tick', 'ticks'),
    ...(messages === undefined ? [] : [`${messages} messages under way`]),
  ].filter((text) => text !== '');
  const order = {
    multiset: 'messages in any order',
    set: 'messages that may come again and again',
    fifo: 'messages in the order of each link',
  };
  return [
    Object.entries(nodes)
      .map(([id, role]) => `${id} (${role})`)
      .join(', '),
    `${requests.length} request${requests.length === 1 ? '' : 's'}`,
    order[network],
    most.length === 0 ? 'no faults' : `at most ${most.join(', ')}`,
    ...timersText(timers, idleTimers),
    ...(isLost === undefined && allows === undefined ? [] : ['within the bounds of its test']),
  ].join('; ');
}

function timersText(most: number | undefined, [idle, ...others]: readonly string[]): string[] {
  if (most === 0) return ['no timer fires'];
  if (idle === undefined) return most === undefined ? ['timers as often as they are set'] : [];
  const more = others.length === 0 ? '' : ` and ${count(others.length, 'other', 'others')}`;
  const left = `the search leaves out the timer "${idle}"${more}`;
  return [most === undefined ? `${left}, and fires the rest as often as they are set` : left];
}

function count(value: number, one: string, many: string): string {
  return value === 0 ? '' : `${value} ${value === 1 ? one : many}`;
}

/**
 * Whether more faults are allowed than in the lab's test. If so, a violation need not be a mistake in the
 * code.
 */
export function goesFurther(
  cluster: Exploration,
  { cluster: own }: { readonly cluster: Exploration },
): boolean {
  const budget = ({ faults = {} }: Exploration, name: (typeof BUDGETS)[number]): number =>
    name === 'splits'
      ? (faults.partitions ?? []).length === 0
        ? 0
        : (faults.splits ?? 1)
      : (faults[name] ?? 0);
  return (
    BUDGETS.some((name) => budget(cluster, name) > budget(own, name)) ||
    (cluster.network === 'set' && own.network !== 'set') ||
    (cluster.network !== 'fifo' && own.network === 'fifo')
  );
}
