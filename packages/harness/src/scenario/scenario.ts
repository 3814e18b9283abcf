import type { Fault } from '@netsplit/simulator';
import type { Act } from '../contract/act.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Subject } from '../subject/subject.ts';
import type { Protocol } from '../contract/contract.ts';
import { recordable } from '../contract/recorded-violation.ts';
import type { RunOptions } from '../testing/test-run.ts';
import { Violated, type Violation } from '../contract/violation.ts';

/**
 * One sentence of a scenario's story. With `when`, it belongs to the first act after the previous
 * sentence's for which `when` holds: the viewer shows it at that step.
 */
export type StoryStep<P extends Protocol = Protocol> =
  | string
  | { readonly when: (act: Act<P>) => boolean; readonly say: string };

/** A scenario as its author writes it, for {@link scenario}. */
export interface ScenarioSpec<P extends Protocol> {
  /** A file-name-like name: `lost-reply`. */
  readonly id: string;
  readonly title: string;
  /** The captions of the run. */
  readonly story: readonly StoryStep<P>[];
  /**
   * `simulate` hides the messages and fields of the reference, because students design their own. Traces and the viewer have them.
   */
  readonly hidesDesign?: boolean;
  /** What a person who goes on by hand from the end of the run should reach. */
  readonly game?: Game<P>;
  /** Makes one cluster, acts, lets time pass. Faults and seed are given in the cluster's spec. */
  run(subject: Subject<P>): Promise<void>;
}

/** A game that begins where a scenario ends. A person plays it by choosing events: `netsplit view` keeps the score. */
export interface Game<P extends Protocol = Protocol> {
  /** The goal and the rules in a sentence or two. */
  readonly goal: string;
  /** The score after the events so far. */
  score(cluster: Cluster<P>): Score;
  /** The viewer shows a text field for each of these nodes, and a button that cuts and heals the links between them. */
  readonly editors?: {
    readonly nodes: readonly string[];
    /** The text that a node has now. */
    textOf(cluster: Cluster<P>, node: string): string;
    /** The request that removes `remove` characters at the position `at`, and inserts a text there. */
    requestFor(edit: { at: number; remove: number; insert: string }): P['request'];
    /** The virtual time that passes after an edit. */
    readonly editMs: number;
    /** The virtual time that passes after the links are healed. */
    readonly healMs: number;
  };
}

/** The state of a game. */
export interface Score {
  readonly state: 'open' | 'won' | 'lost';
  readonly say: string;
}

/** A named run, to be stepped through without writing code. */
export interface Scenario {
  readonly id: string;
  readonly title: string;
  readonly story: readonly string[];
  /** `simulate` prints runs of the reference without the contents of messages and the fields of nodes. */
  readonly hidesDesign?: boolean;
  readonly game?: Game;
  /** Runs it; `options` may replace its seed, add faults, or let it go on for longer. */
  run(subject: Subject, options?: ScenarioOptions): Promise<ScenarioReport>;
}

/** Options that change a scenario's run. */
export interface ScenarioOptions extends Partial<Pick<RunOptions, 'recorder' | 'scheduler'>> {
  /** Instead of the scenario's own. */
  readonly seed?: number | string;
  /** On top of the scenario's own. */
  readonly faults?: readonly Fault[];
  /** The cluster runs until at least this virtual time. */
  readonly forMs?: number;
}

/** A sentence of a story, with its event, if it has one. */
export interface ToldStep {
  readonly say: string;
  readonly event?: number;
  /** True if the event that the sentence describes did not occur in this run. */
  readonly missing?: true;
}

/** The result of a scenario's run. */
export interface ScenarioReport {
  readonly acts: readonly Act[];
  readonly events: number;
  /** How long the cluster ran, in virtual milliseconds. */
  readonly virtualMs: number;
  readonly fingerprint: string;
  /** The failure of the code under test that ended the scenario. */
  readonly violation?: Violation;
  readonly story: readonly ToldStep[];
}

/**
 * Makes a scenario. The first cluster that `run` makes is the one that is shown.
 *
 * @example
 * export const lostReply = scenario<FirstContact>({
 *   id: 'lost-reply',
 *   title: 'The reply is lost, and the client asks again',
 *   story: [
 *     'The request gets through; its reply does not.',
 *     { when: (act) => act.kind === 'timer', say: 'The client cannot tell the two apart, and retries.' },
 *   ],
 *   run: async (subject) => {
 *     const cluster = subject.cluster({
 *       nodes: { c1: 'client', s1: 'server' },
 *       faults: [{ kind: 'cut', atMs: 0, links: [['s1', 'c1']], forMs: 60 }],
 *     });
 *     cluster.request('c1', { kind: 'increment' });
 *     await cluster.runFor(500);
 *   },
 * });
 */
export function scenario<P extends Protocol>(spec: ScenarioSpec<P>): Scenario {
  const { id, title, hidesDesign, game, run } = spec;
  const story = spec.story as readonly StoryStep[];
  return {
    id,
    title,
    story: story.map(sentenceOf),
    ...(hidesDesign === undefined ? {} : { hidesDesign }),
    ...(game === undefined ? {} : { game: game as unknown as Game }),
    run: async (subject, options = {}) => {
      const clusters: Cluster[] = [];
      const subjectWithOptions = withOptions(subject, options, clusters);
      let violation: Violation | undefined;
      try {
        await run(subjectWithOptions as unknown as Subject<P>);
        const restMs = (options.forMs ?? 0) - (clusters[0]?.nowMs ?? 0);
        if (restMs > 0) await clusters[0]?.runFor(restMs);
      } catch (thrown) {
        if (!(thrown instanceof Violated)) {
          // A replay that cannot go on needs the trace so far, to name the first difference.
          clusters[0]?.close('the scenario failed');
          throw thrown;
        }
        violation = thrown.violation;
      }
      const [cluster] = clusters;
      if (cluster === undefined) throw new Error(`the scenario ${id} made no cluster`);
      cluster.close('the scenario is over', violation && recordable(violation, { title }));
      return {
        violation,
        acts: cluster.acts,
        events: cluster.eventCount,
        virtualMs: cluster.nowMs,
        fingerprint: cluster.fingerprint,
        story: placeStory(story, cluster.acts),
      };
    },
  };
}

/** The subject with the options applied to every cluster. */
function withOptions(subject: Subject, options: ScenarioOptions, clusters: Cluster[]): Subject {
  const { seed, faults = [], recorder, scheduler } = options;
  return {
    ...subject,
    cluster: (spec) => {
      const cluster = subject.cluster(
        {
          ...spec,
          ...(seed === undefined ? {} : { seed }),
          faults: [...(spec.faults ?? []), ...faults],
        },
        { ordinal: clusters.length, recorder, scheduler },
      );
      clusters.push(cluster);
      return cluster;
    },
  };
}

/** Finds the act of each sentence: the first that it describes, after that of the previous sentence. */
function placeStory(story: readonly StoryStep[], acts: readonly Act[]): ScenarioReport['story'] {
  let from = 0;
  return story.map((step) => {
    if (typeof step === 'string') return { say: step };
    const at = acts.findIndex((act, index) => index >= from && step.when(act));
    if (at === -1) return { say: step.say, missing: true };
    from = at + 1;
    return { say: step.say, event: acts[at]?.event };
  });
}

function sentenceOf(step: StoryStep): string {
  return typeof step === 'string' ? step : step.say;
}
