import type { ClusterAction, ClusterState, Envelope, Run } from '@netsplit/explorer';
import { dataOfFields, type NodeId } from '@netsplit/simulator';
import { listed } from '../../report/words/listed.ts';
import type { AnsweredCommand } from './log-scene.ts';
import { neededSteps } from './needed-steps.ts';
import type { Messages, NodeState, NodeStep } from './node-states.ts';
import { type NodeEvent, type NodesOnLog, RunningNode } from './running-node.ts';
import { requestsOf, type SceneState, type SceneStates } from './scene-states.ts';

/** A run that a cluster can play, and what is wrong at its end. */
export interface WrongRun {
  readonly run: Run<ClusterState, ClusterAction>;
  readonly why: string;
}

/** Takes the run to a state again with new nodes, which forget nothing. Only messages that these nodes have sent arrive. */
export class RealRun {
  readonly #cluster: NodesOnLog;
  readonly #space: SceneStates;
  readonly #last: SceneState;
  readonly #nodes = new Map<NodeId, RunningNode>();
  /** Each node as the search has it. */
  readonly #searched = new Map<NodeId, NodeState>();
  /** A message of the search → the real one. */
  readonly #envelopes = new Map<Messages, Envelope>();
  /** A request's id in the search → its real id. A cluster numbers its requests in the order in which they are made. */
  readonly #ids = new Map<string, string>();
  readonly #actions: ClusterAction[] = [];
  /** Each message to or from the log so far, with its sender. */
  readonly #stored = new Set<string>();
  /** The events in which a repeated entry changed a server, as `s1 at #30`. */
  readonly #repeats: string[] = [];

  constructor(cluster: NodesOnLog, space: SceneStates, last: SceneState) {
    this.#cluster = cluster;
    this.#space = space;
    this.#last = last;
  }

  /** Returns undefined if the nodes cannot take the run, or if nothing goes wrong in it. */
  take(): WrongRun | undefined {
    for (const step of neededSteps(this.#last)) {
      const node = this.#takeStep(step);
      if (node === undefined) return undefined;
      const { failed } = node.belongings;
      if (failed !== undefined) return { run: this.#run(), why: `${node.id} failed: ${failed}` };
      const wrong = this.#space.scene.wrong(this.#answers());
      if (wrong === undefined) continue;
      const note = `. An entry that came out of the log again changed ${listed(this.#repeats)}`;
      return { run: this.#run(), why: this.#repeats.length === 0 ? wrong : wrong + note };
    }
    return undefined;
  }

  #takeStep(step: NodeStep): RunningNode | undefined {
    const { id } = step.next.node;
    const before = this.#nodes.get(id) ?? new RunningNode(this.#cluster, id);
    const event = this.#eventOf(step, before);
    if (event === undefined) return undefined;
    const node = before.copyFor(event);
    const { sent, viaLog } = node.handle(event);
    this.#match(step, sent);
    const choices = node.hasDrawn && { choices: [0] };
    const action = this.#actionOf(event, id);
    if (action !== undefined) this.#actions.push({ ...action, ...choices });
    const [append] = viaLog;
    const isRepeat = append !== undefined && this.#stored.has(id + textOf(append));
    if (isRepeat && this.#searched.get(id) !== step.next) {
      // A cluster has an event for the start of each node, and one for each action.
      this.#repeats.push(`${id} at #${this.#cluster.names.length + this.#actions.length + 2}`);
    }
    for (const { from, to, message } of viaLog) {
      this.#stored.add(from + textOf({ from, to, message }));
      this.#actions.push({ kind: 'deliver', from, to, message, ...choices });
    }
    this.#nodes.set(id, node);
    this.#searched.set(id, step.next);
    return node;
  }

  #eventOf({ event, needs }: NodeStep, { belongings }: RunningNode): NodeEvent | undefined {
    switch (event.kind) {
      case 'start':
        return event;
      case 'request': {
        const id = `r${this.#ids.size + 1}`;
        this.#ids.set(event.id, id);
        return { ...event, id };
      }
      case 'timer': {
        const names = [this.#withRealIds(event.timer), event.timer];
        const timer = names.find((name) => belongings.timers.includes(name));
        return timer === undefined ? undefined : { kind: 'timer', timer };
      }
      case 'deliver':
        return this.#deliveryOf(needs);
    }
  }

  #deliveryOf(message: Messages): NodeEvent | undefined {
    const envelope = this.#envelopes.get(message);
    if (envelope === undefined) return undefined;
    return { kind: 'deliver', from: envelope.from, to: envelope.to, message: envelope.message };
  }

  /** Finds the real message for each that the step sends in the search: an equal one, or else the one at the same place. */
  #match({ sent: searched }: NodeStep, sent: readonly Envelope[]): void {
    const texts = sent.map(textOf);
    searched.forEach(({ bit, event }, at) => {
      const real = sent[texts.indexOf(this.#withRealIds(textOf(event)))] ?? sent[at];
      if (real?.to === event.to && !this.#envelopes.has(bit)) this.#envelopes.set(bit, real);
    });
  }

  #withRealIds(text: string): string {
    return text.replaceAll(/\br\d+\b/g, (id) => this.#ids.get(id) ?? id);
  }

  /** A cluster starts its nodes by itself, and finds a request by its place in the scene. */
  #actionOf(event: NodeEvent, node: NodeId): ClusterAction | undefined {
    switch (event.kind) {
      case 'start':
        return undefined;
      case 'request':
        return { ...event, node, id: `r${(this.#last.made[this.#ids.size - 1] ?? 0) + 1}` };
      case 'timer':
        return { ...event, node };
      case 'deliver':
        return event.to === this.#cluster.log ? undefined : event;
    }
  }

  #answers(): AnsweredCommand[] {
    const { scene } = this.#space;
    const first = requestsOf(scene).length - scene.commands.length;
    const answers: AnsweredCommand[] = [];
    for (const [at, command] of scene.commands.entries()) {
      const id = `r${this.#last.made.indexOf(first + at) + 1}`;
      const responses = this.#nodes.get(command.node)?.belongings.responses;
      if (responses?.has(id) !== true) break;
      answers.push({ id, ...command, response: responses.get(id) });
    }
    return answers;
  }

  /** A report compares its cluster only with the nodes after the last step, so the other states are empty. */
  #run(): WrongRun['run'] {
    const empty: ClusterState = { nodes: {}, messages: [], histories: {} };
    const views = [...this.#nodes].map(([id, { fields, belongings }]) => {
      const { timers, disk, failed } = belongings;
      const view = { isUp: true, fields: dataOfFields(fields), timers, failed };
      return [id, { ...view, disk: Object.fromEntries(disk) }] as const;
    });
    const last = { ...empty, nodes: Object.fromEntries(views) };
    const steps = this.#actions.map((action, at, { length }) => ({
      action,
      state: at === length - 1 ? last : empty,
    }));
    return { steps: [{ state: empty }, ...steps] };
  }
}

function textOf({ to, message }: Envelope): string {
  return JSON.stringify([to, message]);
}
