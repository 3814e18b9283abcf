import type { SceneStage } from './log-scene.ts';
import type { Messages } from './node-states.ts';
import { has, type SceneState, type SceneStates } from './scene-states.ts';

/** Limits for code that never comes to rest, or never answers. */
const MOST_STEPS_TO_REST = 200;
const MOST_STATES_TO_A_STAGE = 2000;

/** A state that a search has queued. */
interface Queued {
  readonly state: SceneState;
  readonly steps: number;
  /** The same nodes were reached in as few steps, with more messages. */
  isCovered: boolean;
}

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
  readonly #limitOf: (states: number) => number;

  /** @param limitOf turns a stage's own limit on states into the one that applies */
  constructor(space: SceneStates, limitOf: (states: number) => number) {
    this.#space = space;
    this.#limitOf = limitOf;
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
        yield* this.#explore(reached, this.#limitOf(stage.states));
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
    for (const { state } of this.#breadthFirst(start, changes, MOST_STATES_TO_A_STAGE)) {
      const isChanged = state.changes === changes && this.#space.isChangeOver(state);
      if (isChanged && state.answers.length >= answers) return state;
      yield;
    }
    if (this.#space.isEffortUsedUp) this.steps = 0;
    else this.isStuck = true;
    return undefined;
  }

  *#explore(start: SceneState, most: number): Generator<void> {
    const { changes, commands } = this.#space.scene;
    const search = this.#breadthFirst(start, changes.length, most);
    let hasLastAnswer = false;
    let found = search.next();
    for (; found.done !== true; found = search.next()) {
      hasLastAnswer ||= found.value.state.answers.length === commands.length;
      yield;
    }
    this.steps = Math.min(this.steps, found.value);
    this.isStuck ||= found.value === Infinity && !hasLastAnswer;
  }

  /** Yields each new state. Returns the number of steps up to which it has tried all runs. */
  *#breadthFirst(start: SceneState, changes: number, most: number): Generator<Queued, number> {
    const space = this.#space;
    const first = { state: space.withReplies(start), steps: 0, isCovered: false };
    const queue: Queued[] = [first];
    const byNodes = new Map([[keyOf(start), [first]]]);
    yield first;
    if (space.isEffortUsedUp) return 0;
    for (const { state: before, steps, isCovered } of queue) {
      if (isCovered || before.answers.length === space.scene.commands.length) continue;
      for (const next of space.successors(before, changes)) {
        if (this.#isWrong(next)) return steps;
        const key = keyOf(next);
        const alike = byNodes.get(key) ?? [];
        if (hasAll(alike, next.messages)) continue;
        if (queue.length >= most) return steps;
        const queued = { state: space.withReplies(next), steps: steps + 1, isCovered: false };
        for (const other of alike) {
          other.isCovered ||=
            other.steps === queued.steps && has(queued.state.messages, other.state.messages);
        }
        byNodes.set(key, [...alike, queued]);
        queue.push(queued);
        this.states += 1;
        yield queued;
        if (space.isEffortUsedUp) return steps;
      }
    }
    return Infinity;
  }

  #isWrong(state: SceneState): boolean {
    if (this.#space.wrongIn(state) !== undefined) this.wrong ??= state;
    return this.wrong !== undefined;
  }
}

function keyOf({ nodes }: SceneState): string {
  let key = '';
  for (const { number } of nodes) key += `${number} `;
  return key;
}

/** The same nodes with fewer messages can do nothing new. */
function hasAll(alike: readonly Queued[], messages: Messages): boolean {
  return alike.some(({ state }) => has(state.messages, messages));
}
