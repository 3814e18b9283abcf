import type { Bound, SearchOptions } from '../search/options.ts';
import type { Progress, PropertyResult, Run, SearchResult } from '../search/result.ts';
import { Search } from '../search/search.ts';
import { canHappen } from './can-happen.ts';
import type { ClusterAction, ClusterState, ExploredCluster } from './cluster.ts';
import { ClusterSpace } from './cluster-space.ts';

/** The result of exploring a cluster. */
export interface ClusterResult extends SearchResult<ClusterState, ClusterAction> {
  /** The number of handlers that were run to learn the nodes' behaviour. */
  readonly handlerRuns: number;
  /** With `secondThreadAfter`: the number of states whose successors the second thread computed. It depends on the machine's load. */
  readonly expandedAhead?: number;
  /**
   * States that differ only in the order of keys were taken for one. If the nodes depend on that order,
   * any verdict may be wrong: search again with `keepsOrder`.
   */
  readonly hasMergedOrders?: true;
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
    result: () => resultOf(space, search.result()),
    canHappen: (run) => !space.hasMergedOrders || canHappen(cluster, run),
  };
}

/**
 * Explores a cluster, completely or up to a bound.
 *
 * @throws {SpaceFailure} if a node's state is not plain data, or if it draws random numbers without
 * `draws`
 * @throws {RangeError} for invalid budgets
 */
export function exploreCluster(
  cluster: ExploredCluster,
  options: SearchOptions = {},
): ClusterResult {
  const search = clusterSearch(cluster, options);
  search.advance();
  return search.result();
}

function resultOf(
  space: ClusterSpace,
  result: SearchResult<ClusterState, ClusterAction>,
): ClusterResult {
  const { handlerRuns, expandedAhead, isCutShort, hasMergedOrders } = space;
  const learned = {
    handlerRuns,
    ...(expandedAhead > 0 && { expandedAhead }),
    ...(hasMergedOrders && { hasMergedOrders }),
  };
  if (!isCutShort) return { ...result, ...learned };
  const why = 'states with more messages under way were omitted';
  return {
    ...result,
    complete: false,
    bound: result.bound ?? 'messages',
    properties: result.properties.map((property) =>
      needsOmittedStates(property, space) ? { ...property, verdict: 'unknown', why } : property,
    ),
    ...learned,
  };
}

/** Whether a verdict may be another one with the states that the limit on messages omitted. */
function needsOmittedStates(
  { kind, verdict, run }: PropertyResult<ClusterState, ClusterAction>,
  space: ClusterSpace,
): boolean {
  if (kind === 'sometimes') return verdict === 'violated';
  if (verdict === 'holds') return true;
  const end = kind === 'eventually' && run?.loopsTo === undefined ? run?.steps.at(-1) : undefined;
  return end !== undefined && space.isCutShortAt(end.state);
}
