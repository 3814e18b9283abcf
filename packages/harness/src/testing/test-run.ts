import type { ClusterRecorder, ClusterScheduler } from '../cluster/cluster-place.ts';
import type { FaultSetName } from '../property/arbitrary/fault-set.ts';

/** Options for one run of a test. */
export interface RunOptions {
  /** All random values come from it: the same seed gives the same run on every machine. */
  readonly seed: number;
  /** The number of cases that a property draws. */
  readonly runs: number;
  /** The set that a property's faults are drawn from. Default: `swarm`. */
  readonly faultSet?: FaultSetName;
  /** The test fails if a cluster has more events. Default: the test's own limit. */
  readonly maxEvents?: number;
  /** Replaces the limit of states of an exhaustive test. */
  readonly states?: number;
  /** Lowers that limit, and never raises it. */
  readonly maxStates?: number;
  /** Whether a property fails if no case meets one of its needs. Default true. */
  readonly checksNeeds?: boolean;
  /** Run only this case of a property or an exploration (as a failure or a trace names it), and do not shrink it. */
  readonly case?: unknown;
  /** Shrink a failing case. Turn it off if only the verdict is needed. Default true. */
  readonly shrink?: boolean;
  /** For a replay: the seed of the cluster in which an exhaustive test plays the run that it found. */
  readonly playedSeed?: string;
  /** Records the clusters of a run. */
  readonly recorder?: ClusterRecorder;
  /** Replays the clusters of a run. */
  readonly scheduler?: ClusterScheduler;
  /** Called after each case of a property. */
  readonly onProgress?: (progress: RunProgress) => void;
}

/** How many of a property's cases have run. */
export interface RunProgress {
  readonly runs: number;
  readonly of: number;
}

/** Totals of a test's runs. */
export interface RunReport {
  /** Cases that were run: 1 for an example. */
  readonly runs: number;
  /** The storms that a property ran to their end after those cases. The other totals include them. */
  readonly storms?: number;
  readonly clusters: number;
  readonly events: number;
  readonly operations: number;
  readonly faults: number;
  /** The fingerprint of all its clusters and function results: sixteen hexadecimal digits. */
  readonly fingerprint: string;
  /** A cluster had more events than the test allows, under a higher `maxEvents` of the caller. */
  readonly isOverLimit?: true;
  /** Mark of a need → the number of runs that met it. */
  readonly marks?: Readonly<Record<string, number>>;
  /** The states that an exhaustive test explored. If `complete` is false, nothing is known about the others. */
  readonly explored?: {
    readonly states: number;
    readonly complete: boolean;
    /** If there were too many states: all runs of up to this many steps were tried. */
    readonly steps?: number;
    /** Outside of labs, dives into longer runs follow such a search. This is the number of their states. */
    readonly dived?: number;
    /** The search stopped at a limit that the caller had set below the test's own. */
    readonly isShortened?: true;
    /** Properties that no explored run met, although the code meets them in a cluster with virtual time. */
    readonly neverMet?: string;
    /** A node of a program acted in two ways in the same state, so the search may have missed any run. */
    readonly hasHiddenState?: true;
  };
  /** An exploration with a `case` takes only the steps of that run. */
  readonly recordedSteps?: {
    readonly count: number;
    /** The first step that the code can no longer take, in words. */
    readonly impossible?: string;
  };
  /** The kinds of fault that a property's cases had. */
  readonly drawn?: {
    readonly set: FaultSetName;
    /** Kind of fault → the number of cases that had it among their options. */
    readonly kinds: Readonly<Record<string, number>>;
  };
}

/** The number of cases that a property draws without `runs`. */
export const DEFAULT_RUNS = 100;
