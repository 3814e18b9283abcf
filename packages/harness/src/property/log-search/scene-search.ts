import type { Limits } from './limits.ts';
import type { SceneStage } from './log-scene.ts';
import type { SceneState, SceneStates } from './scene-states.ts';
import { StateQueue } from './state-queue.ts';

/** Limits for code that never comes to rest, or never answers. */
const MOST_STEPS_TO_REST = 200;
const MOST_STATES_TO_A_STAGE = 2000;

/** The limit on states of a search that can try all runs of this many steps without another state. */
type MostStates = (steps: number) => number;

/** Searches a scene, stage by stage. Its methods yield after each state, so that the caller can keep to a time. */
export class SceneSearch {
  states = 0;
  /** The least number of steps up to which a stage that ran out of states tried all runs. */
  steps = Infinity;
  /** The first state in which something is wrong. */
  wrong: SceneState | undefined;
  /** The search could not reach a stage, or tried all runs and found none with the last answer. */
  isStuck = false;
  readonly #space: SceneStates;
  readonly #statesOf: Limits['statesOf'];

  constructor(space: SceneStates, statesOf: Limits['statesOf']) {
    this.#space = space;
    this.#statesOf = statesOf;
  }

  *run(): Generator<void> {
    const space = this.#space;
    let state = space.started();
    for (let before: SceneState | undefined = state; before; before = before.before)
      if (this.#isWrong(before)) return;
    for (let at = 0; at < (space.scene.setUp?.length ?? 0); at++) {
      state = yield* this.#rest(space.withRequest(state, at));
      if (this.wrong !== undefined) return;
    }
    let reached: SceneState | undefined = space.withNextCommand(state);
    if (this.#isWrong(reached)) return;
    for (const stage of space.scene.stages) {
      reached = yield* this.#reach(reached, stage);
      if (reached !== undefined && stage.states !== undefined)
        yield* this.#explore(reached, (steps) => this.#statesOf(stage, steps));
      if (reached === undefined || this.wrong !== undefined) return;
    }
  }

  /** Takes steps until none changes a node. The nodes take turns, so that none can hold up the others. */
  *#rest(start: SceneState): Generator<void, SceneState> {
    let state = start;
    for (let steps = 0; steps < MOST_STEPS_TO_REST && !this.#isWrong(state); steps++) {
      const next = [...this.#space.successors(this.#space.withReplies(state), 0, [])];
      const chosen = next[steps % next.length];
      if (chosen === undefined) break;
      state = chosen;
      yield;
    }
    return this.#isWrong(state) ? state : this.#space.withReplies(state);
  }

  *#reach(
    start: SceneState,
    { changes, answers }: SceneStage,
  ): Generator<void, SceneState | undefined> {
    for (const state of this.#breadthFirst(start, changes, () => MOST_STATES_TO_A_STAGE)) {
      const isChanged = state?.changes === changes && this.#space.isChangeOver(state);
      if (isChanged && state.answers.length >= answers) return state;
      yield;
    }
    if (this.#space.isEffortUsedUp) this.steps = 0;
    else this.isStuck = true;
    return undefined;
  }

  *#explore(start: SceneState, most: MostStates): Generator<void> {
    const { changes, commands } = this.#space.scene;
    const search = this.#breadthFirst(start, changes.length, most);
    let hasLastAnswer = false;
    let found = search.next();
    for (; found.done !== true; found = search.next()) {
      hasLastAnswer ||= found.value?.answers.length === commands.length;
      yield;
    }
    this.steps = Math.min(this.steps, found.value);
    this.isStuck ||= found.value === Infinity && !hasLastAnswer;
  }

  /**
   * Yields each new state, and undefined between them. Returns the number of steps up to which it has tried all runs. At its limit, it
   * still checks the last step of the runs that are one step longer, because their states need no room.
   */
  *#breadthFirst(
    start: SceneState,
    changes: number,
    most: MostStates,
  ): Generator<SceneState | undefined, number> {
    const space = this.#space;
    const queue = new StateQueue(space.withReplies(start));
    let longest = Infinity;
    yield queue.first;
    if (space.isEffortUsedUp) return 0;
    for (const { state: before, steps, isCovered } of queue) {
      if (steps === longest) break;
      if (isCovered || before.answers.length === space.scene.commands.length) continue;
      const room = most(steps + 1);
      for (const next of space.successors(before, changes)) {
        if (this.#isWrong(next)) return steps;
        if (longest < Infinity || queue.covers(next)) continue;
        if (queue.size >= room) {
          longest = steps + 1;
          continue;
        }
        const state = space.withReplies(next);
        queue.add(state, steps + 1);
        this.states += 1;
        yield state;
        if (space.isEffortUsedUp) return steps;
      }
      yield undefined;
    }
    return longest;
  }

  #isWrong(state: SceneState): boolean {
    if (this.#space.wrongIn(state) !== undefined) this.wrong ??= state;
    return this.wrong !== undefined;
  }
}
