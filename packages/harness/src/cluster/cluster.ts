import type {
  EventName,
  Fault,
  NetworkConditions,
  NodeId,
  PendingDescription,
  Scheduler,
} from '@netsplit/simulator';
import type {
  Act,
  DeliveredAct,
  Observer,
  OutputAct,
  OutputKind,
  RespondedAct,
  SentAct,
} from '../contract/act.ts';
import type { Protocol } from '../contract/contract.ts';
import type { NodeInputs } from './node-inputs.ts';
import type { Operation } from '../contract/operation.ts';
import type { RecordedViolation } from '../contract/recorded-violation.ts';
import type { DiskAfterCrash } from '../property/arbitrary/crashes.ts';

/**
 * A running cluster of a lab's nodes. Virtual time stands still until the test advances it.
 *
 * A broken invariant or expectation ends the test with a sentence, so a test has no return values to check.
 */
export interface Cluster<P extends Protocol = Protocol> {
  readonly nodes: readonly NodeId[];
  readonly spec: ClusterSpec<P>;
  /** Virtual milliseconds since the cluster began. */
  readonly nowMs: number;
  /** All acts that a test can see so far, in order. */
  readonly acts: readonly Act<P>[];
  /** All requests so far, in the order in which clients made them. */
  readonly operations: readonly Operation<P>[];
  /** The number of events so far, which is also the number of the last one. */
  readonly eventCount: number;
  /** The run so far as sixteen hexadecimal digits: equal runs have equal fingerprints. */
  readonly fingerprint: string;
  /** All faults of the plan, and those injected so far. */
  readonly faults: readonly Fault[];

  /** The nodes with this role, in the order of the spec, up or down. */
  nodesOf(role: string): readonly NodeId[];

  /** Whether a node runs. It does not before its start, nor between a crash and its restart. */
  isUp(node: NodeId): boolean;

  /** A client sends a request to a node: now, or at a later moment. */
  request(node: NodeId, request: P['request'], options?: { atMs?: number }): Operation<P>;

  /** Advances virtual time. A negative `ms` counts as 0. */
  runFor(ms: number): Promise<void>;

  /**
   * Advances virtual time until `goal` holds, which is checked after every event. If it does not hold within `withinMs`, the
   * test fails and names the requests that wait.
   *
   * @param options.what the goal, in the paper's words: `every request is answered`
   * @param options.cause called only after the time is over. If it finds the cause, the report tells that
   */
  runUntil(
    goal: () => boolean,
    options: { withinMs: number; what: string; cause?: () => StallCause<P> | undefined },
  ): Promise<void>;

  /** The pending events, the earliest first. For a run by hand. */
  pending(): readonly PendingDescription[];

  /** Runs the event that the scheduler chose; false if there was none. For a run by hand. */
  step(): boolean;

  /**
   * Runs this pending event next, though others may be due before it. An event that is not due yet moves time forward to it.
   * For a cluster with `isByHand`.
   *
   * @returns false if the event has to wait: its node is paused, or its link is held
   */
  take(event: EventName): boolean;

  /** Advances virtual time, and stops after `mostEvents` events. For a run by hand. */
  advance(forMs: number, mostEvents?: number): void;

  /** From here on, all random values come from another seed. */
  reseed(seed: string): void;

  /**
   * A copy of the cluster at this moment, which runs on by itself. Its invariants first see all past acts. It is not recorded.
   *
   * @param scheduler by default, events happen in the order of their times
   * @throws {Error} after a node failed
   */
  fork(scheduler?: Scheduler, invariants?: readonly Invariant<P>[]): Cluster<P>;

  /** Adds a fault to the plan. A fault whose time has passed strikes now. */
  inject(fault: Fault): void;

  /** Cuts the links between the groups, both ways, until the network heals. */
  partition(...groups: readonly (readonly NodeId[])[]): void;

  /** Cuts one direction of a link, until the network heals. */
  cutOneWay(from: NodeId, to: NodeId): void;

  /** Ends all faults of the network. Crashed and paused nodes stay as they are. */
  heal(): void;

  /**
   * Crashes a node: now, inside its next handler with `afterEffects` effects, or just after it writes a key that begins with `afterWrite`.
   * With `evenIfDown`, these two also wait for a node that is down, and may strike in its `onStart`.
   * With `ignoreTimers`, setting or cancelling a timer counts as no effect.
   */
  crash(
    node: NodeId,
    options?: {
      afterEffects?: number;
      afterWrite?: string;
      ignoreTimers?: boolean;
      evenIfDown?: boolean;
      disk?: DiskAfterCrash;
    },
  ): void;

  /** Starts a crashed node from its disk. A running node is not affected. The node refuses a request made before any time has passed. */
  restart(node: NodeId): void;

  /** Ends all lasting faults of a node: pauses, slowness, clock faults, a full or slow disk, a planned crash. */
  resume(node: NodeId): void;

  /** All outputs of all nodes, in order. A lab uses outputs for events that no message shows. */
  outputs(): readonly OutputAct<P>[];
  /** All outputs of one kind, in order. */
  outputs<K extends OutputKind<P>>(kind: K): readonly OutputAct<P, K>[];

  /** Messages that nodes sent, lost ones too. */
  sent(filter?: (act: SentAct<P>) => boolean): readonly SentAct<P>[];

  /** Messages that arrived at a running node, in order. */
  delivered(filter?: (act: DeliveredAct<P>) => boolean): readonly DeliveredAct<P>[];

  /** Responses to clients, in order. A request may have several. */
  responses(filter?: (act: RespondedAct<P>) => boolean): readonly RespondedAct<P>[];

  /**
   * The fields of a node; undefined while it is down. A test may steer a scene by them (find the leader), or look at all of
   * them together (their size). No verdict may depend on a particular field: a solution is free to name its fields.
   */
  inspect(node: NodeId): Readonly<Record<string, unknown>> | undefined;

  /**
   * Fails the test unless `condition` holds.
   *
   * @param violated what is wrong, as a sentence in the paper's words with the names of this run
   * @param at where the wrong value shows: an act, the request that was answered wrongly, or an event's number. The report
   *   begins there. Default: the answer or output whose node and values the sentence mentions
   * @param advice for this violation, if the test's own advice is about something else
   */
  expect(condition: boolean, violated: string, at?: Evidence<P>, advice?: string): void;

  /** Returns `value`. If it is undefined or null, fails the test like {@link expect}. */
  need<Value>(
    value: Value | undefined | null,
    violated: string,
    at?: Evidence<P>,
    advice?: string,
  ): Value;

  /**
   * Whether `a` happened before `b` in Lamport's sense: at the same node, or through messages. An act is an event of its own; a
   * number stands for the first act of that event.
   */
  happenedBefore(a: Act<P> | number, b: Act<P> | number): boolean;

  /** Ends the run and its recording. For the harness. */
  close(reason: string, violation?: RecordedViolation): void;
}

/** The place where a run shows that something is wrong. */
export type Evidence<P extends Protocol = Protocol> = Act<P> | Operation<P> | number;

/** The reason why a goal was not reached, as the test sees it. */
export interface StallCause<P extends Protocol = Protocol> {
  readonly sentence: string;
  /** The report's events lead to this act. Default: the answer or output that the sentence mentions. */
  readonly at: Act<P> | Operation<P> | undefined;
  /** Default: the advice of the test. */
  readonly advice?: string;
}

/** The nodes of a cluster, with their network, faults and limits. */
export interface ClusterSpec<P extends Protocol = Protocol> {
  /** Node → role, a role of the lab's contract: `{ c1: 'client', s1: 'server' }`. */
  readonly nodes: Readonly<Record<NodeId, string>>;
  /** Default: the seed of the test's run. */
  readonly seed?: number | string;
  /** Default: 1 to 10 ms, nothing lost or duplicated, messages may overtake each other. */
  readonly network?: NetworkConditions;
  readonly faults?: readonly Fault[];
  readonly invariants?: readonly Invariant<P>[];
  /** The test fails if the cluster has more events. Default 100000. */
  readonly maxEvents?: number;
  /** The test fails if it runs the cluster beyond this virtual time, for example in a loop. Default: no limit. */
  readonly maxVirtualMs?: number;
  /** The test fails if the cluster's events take longer than this in real time. Default 120000. */
  readonly wallMs?: number;
  /** Chooses the next event. Default: the earliest. */
  readonly scheduler?: Scheduler;
  /** Nothing happens by itself: the test chooses each event with {@link Cluster.take}. */
  readonly isByHand?: boolean;
  /** Replaces the nodes' clocks and random numbers, in order to repeat a run of a search. Timers keep the cluster's time. */
  readonly inputs?: NodeInputs;
}

/**
 * Reports that the invariant is violated, in a sentence with the paper's words and the names of this run:
 * `n2 entered while n1 was inside`. The run ends after the current event; the first report counts.
 *
 * @param at the act that broke it; default: the current one
 * @param advice for this violation, if the invariant's own advice is about another way to break it
 */
export type Report<P extends Protocol = Protocol> = (
  sentence: string,
  at?: Act<P>,
  advice?: string,
) => void;

/** A rule that must hold after every event of a run, judged by visible acts only. */
export interface Invariant<P extends Protocol = Protocol> {
  /** The rule, as the paper has it: `at most one process is inside the critical section`. */
  readonly rule: string;
  /** The rule holds only if no part of the network is cut off for longer than this, in virtual ms. */
  readonly longestCutMs?: number;
  /** The rule holds only if timers and messages come when they are due. */
  readonly isTimed?: boolean;
  /** Advice for a broken rule, in every test that checks it. Default: the advice of the test, if the test is a property. */
  readonly advice?: string;
  /** Called once for each cluster. Returns a function that gets each act, with state for this cluster alone. */
  watch(report: Report<P>, cluster: Cluster<P>): Observer<P>;
}
