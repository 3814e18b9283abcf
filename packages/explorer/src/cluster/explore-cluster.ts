import type { Bound, SearchOptions } from '../search/options.ts';
import type { Progress, PropertyResult, Run, SearchResult } from '../search/result.ts';
import { Search } from '../search/search.ts';
import { canHappen } from './can-happen.ts';
import type { ClusterAction, ClusterState, ExploredCluster, NodesUsed } from './cluster.ts';
import { ClusterSpace } from './cluster-space.ts';

/** The result of exploring a cluster. */
export interface ClusterResult extends SearchResult<ClusterState, ClusterAction> {
  readonly properties: readonly (PropertyResult<ClusterState, ClusterAction> & {
    /** The draws of the nodes' first starts in `run`, as indexes in `draws`. Absent if all take the first one. */
    readonly startChoices?: readonly number[];
  })[];
  /** The number of handlers that were run to learn the nodes' behaviour. */
  readonly handlerRuns: number;
  /** With `secondThreadAfter`: the number of states whose successors the second thread computed. It depends on the machine's load. */
  readonly expandedAhead?: number;
  /**
   * States that differ only in the order of keys were taken for one. If the nodes depend on that order,
   * any verdict may be wrong: search again with `keepsOrder`.
   */
  readonly hasMergedOrders?: true;
  /** A property or `allows` has read messages whose deliveries were left out because they change nothing. See `countsNoOps`. */
  readonly hasShownIgnoredMessages?: true;
  /** The host of the nodes saw one of them act in two ways in the same state. Any verdict may then be wrong. */
  readonly hasHiddenState?: true;
}

/** A search of a cluster in time slices. */
export interface ClusterSearch {
  /**
   * Searches for about `forMs` milliseconds. Returns whether there is more to do.
   *
   * @throws {SpaceFailure} if a node's state is not plain data, or if it draws random numbers without
   * `draws`
   */
  advance(forMs?: number): boolean;
  /** Ends the search now. */
  stop(bound?: Bound): void;
  readonly progress: Progress;
  /** The outputs and the clock, as the nodes have used them so far. */
  readonly nodesUsed?: NodesUsed;
  /** The result so far. */
  result(): ClusterResult;
  /**
   * Whether the nodes really take a run of the result. If it has `hasMergedOrders`, code that depends on
   * the order of keys may not. The run has to begin at the start of the nodes, also in a search with `from`.
   */
  canHappen(run: Run<ClusterState, ClusterAction>): boolean;
}

/** @throws {RangeError} for invalid budgets */
export function clusterSearch(
  cluster: ExploredCluster,
  options: SearchOptions = {},
): ClusterSearch {
  const space = new ClusterSpace(cluster);
  const search = new Search(space, options);
  return {
    advance: (forMs) => search.advance(forMs),
    stop: (bound) => search.stop(bound),
    get progress() {
      return search.progress;
    },
    get nodesUsed() {
      return space.nodesUsed;
    },
    result: () => resultOf(space, search.result()),
    canHappen: (run) => !space.hasMergedOrders || canHappen(cluster, run),
  };
}

/**
 * Explores a cluster, completely or up to a bound. If a property or `allows` reads the messages under way, and a complete search has left
 * out deliveries that change nothing, it searches again with `countsNoOps`.
 *
 * @throws {SpaceFailure} if a node's state is not plain data, or if it draws random numbers without
 * `draws`
 * @throws {RangeError} for invalid budgets
 */
export function exploreCluster(
  cluster: ExploredCluster,
  options: SearchOptions = {},
): ClusterResult {
  const space = new ClusterSpace(cluster);
  const search = new Search(space, options);
  search.advance();
  const result = resultOf(space, search.result());
  const mayCount = cluster.countsNoOps === undefined && cluster.from === undefined;
  if (!result.complete || !mayCount || !space.hasShownIgnoredMessages) return result;
  const timeMs = (options.timeMs ?? Infinity) - result.ms;
  return exploreCluster({ ...cluster, countsNoOps: true }, { ...options, timeMs });
}

function resultOf(
  space: ClusterSpace,
  result: SearchResult<ClusterState, ClusterAction>,
): ClusterResult {
  const { handlerRuns, expandedAhead, hasMergedOrders, hasShownIgnoredMessages } = space;
  const properties = result.properties.map((property) => {
    const first = property.run?.steps[0]?.state;
    const startChoices = first === undefined ? [] : space.startChoices(first);
    return startChoices.some((choice) => choice > 0) ? { ...property, startChoices } : property;
  });
  return {
    ...result,
    properties,
    handlerRuns,
    ...(expandedAhead > 0 && { expandedAhead }),
    ...(hasMergedOrders && { hasMergedOrders }),
    ...(hasShownIgnoredMessages && { hasShownIgnoredMessages }),
  };
}
