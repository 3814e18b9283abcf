import type { Cluster, Invariant, StallCause } from '../cluster/cluster.ts';
import type { Protocol } from '../contract/contract.ts';
import type { TestDescription } from '../testing/test-description.ts';
import type { FaultSetName } from './arbitrary/fault-set.ts';
import type { Scene, SceneCase } from './arbitrary/scene.ts';

/** A property of clusters under random workloads and faults. */
export interface ClusterPropertySpec<P extends Protocol>
  extends
    Omit<TestDescription, 'id' | 'reading'>,
    Partial<Pick<TestDescription, 'id' | 'reading'>> {
  /** The rule, in the paper's words: `a request takes effect at most once`. */
  readonly violates: string;
  readonly scene: Scene<P>;
  /** Hold after every event, whatever the faults. */
  readonly invariants?: readonly Invariant<P>[];
  /** Called before the case begins. The healing ends the crashes and the faults of the network that it injects, but no other fault of a node. */
  prepare?(cluster: Cluster<P>, scene: SceneCase<P>): void | Promise<void>;
  /** The requests that `prepare` may make. A run by hand is held to the invariants only if the property has its kinds of request. */
  readonly preparedRequests?: readonly P['request'][];
  /** Called at the end of a run, to check the whole run. It may be async, and may return its finding. Without `liveness` nothing has healed, and faults may still last. */
  check?(cluster: Cluster<P>, scene: SceneCase<P>): unknown;
  /** A goal that must be reached after the case, when the network has healed and nodes have restarted. */
  readonly liveness?: Liveness<P>;
  /** Conditions that at least one run must meet. Otherwise the property proves nothing, and fails. Default: none. */
  readonly needs?: readonly Need<P>[];
  /** The set that faults are drawn from, unless the run names another one. Default: `swarm`; without an id `simple`. Outside of labs, as many cases from `storm` follow those of the default. */
  readonly faultSet?: FaultSetName;
  /** The test fails if a run has more events. Default 20000. */
  readonly maxEvents?: number;
}

/** A property with its defaults filled in. */
export type CompletePropertySpec<P extends Protocol> = ClusterPropertySpec<P> &
  TestDescription &
  Required<Pick<ClusterPropertySpec<P>, 'needs'>> & { readonly namesFaultSet: boolean };

/** A goal that must be reached once the faults are over. */
export interface Liveness<P extends Protocol = Protocol> {
  /** Checked at the healing, once crashed nodes have restarted, and after every later event. The run ends when it holds. */
  goal(cluster: Cluster<P>, scene: SceneCase<P>): boolean;
  /** Virtual milliseconds after healing. Outside of a lab, if a fault has limited a link's bandwidth, the time until the messages under way have arrived is added. */
  readonly withinMs: number;
  /** The goal as a sentence: `every request is answered`. */
  readonly what: string;
  /** Called only if the goal is not reached. If it finds the cause, the report tells that. */
  cause?(cluster: Cluster<P>): StallCause<P> | undefined;
}

/** A situation that at least one run must reach. Otherwise the property proves nothing. */
export interface Need<P extends Protocol = Protocol> {
  /** `a partition cut a request off` */
  readonly mark: string;
  /** Whether a finished run reached the situation. */
  when(cluster: Cluster<P>, scene: SceneCase<P>): boolean;
}
