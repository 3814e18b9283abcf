// A search in stages. Narrow searches find a way to a rare state, and wide ones try the runs that go on from there.
// A message that was sent once may arrive at any later time and any number of times. Timers fire without a limit.

import type { ClusterAction, ClusterState, SearchOptions } from '@netsplit/explorer';
import type { Protocol } from '../contract/contract.ts';
import type { Subject } from '../subject/subject.ts';
import type { LabTest } from '../testing/lab-test.ts';
import type { RunOptions } from '../testing/test-run.ts';
import { clusterExploration, type ClusterExplorationSpec } from './cluster-exploration.ts';
import type { Exploration } from './exploration.ts';

/** Says whether a stage may take a step in a state. */
export type Allows = (step: ClusterAction, state: ClusterState) => boolean;
type Search = ReturnType<Subject['search']>;
type Result = ReturnType<Search['result']>;
type Verdict = Result['properties'][number];
type Steps = NonNullable<Verdict['run']>['steps'];
type Envelope = ClusterState['messages'][number];
type Property = Exploration['properties'][number];
type Goal = (state: ClusterState) => boolean;

const GOAL = 'the goal of the stage is not met';
const SAME_WAY = 'the same steps lead to the same state again';

/**
 * The most steps of one stage. A node that sends new messages for ever can make a stage one long run, in which each state
 * costs more than the last. One such stage did not reach its limit on states in ten minutes.
 */
const MOST_STEPS = 100;

/** Limits for code whose messages cause new ones for ever. */
const SETTLING_STATES = 100;
const SETTLING_ROUNDS = 6;

/** The stages of one test. Each checks all properties. After a violation or a missed goal, the others do nothing. */
export class Stages {
  readonly #subject: Subject;
  readonly #cluster: Exploration;
  readonly #mostStates: number;
  readonly #options: Pick<RunOptions, 'states' | 'maxStates'>;
  readonly #properties: Property[];
  /** The run from the start to the state at which the next stage begins. Dropped messages stay under way in it. */
  #way: Steps = [];
  /** The same state as a search sees it. */
  #from: Exploration['from'];
  #dropped: readonly Envelope[] = [];
  #broken: Verdict | undefined;
  /** The search of the latest stage. */
  #latest: Search | undefined;
  #hasMergedOrders = false;
  #hasHiddenState = false;
  /** Whether a stage had merged orders before the way ended. */
  #isWayInDoubt = false;
  #states = 0;
  /** The least number of steps up to which an unfinished wide search has tried all runs, counted from its own start. */
  #steps = Infinity;

  /**
   * {@link stagedSearch} makes the stages.
   *
   * @param options their `states` take the place of the limits of each wide search
   */
  constructor(
    subject: Subject,
    cluster: Exploration,
    mostStates: number,
    options: Pick<RunOptions, 'states' | 'maxStates'> = {},
  ) {
    this.#options = options;
    this.#properties = [...cluster.properties];
    this.#subject = subject;
    this.#cluster = cluster;
    this.#mostStates = mostStates;
  }

  /** The state at which the next stage begins. Undefined until a stage has moved on. */
  get state(): ClusterState | undefined {
    return this.#way.at(-1)?.state;
  }

  /** Moves on to a nearest state that meets the goal, at most 100 steps away. If it finds none, the test plays its scene in time instead. */
  reach(name: string, allows: Allows, goal: Goal): void {
    const bounds = { states: this.#mostStates, depth: MOST_STEPS + 1 };
    if (this.#moveOn(this.#search(bounds, allows, goal))) return;
    this.#broken ??= { kind: 'sometimes', name, verdict: 'violated' };
  }

  /** Delivers allowed messages for as long as they cause new ones. */
  settle(allows: Allows): void {
    const delivers: Allows = (step, state) => step.kind === 'deliver' && allows(step, state);
    for (let round = 0; round < SETTLING_ROUNDS; round++) {
      const sent = this.#underWay().length;
      const hasMore: Goal = ({ messages }) => messages.length > sent;
      if (!this.#moveOn(this.#search({ states: SETTLING_STATES }, delivers, hasMore))) return;
    }
  }

  /** The following stages check this property too. It is for a rule that holds only for some designs. */
  alsoCheck(property: Omit<Property, 'advice'>): void {
    this.#properties.push(property);
  }

  /** Drops messages that are under way. Such a message arrives only if a node sends it again. */
  drop(isDropped: (envelope: Envelope) => boolean): void {
    if (this.#from === undefined)
      this.reach(
        'the nodes start',
        () => false,
        () => true,
      );
    if (this.#from === undefined) return;
    const kept = new Set(this.#underWay().filter((envelope) => !isDropped(envelope)));
    this.#dropped = this.state?.messages ?? [];
    this.#from = { state: this.#from.state, isDropped: (envelope) => !kept.has(envelope) };
  }

  /**
   * Tries all runs from here, the shortest first. Moves on only if it finds a suspect state, and returns whether it did.
   *
   * @param limits the most states, within 100 steps, or the most steps and states. In the second form, the states may exceed those of the test
   */
  explore(
    limits: number | { readonly states: number; readonly steps: number },
    allows: Allows,
    isSuspect?: Goal,
  ): boolean {
    const { states: asked, maxStates = Infinity } = this.#options;
    const wanted = asked === undefined ? limits : { states: asked, steps: Infinity };
    const { states, steps } =
      typeof wanted === 'number'
        ? { states: Math.min(wanted, this.#mostStates), steps: MOST_STEPS }
        : wanted;
    const bounds = { states: Math.min(states, maxStates), depth: steps + 1 };
    const result = this.#search(bounds, allows, isSuspect);
    // The depth counts states, and the limit on states leaves the last level unfinished.
    if (result?.bound === 'states') this.#steps = Math.min(this.#steps, result.depth - 2);
    if (result?.bound === 'depth') this.#steps = Math.min(this.#steps, steps);
    return this.#moveOn(result);
  }

  /** All stages so far, as one finished search. */
  asSearch(): Search {
    const canHappen: Search['canHappen'] = (run) => this.#latest?.canHappen(run) ?? true;
    // A stage may have found a way that depends on the order of keys.
    if (this.#broken === undefined && this.#isWayInDoubt && !canHappen({ steps: this.#way })) {
      this.#broken = { kind: 'sometimes', name: SAME_WAY, verdict: 'violated' };
    }
    const complete = this.#steps === Infinity && this.#broken === undefined;
    const depth = this.#steps === Infinity ? 0 : this.#steps + 2;
    const counts = { distinct: this.#states, generated: this.#states, depth, ms: 0, bytes: 0 };
    const properties = this.#broken === undefined ? [] : [this.#broken];
    return {
      advance: () => false,
      stop: () => undefined,
      progress: { ...counts, queue: 0, phase: 'done' },
      result: () => ({
        ...counts,
        handlerRuns: 0,
        complete,
        properties,
        ...(!complete && { bound: 'states' }),
        ...(this.#hasHiddenState && { hasHiddenState: true }),
        // A second search of all stages would double the time of each pass.
        ...(this.#broken !== undefined && this.#hasMergedOrders && { hasMergedOrders: true }),
      }),
      canHappen,
    };
  }

  #underWay(): readonly Envelope[] {
    const { state, isDropped } = this.#from ?? {};
    return state?.messages.filter((envelope) => isDropped?.(envelope) !== true) ?? [];
  }

  #moveOn(result: Result | undefined): boolean {
    const steps = result?.properties.find(({ name }) => name === GOAL)?.run?.steps;
    const last = steps?.at(-1);
    if (steps === undefined || last === undefined) return false;
    this.#way = this.#fromTheStart(steps);
    this.#from = { state: last.state };
    this.#isWayInDoubt = this.#hasMergedOrders;
    return true;
  }

  /** Puts the way in front of a run of the present stage. A message that was dropped is one that never arrives. */
  #fromTheStart(steps: Steps): Steps {
    const later = steps.slice(this.#way.length === 0 ? 0 : 1).map((step) => {
      const messages = [...new Set([...this.#dropped, ...step.state.messages])];
      return { ...step, state: { ...step.state, messages } };
    });
    return [...this.#way, ...later];
  }

  #search(bounds: SearchOptions, allows: Allows, goal?: Goal): Result | undefined {
    if (this.#broken !== undefined) return undefined;
    const properties = [...this.#properties];
    if (goal !== undefined)
      properties.push({ kind: 'always', name: GOAL, holds: (state) => !goal(state) });
    const search = this.#subject.search(
      { ...this.#cluster, from: this.#from, allows, properties },
      bounds,
    );
    search.advance();
    const result = search.result();
    this.#states += result.distinct;
    this.#latest = search;
    this.#hasMergedOrders ||= result.hasMergedOrders === true;
    this.#hasHiddenState ||= result.hasHiddenState === true;
    const broken = result.properties.find(
      ({ name, verdict }) => name !== GOAL && verdict === 'violated',
    );
    const run = broken?.run && { steps: this.#fromTheStart(broken.run.steps) };
    this.#broken = broken && { ...broken, run };
    return result;
  }
}

/** Makes an exhaustive test that first steers to a rare state. Any message may arrive late and repeatedly. `explore` has one draw and only `always` properties, and its `states` limits each stage. */
export function stagedSearch<P extends Protocol>(
  spec: ClusterExplorationSpec<P> & { readonly stages: (stages: Stages) => void },
): LabTest {
  const { stages: _, ...whole } = spec;
  const test = clusterExploration({ ...whole, explore: { ...spec.explore, network: 'set' } });
  return {
    ...test,
    // `netsplit explore` knows no stages.
    exploration: undefined,
    run: (subject, options) => {
      const search: Subject['search'] = (cluster, { states = Infinity }) => {
        const stages = new Stages(subject, cluster, states, options);
        spec.stages(stages);
        return stages.asSearch();
      };
      return test.run({ ...subject, search }, options);
    },
  };
}
