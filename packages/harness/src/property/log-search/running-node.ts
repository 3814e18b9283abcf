import { type Envelope, type ExploredCluster, type Recorder, recorderIn } from '@netsplit/explorer';
import {
  copyState,
  type EffectRecord,
  type HostedNode,
  messageOf,
  type NodeId,
  type RequestId,
  type TimerName,
} from '@netsplit/simulator';
import type { FromLog, ToLog } from '@netsplit/simulator/node';

/** The nodes of a search, and the name of their log. The log is not among them. */
export interface NodesOnLog extends Pick<ExploredCluster, 'nodes' | 'values'> {
  readonly log: NodeId;
  /** All nodes with the log, in the order of the cluster. */
  readonly names: readonly NodeId[];
}

/** An event at a node. A server gets its own message to the log back as the next entry. */
export type NodeEvent =
  | { readonly kind: 'start' }
  | ({ readonly kind: 'deliver' } & Envelope)
  | { readonly kind: 'timer'; readonly timer: TimerName }
  | { readonly kind: 'request'; readonly id: RequestId; readonly request: unknown };

/** The state of a node besides its fields. A change replaces the whole object. */
export interface Belongings {
  readonly timers: readonly TimerName[];
  readonly disk: ReadonlyMap<string, unknown>;
  readonly asked: readonly RequestId[];
  readonly responses: ReadonlyMap<RequestId, unknown>;
  /** The error that a handler threw. */
  readonly failed?: string;
}

/** The messages of one step of a node. */
export interface Handled {
  /** Its messages, with those that append an entry. */
  readonly sent: readonly Envelope[];
  /** The messages to the log and from it that arrived in this step, in order. */
  readonly viaLog: readonly Envelope[];
}

/** Ends the step of a server that always has another entry to append. The log may still store the others later. */
const MOST_ENTRIES_IN_A_STEP = 50;

/** Each random number in a search is this one. */
export const DRAWS = [0.5];

const NOTHING: Belongings = { timers: [], disk: new Map(), asked: [], responses: new Map() };

/** A node whose log stores each entry in the step that appends it. */
export class RunningNode {
  readonly id: NodeId;
  belongings: Belongings;
  readonly #cluster: NodesOnLog;
  readonly #context: Recorder;
  #hosted: HostedNode | undefined;
  #entries = 0;

  /** Makes a node that has not started yet. */
  constructor(cluster: NodesOnLog, id: NodeId, belongings = NOTHING) {
    this.#cluster = cluster;
    this.id = id;
    this.belongings = belongings;
    const { disk, asked, responses } = belongings;
    const peers = cluster.names.filter((name) => name !== id);
    const answered = [...responses.keys()];
    this.#context = recorderIn({ id, peers, nowMs: 0, disk, asked, answered, draws: DRAWS });
  }

  /** Its fields, live. */
  get fields(): Readonly<Record<string, unknown>> {
    return this.#hosted?.fields ?? {};
  }

  /** Whether this copy of the node has drawn a random number. */
  get hasDrawn(): boolean {
    return this.#context.choices.length > 0;
  }

  /** An independent copy. It may answer the request of `event`, if that is one. */
  copyFor(event: NodeEvent): RunningNode {
    const { belongings } = this;
    const copy = new RunningNode(
      this.#cluster,
      this.id,
      event.kind === 'request'
        ? { ...belongings, asked: [...belongings.asked, event.id] }
        : belongings,
    );
    copy.#hosted = this.#hosted?.copy(copy.#context);
    copy.#entries = this.#entries;
    return copy;
  }

  release(): void {
    this.#hosted?.release?.();
  }

  /** Handles the event, and then each entry that the node appends. */
  handle(event: NodeEvent): Handled {
    const { log } = this.#cluster;
    const sent: Envelope[] = [];
    const viaLog: Envelope[] = [];
    const due: NodeEvent[] = [event];
    for (const next of due) {
      this.#run(next.kind === 'deliver' && next.to === log ? this.#store(next, viaLog) : next);
      for (const effect of this.#context.effects.splice(0)) {
        if (effect.do !== 'send') {
          this.belongings = after(this.belongings, effect);
          continue;
        }
        const envelope = { from: this.id, to: effect.to, message: effect.message };
        // The log sends each new entry by itself, so no server has to ask.
        if (effect.to === log && (effect.message as ToLog | null)?.kind !== 'append-to-log')
          continue;
        sent.push(envelope);
        if (effect.to === log && due.length <= MOST_ENTRIES_IN_A_STEP)
          due.push({ kind: 'deliver', ...envelope });
      }
      if (this.belongings.failed !== undefined) break;
    }
    return { sent, viaLog };
  }

  /** Plays the log: it stores the entry, and sends it back. */
  #store(append: Envelope, viaLog: Envelope[]): NodeEvent {
    const { entry } = append.message as { readonly entry: unknown };
    const message: FromLog = { kind: 'log', after: this.#entries++, entries: [entry] };
    const reply = { from: append.to, to: this.id, message };
    viaLog.push(append, reply);
    return { kind: 'deliver', ...reply };
  }

  #run(event: NodeEvent): void {
    try {
      switch (event.kind) {
        case 'start':
          this.#hosted = this.#cluster.nodes
            .find(({ id }) => id === this.id)
            ?.create(this.#context);
          return this.#hosted?.start();
        case 'deliver':
          return this.#hosted?.message(event.from, this.#handOver(event.message));
        case 'timer':
          this.belongings = after(this.belongings, { do: 'cancel', name: event.timer });
          return this.#hosted?.timer(event.timer);
        case 'request':
          return this.#hosted?.request(event.id, this.#handOver(event.request));
      }
    } catch (error) {
      this.belongings = { ...this.belongings, failed: messageOf(error) };
    }
  }

  /** A copy of a value in the node's realm. */
  #handOver(value: unknown): unknown {
    const { values } = this.#cluster;
    return values === undefined ? copyState(value) : values.take(value, 'message');
  }
}

function after(before: Belongings, effect: EffectRecord): Belongings {
  const { timers } = before;
  switch (effect.do) {
    case 'timer':
      return { ...before, timers: [...new Set([...timers, effect.name])].sort() };
    case 'cancel':
      return { ...before, timers: timers.filter((timer) => timer !== effect.name) };
    case 'respond':
      return { ...before, responses: new Map(before.responses).set(effect.id, effect.response) };
    case 'write':
      return { ...before, disk: new Map(before.disk).set(effect.key, effect.value) };
    default:
      return before;
  }
}
