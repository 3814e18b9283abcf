import { type Envelope, InternedValues } from '@netsplit/explorer';
import { dataOfFields, type NodeId } from '@netsplit/simulator';
import { type Effort, sizeOf } from './effort.ts';
import { EntryCounters } from './entry-counters.ts';
import { type Handled, type NodeEvent, type NodesOnLog, RunningNode } from './running-node.ts';
import { isSameValue } from './same-value.ts';

type Fields = Readonly<Record<string, unknown>>;

/** A set of messages, with a bit for each. */
export type Messages = bigint;

/** A message that some node has sent. */
export interface KnownMessage {
  readonly bit: Messages;
  readonly event: NodeEvent & Envelope;
}

/** An event in one state of a node, and its result. */
export interface NodeStep {
  readonly event: NodeEvent;
  /** The message that arrives; none for another event. */
  readonly needs: Messages;
  /** The messages that the node sends, in order. */
  readonly sent: readonly KnownMessage[];
  readonly sends: Messages;
  readonly next: NodeState;
}

/** A state of one node, with the steps from it that are known so far. */
export interface NodeState {
  readonly number: number;
  /** A node in this state. Only its copies handle events. */
  readonly node: RunningNode;
  readonly fields: Fields;
  readonly size: number;
  /** The steps that change the node. */
  readonly moves: NodeStep[];
  /** The steps that only send. */
  readonly replies: NodeStep[];
  readonly requests: Map<number, NodeStep>;
  /** The messages whose steps are known. Undefined while those of the timers are not. */
  tried: Messages | undefined;
  /** A copy of the node that no event has changed. */
  spare: RunningNode | undefined;
}

/** A timer only counts if it changes nothing but numbers, and sends the same, this many times in a row. */
const FIRINGS = 10;

/**
 * Learns the states and steps of nodes. Each event runs once in each state.
 *
 * Unless it is exact, it takes states for one if they differ only in the order of keys or in the number of entries that the node has
 * read, and it forgets what a timer counts. So a repeated entry or a retry makes no new state.
 */
export class NodeStates {
  readonly isExact: boolean;
  readonly effort: Effort;
  readonly #cluster: NodesOnLog;
  readonly #values: InternedValues;
  readonly #counters = new EntryCounters();
  readonly #states = new Map<number, NodeState>();
  readonly #messages = new Map<number, KnownMessage>();
  readonly #inboxes = new Map<NodeId, Inbox>();

  constructor(cluster: NodesOnLog, isExact: boolean, effort: Effort) {
    this.effort = effort;
    this.#cluster = cluster;
    this.isExact = isExact;
    this.#values = new InternedValues({ keepsOrder: isExact });
  }

  start(id: NodeId): NodeStep {
    const node = new RunningNode(this.#cluster, id);
    const event = { kind: 'start' } as const;
    return this.#stepOf(event, 0n, node.handle(event), this.#stateOf(node));
  }

  request(state: NodeState, id: string, request: unknown): NodeStep {
    // The same id may stand for another request in another run.
    const key = this.#values.part([id, request], 'a request');
    let step = state.requests.get(key);
    if (step === undefined) {
      const event = { kind: 'request', id, request } as const;
      const node = state.node.copyFor(event);
      step = this.#stepOf(event, 0n, node.handle(event), this.#stateOf(node));
      state.requests.set(key, step);
    }
    return step;
  }

  /** Adds the steps of the timers and of these messages to the `moves` and `replies` of a state, as long as the effort lasts. */
  learn(state: NodeState, messages: Messages): void {
    const { all, list } = this.#inboxOf(state.node.id);
    const untried = messages & all & ~(state.tried ?? 0n);
    if (untried !== 0n) {
      for (const { bit, event } of list)
        if ((untried & bit) !== 0n && !this.effort.isUsedUp) this.#try(state, event, bit);
    }
    if (state.tried === undefined) {
      for (const timer of state.node.belongings.timers)
        if (!this.effort.isUsedUp) this.#try(state, { kind: 'timer', timer }, 0n);
    }
    state.tried = (state.tried ?? 0n) | untried;
  }

  /** Most events change nothing. They share one copy of the node, because a comparison costs less than a copy. */
  #try(state: NodeState, event: NodeEvent, needs: Messages): void {
    const node = state.spare ?? state.node.copyFor(event);
    const handled = node.handle(event);
    const firings = event.kind === 'timer' ? FIRINGS : 1;
    this.effort.countHandlers(firings * (1 + handled.viaLog.length / 2), state.size);
    if (!this.isExact) this.#counters.learn(state.fields, node, handled);
    const isUnchanged = this.#isStill(state, node, false);
    state.spare = isUnchanged ? node : undefined;
    const next = isUnchanged ? state : this.#stateAfter(state, node, event, handled);
    if (next !== state) state.moves.push(this.#stepOf(event, needs, handled, next));
    else if (handled.sent.length > 0) state.replies.push(this.#stepOf(event, needs, handled, next));
  }

  #stateAfter(state: NodeState, node: RunningNode, event: NodeEvent, first: Handled): NodeState {
    if (this.isExact || event.kind !== 'timer' || !this.#isStill(state, node, true))
      return this.#stateOf(node);
    let firings = 1;
    while (firings < FIRINGS && isRepeated(node, event, first)) firings += 1;
    const onlyCounts = firings === FIRINGS && this.#isStill(state, node, true);
    node.release();
    if (onlyCounts) return state;
    const once = state.node.copyFor(event);
    once.handle(event);
    return this.#stateOf(once);
  }

  #isStill(state: NodeState, node: RunningNode, ignoresNumbers: boolean): boolean {
    if (!isSameValue(state.node.belongings, node.belongings)) return false;
    const [known, fields] = [this.#compared(node, state.fields), this.#compared(node, node.fields)];
    for (const name in known) {
      const [before, now] = [known[name], fields[name]];
      const isIgnored = ignoresNumbers && typeof before === 'number' && typeof now === 'number';
      if (!isIgnored && !isSameValue(before, now)) return false;
    }
    return Object.keys(fields).length === Object.keys(known).length;
  }

  #compared({ id }: RunningNode, fields: Fields): Fields {
    return this.isExact ? fields : this.#counters.without(id, fields);
  }

  #stateOf(node: RunningNode): NodeState {
    const fields = dataOfFields(node.fields);
    const compared = this.#compared(node, fields);
    const key = this.#values.part([node.id, compared, node.belongings], `the state of ${node.id}`);
    const known = this.#states.get(key);
    if (known !== undefined) {
      node.release();
      return known;
    }
    const state: NodeState = {
      number: this.#states.size,
      node,
      fields,
      size: sizeOf([fields, node.belongings]),
      moves: [],
      replies: [],
      requests: new Map(),
      tried: undefined,
      spare: undefined,
    };
    this.#states.set(key, state);
    this.effort.countState(state.size);
    return state;
  }

  #stepOf(event: NodeEvent, needs: Messages, handled: Handled, next: NodeState): NodeStep {
    const sent = handled.sent.map((envelope) => this.#add(envelope));
    this.effort.countSends(sent.length);
    return { event, needs, sent, sends: sent.reduce((all, { bit }) => all | bit, 0n), next };
  }

  #add(envelope: Envelope): KnownMessage {
    const key = this.#values.part(envelope, 'a message');
    let known = this.#messages.get(key);
    if (known === undefined) {
      known = { bit: 1n << BigInt(this.#messages.size), event: { kind: 'deliver', ...envelope } };
      this.#messages.set(key, known);
      this.effort.countMessage(sizeOf(envelope));
      const inbox = this.#inboxOf(envelope.to === this.#cluster.log ? envelope.from : envelope.to);
      inbox.all |= known.bit;
      inbox.list.push(known);
    }
    return known;
  }

  #inboxOf(id: NodeId): Inbox {
    let inbox = this.#inboxes.get(id);
    if (inbox === undefined) this.#inboxes.set(id, (inbox = { all: 0n, list: [] }));
    return inbox;
  }
}

/** The messages to one node, with those in which it appends an entry. */
interface Inbox {
  all: Messages;
  readonly list: KnownMessage[];
}

/** Fires a timer again, and returns whether the node sends the same as the first time. */
function isRepeated(
  node: RunningNode,
  event: Extract<NodeEvent, { kind: 'timer' }>,
  first: Handled,
): boolean {
  return (
    node.belongings.timers.includes(event.timer) && isSameValue(first.sent, node.handle(event).sent)
  );
}
