import type { NodeId } from '@netsplit/simulator';
import type { Behaviour, NodeStatus, Outcome, Way } from './behaviour.ts';
import { ByPart } from './by-part.ts';
import type { ExploredCluster } from './cluster.ts';
import { Histories } from './history.ts';
import { Transitions } from './transitions.ts';

/** Answers questions about the nodes' behaviour. It runs their handlers for answers that it does not know yet. */
export class LearnedBehaviour implements Behaviour {
  readonly transitions: Transitions;
  readonly histories: Histories;
  readonly #names: readonly NodeId[];
  readonly #idleTimers: ExploredCluster['idleTimers'];
  readonly #ways = new ByPart<Way>();
  readonly #statuses = new ByPart<NodeStatus>();

  constructor(cluster: ExploredCluster) {
    this.transitions = new Transitions(cluster);
    this.histories = new Histories(this.transitions.parts, cluster);
    this.#names = cluster.nodes.map(({ id }) => id);
    this.#idleTimers = cluster.idleTimers;
  }

  outcomes(part: number, event: number, tick: number): readonly Outcome[] {
    return this.transitions.outcomes(part, event, tick);
  }

  status(part: number): NodeStatus {
    return this.#statuses.get(part) ?? this.#statuses.set(part, this.#statusOf(part));
  }

  crashed(part: number): number {
    return this.transitions.crashed(part);
  }

  wayOf(message: number): Way {
    return this.#ways.get(message) ?? this.#ways.set(message, this.#wayOf(message));
  }

  ended(history: number): number {
    return this.histories.ended(history);
  }

  historyAfter(history: number, entry: number, seen: readonly number[]): number {
    return this.histories.after(history, entry, seen);
  }

  #statusOf(part: number): NodeStatus {
    const { isUp, asked, timers } = this.transitions.node(part);
    return {
      isUp,
      asked: asked.length,
      timers: [...timers]
        .filter((name) => this.#idleTimers?.includes(name) !== true)
        .map((name) => this.transitions.eventPart({ kind: 'timer', name })),
    };
  }

  #wayOf(message: number): Way {
    const { from, to } = this.transitions.envelope(message);
    return { from: this.#names.indexOf(from), to: this.#names.indexOf(to) };
  }
}
