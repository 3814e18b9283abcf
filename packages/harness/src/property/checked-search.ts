import type { ClusterResult, ClusterSearch, SearchOptions } from '@netsplit/explorer';
import { warnOnce } from '@netsplit/simulator/parts';
import type { Protocol } from '../contract/contract.ts';
import { NO_LAB, type Subject } from '../subject/subject.ts';
import { warnOfBlindSpots } from './blind-spots.ts';
import type { Exploration } from './exploration.ts';

/** In a lab or with `keepsOrder: false`, the second search of code that has passed gets at most this many states, and at most this many times those of the first. */
const MOST_STATES_AGAIN = 10_000;
const MOST_TIMES_AGAIN = 3;

/**
 * Searches a cluster to its end or its limit.
 *
 * A search takes states for one if only the order of their keys differs, which lets it reach longer runs. But code may
 * depend on that order, for example with a Map as its queue. The search then misses runs, and finds some that cannot
 * happen. So a second search, which keeps the order, checks a complete pass, and replaces a failure that no real run shows.
 */
export function checkedSearch<P extends Protocol>(
  subject: Subject<P>,
  cluster: Exploration<P>,
  states: number,
  how: Pick<SearchOptions, 'strategy' | 'seed'> = {},
): ClusterResult {
  const finished = (searched: Exploration<P>, limit: number): ClusterSearch => {
    const search = subject.search(searched, { ...how, states: limit });
    search.advance();
    return search;
  };
  const inOrder = (limit: number): ClusterResult =>
    withGoalsDue(finished({ ...cluster, keepsOrder: true }, limit).result());
  const search = finished(cluster, states);
  const first = withGoalsDue(search.result());
  if (subject.lab === NO_LAB && !isBroken(first)) warnOfBlindSpots(cluster, search.nodesUsed);
  // As `exploreCluster` does. The author of a lab decides this for each test.
  const mayCount =
    subject.lab === NO_LAB && cluster.countsNoOps === undefined && cluster.from === undefined;
  if (mayCount && first.complete && first.hasShownIgnoredMessages === true)
    return checkedSearch(subject, { ...cluster, countsNoOps: true }, states, how);
  if (first.hasMergedOrders !== true) return first;
  const broken = first.properties.find(({ verdict }) => verdict === 'violated');
  if (broken === undefined) {
    if (!first.complete) return first;
    // A test of one's own may be meant as a proof, so it is complete only if this search is.
    if (subject.lab === NO_LAB && cluster.keepsOrder === undefined)
      return warnIfCut(inOrder(states));
    const second = inOrder(Math.min(states, MOST_STATES_AGAIN, MOST_TIMES_AGAIN * first.distinct));
    return isBroken(second) ? second : first;
  }
  if (broken.run !== undefined && !search.canHappen(broken.run)) return inOrder(states);
  if (broken.kind === 'always') return first;
  // These verdicts also rest on runs that the search did not find.
  const second = inOrder(states);
  const isUndecided = second.properties.some(
    ({ name, verdict }) => name === broken.name && verdict === 'unknown',
  );
  return isUndecided && !isBroken(second) ? first : second;
}

function warnIfCut(inOrder: ClusterResult): ClusterResult {
  if (inOrder.bound === 'states') {
    warnOnce(
      'an exploration has tried all states, but not each order of the keys in their objects, Maps and Sets: raise states, or give keepsOrder: false if no node depends on that order',
    );
  }
  return inOrder;
}

/** A test asks that its `sometimes` properties are met within its limit on messages. Otherwise code that only sends would pass. */
function withGoalsDue(result: ClusterResult): ClusterResult {
  const properties = result.properties.map((property) =>
    // Such a property has a run only if the search has seen all states within that limit.
    property.kind === 'sometimes' && property.verdict === 'unknown' && property.run !== undefined
      ? { ...property, verdict: 'violated' as const, why: 'no reachable state meets it' }
      : property,
  );
  return { ...result, properties };
}

export function isBroken({ properties }: ClusterResult): boolean {
  return properties.some(({ verdict }) => verdict === 'violated');
}
