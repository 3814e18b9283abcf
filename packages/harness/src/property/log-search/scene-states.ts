import type { NodeId } from '@netsplit/simulator';
import type { AnsweredCommand, LogScene } from './log-scene.ts';
import type { Messages, NodeState, NodeStates, NodeStep } from './node-states.ts';

/** A state of all nodes in a scene. */
export interface SceneState {
  readonly nodes: readonly NodeState[];
  /** All messages so far. Each may arrive at any later step. */
  readonly messages: Messages;
  /** The places in `requestsOf` of the requests that are made, in their order. */
  readonly made: readonly number[];
  /** The numbers of changes and of commands that are made. */
  readonly changes: number;
  readonly commands: number;
  readonly answers: readonly AnsweredCommand[];
  /** The step that led here, and the state before it. */
  readonly step: NodeStep | undefined;
  readonly before: SceneState | undefined;
}

/** All requests of a scene. */
export function requestsOf({ setUp = [], changes, commands }: LogScene): LogScene['commands'] {
  return [...setUp, ...changes, ...commands];
}

/** The states of a scene, and the steps between them. */
export class SceneStates {
  readonly scene: LogScene;
  readonly nodeStates: NodeStates;
  readonly #names: readonly NodeId[];
  readonly #requests: LogScene['commands'];
  readonly #firstChange: number;
  readonly #firstCommand: number;

  constructor(scene: LogScene, nodeStates: NodeStates) {
    this.scene = scene;
    this.nodeStates = nodeStates;
    this.#names = Object.keys(scene.nodes).filter((name) => name !== scene.log);
    this.#requests = requestsOf(scene);
    this.#firstChange = scene.setUp?.length ?? 0;
    this.#firstCommand = this.#firstChange + scene.changes.length;
  }

  /** From now on, a state may lack some of its steps. */
  get isEffortUsedUp(): boolean {
    return this.nodeStates.effort.isUsedUp;
  }

  /** The state after the start of all nodes. */
  started(): SceneState {
    let state: SceneState = {
      nodes: [],
      messages: 0n,
      made: [],
      changes: 0,
      commands: 0,
      answers: [],
      step: undefined,
      before: undefined,
    };
    for (const name of this.#names) state = this.after(state, this.nodeStates.start(name));
    return state;
  }

  /** The state after a step. If the step answers a command, the next command is made with it. */
  after(before: SceneState, step: NodeStep): SceneState {
    const nodes = [...before.nodes];
    nodes[this.#names.indexOf(step.next.node.id)] = step.next;
    // This runs for each step, and a spread is slower.
    const state: SceneState = {
      nodes,
      messages: before.messages | step.sends,
      made: before.made,
      changes: before.changes,
      commands: before.commands,
      answers: before.answers,
      step,
      before,
    };
    const at = this.#firstCommand + state.answers.length;
    const open = state.answers.length < state.commands ? this.#requests[at] : undefined;
    if (open?.node !== step.next.node.id) return state;
    const id = this.#idOf(state, at);
    const { responses } = step.next.node.belongings;
    if (!responses.has(id)) return state;
    const answers = [...state.answers, { id, ...open, response: responses.get(id) }];
    const answered = { ...state, answers };
    return this.wrongIn(answered) === undefined ? this.withNextCommand(answered) : answered;
  }

  withNextCommand(state: SceneState): SceneState {
    if (state.commands === this.scene.commands.length) return state;
    const at = this.#firstCommand + state.commands;
    return this.withRequest({ ...state, commands: state.commands + 1 }, at);
  }

  withRequest(state: SceneState, at: number): SceneState {
    const planned = this.#requests[at];
    const node = state.nodes[this.#names.indexOf(planned?.node ?? '')];
    if (node === undefined) throw new RangeError(`request ${at + 1} names no node of the scene`);
    const asked = { ...state, made: [...state.made, at] };
    const id = this.#idOf(asked, at);
    return this.after(asked, this.nodeStates.request(node, id, planned?.request));
  }

  /** Whether the latest change needs no further step. */
  isChangeOver(state: SceneState): boolean {
    if (state.changes === 0 || this.scene.hasUnansweredChanges === true) return true;
    const id = this.#idOf(state, this.#firstChange + state.changes - 1);
    return state.nodes.some(({ node }) => node.belongings.responses.has(id));
  }

  /**
   * The state after all steps that only send. A message never has to arrive, so these steps rule out no later one, and a search need
   * not try their orders.
   */
  withReplies(start: SceneState): SceneState {
    let { messages } = start;
    for (let known: Messages | undefined; known !== messages;) {
      known = messages;
      for (const node of start.nodes) {
        this.nodeStates.learn(node, messages);
        for (const { needs, sends } of node.replies) if (has(messages, needs)) messages |= sends;
      }
    }
    return messages === start.messages ? start : { ...start, messages };
  }

  /** The states after each step that changes a node. `state` must have its replies. */
  *successors(
    state: SceneState,
    mostChanges: number,
    idle = this.scene.idle ?? [],
  ): Generator<SceneState> {
    if (state.changes < mostChanges && this.isChangeOver(state)) {
      const at = this.#firstChange + state.changes;
      yield this.withRequest({ ...state, changes: state.changes + 1 }, at);
    }
    for (const { node, moves } of state.nodes) {
      if (idle.includes(node.id)) continue;
      for (const step of moves) if (has(state.messages, step.needs)) yield this.after(state, step);
    }
  }

  /** Says what is wrong with the step that led to this state, if anything is. */
  wrongIn({ answers, before, step }: SceneState): string | undefined {
    const node = step?.next.node;
    if (node?.belongings.failed !== undefined)
      return `${node.id} failed: ${node.belongings.failed}`;
    return answers === before?.answers ? undefined : this.scene.wrong(answers);
  }

  /** A cluster numbers its requests in the order in which they are made. With fixed ids, these orders lead to the same states. */
  #idOf({ made }: SceneState, at: number): string {
    return `r${(this.nodeStates.isExact ? made.indexOf(at) : at) + 1}`;
  }
}

export function has(messages: Messages, some: Messages): boolean {
  return (messages & some) === some;
}
