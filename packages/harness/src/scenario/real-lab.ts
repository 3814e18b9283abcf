import type { NodeId } from '@netsplit/simulator';
import type { Cluster, Invariant } from '../cluster/cluster.ts';
import type { Observer } from '../contract/act.ts';
import type { Protocol } from '../contract/contract.ts';

/** Describes a cluster of real processes for `netsplit run`. A lab's `real.ts` exports it as `real`. */
export interface RealLab<P extends Protocol = Protocol> {
  /** The default of `--nodes`. */
  readonly defaultSize: number;
  /** Role → number of nodes, for this value of `--nodes`. Nodes are named by their role's first letter: `s1`, `s2`. */
  roles(size: number): Readonly<Record<string, number>>;
  /** Roles whose nodes never come back from a crash in the lab's model. Their restart is refused. */
  readonly withoutRestart?: readonly string[];
  /** Sends the requests that a new cluster needs. Returns false if the nodes did not answer as they should. */
  prepare?(client: RealClient<P>): Promise<boolean>;
  /** Makes a client of the lab's key-value store, if it has one. */
  store?(client: RealClient<P>): RealStore;
  /** The lab's own commands, by name. Each takes one word and returns its answer, or throws a RangeError for a wrong word. */
  readonly commands?: Readonly<
    Record<string, (client: RealClient<P>, word: string) => Promise<string>>
  >;
  /** Returns an observer that prints news with `say`, and replaces the status line with `show`. */
  watch(say: (news: string) => void, show: (status: string) => void): Observer<P>;
  /** Rules that are checked at each act. They must not depend on time. They get no acts of timers, disks or notes. */
  readonly invariants: readonly Invariant<P>[];
  /** Rules that are checked at the end. */
  readonly checks: readonly RealCheck<P>[];
}

/** A cluster as its clients see it. */
export interface RealClient<P extends Protocol = Protocol> {
  /** The nodes of a role, in order. */
  nodesOf(role: string): readonly NodeId[];
  /** Whether the node runs. */
  isUp(node: NodeId): boolean;
  /** Sends a request. Returns undefined if the node is down, crashes, or does not answer in time. */
  ask(node: NodeId, request: P['request']): Promise<P['response'] | undefined>;
  /** Lets time pass. */
  wait(ms: number): Promise<void>;
}

/** A client of a key-value store. */
export interface RealStore {
  /** Returns whether the write was acknowledged. If not, it may still take effect. */
  put(key: string, value: string): Promise<boolean>;
  /** Returns the value, which is empty for a new key; undefined without an answer. */
  get(key: string): Promise<string | undefined>;
}

/** A rule about a whole run of a real cluster. */
export interface RealCheck<P extends Protocol = Protocol> {
  /** The rule as a sentence. */
  readonly rule: string;
  /**
   * Reports a violation with `cluster.expect`. Besides that, the cluster has only `nodes`, `nodesOf`, `nowMs`, `operations`,
   * `acts`, `outputs`, `sent`, `delivered` and `responses`. Of messages, it keeps only the latest.
   *
   * @returns the reason why this run cannot decide the rule; undefined if the rule holds
   */
  check(cluster: Cluster<P>): string | undefined;
}
