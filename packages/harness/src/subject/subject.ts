import type { Hosting, LoopCount } from '../contract/hosting.ts';
import type { ClusterSearch, ExploredCluster, SearchOptions } from '@netsplit/explorer';
import type { Picture } from '@netsplit/simulator';
import type { ClusterPlace } from '../cluster/cluster-place.ts';
import type { Cluster, ClusterSpec } from '../cluster/cluster.ts';
import type { Protocol } from '../contract/contract.ts';
import type { Exploration } from '../property/exploration.ts';
import type { CallLog } from './call-log.ts';
import type { CalledFunctions } from './called-functions.ts';

export { NO_LAB } from '../contract/contract.ts';

/** The code under test. It makes clusters and calls the lab's functions; tests use nothing else of it. */
export interface Subject<P extends Protocol = Protocol> {
  /** `src`, `solution`, `mutant:…` */
  readonly name: string;
  readonly codeHash: string;
  /** The lab that the code is a solution of. */
  readonly lab: string;
  /** The nodes live in another process, where a handler costs several times as much. Default false. */
  readonly isRemote?: boolean | undefined;
  /** Options that `netsplit` needs to run this code again: `--bin ./my-node`. Failures name them. */
  readonly options?: string | undefined;
  /** Replaces the TypeScript names in advice with those of the code's own language. */
  readonly reword?: ((advice: string) => string) | undefined;
  /**
   * Watches the nodes that start from now on, until the returned function is called. That gives advice on a flaw for which code in
   * TypeScript would be refused before any test, such as a global variable.
   */
  readonly watchForFlaw?: (() => () => Promise<string | undefined>) | undefined;
  /** How the viewer draws the lab's nodes. */
  readonly picture?: Picture | undefined;
  /** The kinds of request that expect no answer, from the contract. */
  readonly withoutAnswer?: readonly string[] | undefined;
  /**
   * Makes a cluster of the code's nodes, in which nothing has happened yet.
   *
   * @throws {RangeError} for roles, conditions, faults or limits that make no sense
   */
  cluster(spec: ClusterSpec<P>, place?: ClusterPlace): Cluster<P>;
  /** Loads the same code once more, in order to find an endless loop. Absent if the code runs elsewhere. */
  readonly countLoops?: (() => Promise<LoopCount<Subject<P>>>) | undefined;
  /** Runs a test faster, and perhaps twice. Absent if the code runs elsewhere. */
  readonly sharing?: Hosting['sharing'];
  /** The pure functions that the lab's contract names. A test gives no `log`: the harness does. */
  functions(log?: CallLog): CalledFunctions<P>;
  /**
   * Starts a search through all runs of a small cluster. Its `advance` continues it for a while.
   *
   * @param start starts another kind of search on the code's nodes. Default: `clusterSearch` of the explorer
   * @throws {RangeError} for budgets that make no sense
   */
  search(
    exploration: Exploration<P>,
    options: SearchOptions,
    start?: (cluster: ExploredCluster, options: SearchOptions) => ClusterSearch,
  ): ClusterSearch;
}
