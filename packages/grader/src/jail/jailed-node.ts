import {
  type ComingEvent,
  type HostedNode,
  nextCheck,
  type NodeContext,
} from '@netsplit/simulator/host';
import { StateError } from '@netsplit/simulator';
import { decodeFields } from './decode.ts';
import type { Jail, Request } from './jail.ts';
import type { Effect, HandlerInput, Question, Reply, StateReply, Thrown } from './protocol.ts';

/** The bytes of one event that a search may take back. One step of a search holds up to 500 events. */
const MOST_FORGOTTEN = 256 * 1024;

/** Least and most random numbers that are sent with an event. In between, as many as the node took last time. */
const FEWEST_DRAWS = 2;
const MOST_DRAWS = 256;

/** Counters that survive a node's restarts. */
export interface NodeCounters {
  /** Number of events that the node has handled. */
  handled: number;
  /** Number of the event after which the kernel checks the node's state next. */
  checkDue: number;
}

/** Services that the nodes of one jail share. */
export interface JailServices {
  readonly jail: Jail;
  /** Returns the number of a new node. */
  newNodeNumber(): number;
  /** Returns the number of a cluster with these nodes, after telling it to the jail. */
  clusterOf(names: readonly string[]): number;
  /** Called when a node has got its next event. */
  eventQueued(node: JailedNode): void;
  readonly eventCpuMs: number;
  readonly eventWallMs: number;
  /** Whether output is kept. Never in a hidden test. */
  readonly keepsOutput: boolean;
  /** Counts the data that a cluster's nodes send. A negative number takes data back. @throws {JailEnded} over the limit */
  count(cluster: number, bytes: number): void;
}

/** A value thrown in the jail that is no Error. */
export class ThrownInJail {
  /** The message that the kernel reports. */
  readonly message: string;
  /** The message for a student. */
  readonly described: string;

  constructor(message: string, described: string) {
    this.message = message;
    this.described = described;
  }
}

/**
 * A node whose code runs in the jail. A handler returns here after it has returned there; its effects are then
 * applied through the context, in their order.
 */
export class JailedNode implements HostedNode {
  readonly #services: JailServices;
  readonly #context: NodeContext;
  readonly #number: number;
  /** The jail's first reply to the current event, if it came before the handler was called. */
  #earlyReply: Reply | undefined;
  /** The node's state after its last event. */
  #state: StateReply | undefined;
  readonly #counters: NodeCounters;
  #cluster = 0;
  #earlyReplySize = 0;
  /** The counted bytes of the last event, if this node is a copy in a search. */
  #ofLastEvent: number | undefined;
  /** Random numbers of this event that the node has not taken. */
  #drawsLeft = 0;
  /** Random numbers that this event has taken. */
  #drawsTaken = 0;
  #drawsRandomNumbers = false;
  /** Why this copy of a node could not be created. */
  #failed: Thrown | undefined;

  private constructor(services: JailServices, context: NodeContext, counters: NodeCounters) {
    this.#services = services;
    this.#context = context;
    this.#number = services.newNodeNumber();
    this.#counters = counters;
  }

  /** Creates and starts a node. @throws the errors of its fields and constructor */
  static create(
    services: JailServices,
    context: NodeContext,
    classIndex: number,
    counters: NodeCounters,
  ): JailedNode {
    const node = new JailedNode(services, context, counters);
    const names = context.cluster ?? [context.id, ...context.peers];
    const cluster = services.clusterOf(names);
    node.#cluster = cluster;
    const position = names.indexOf(context.id);
    const reply = services.jail.exchange([
      'start',
      node.#number,
      node.#nextInput(),
      classIndex,
      cluster,
      position,
    ]);
    if (reply[1] === 'threw') throw thrownValue(reply[2]);
    node.#earlyReply = reply;
    node.#earlyReplySize = services.jail.lineSize;
    return node;
  }

  get counters(): NodeCounters {
    return this.#counters;
  }

  start(): void {
    this.#perform(() => {
      throw this.#services.jail.close('protocol');
    });
  }

  message(from: string, body: unknown): void {
    this.#perform(() => ['message', this.#number, this.#nextInput(), from, body]);
  }

  timer(name: string): void {
    this.#perform(() => ['timer', this.#number, this.#nextInput(), name]);
  }

  request(id: string, body: unknown): void {
    this.#perform(() => ['request', this.#number, this.#nextInput(), id, body]);
  }

  prepare({ kind, from, name, body }: ComingEvent): void {
    const request: Request =
      kind === 'timer'
        ? ['timer', this.#number, this.#nextInput(), name]
        : [kind, this.#number, this.#nextInput(), kind === 'message' ? from : name, body];
    this.#services.eventQueued(this);
    this.#services.jail.send(request, (reply) => {
      this.#earlyReply = reply;
      this.#earlyReplySize = this.#services.jail.lineSize;
      this.onEarlyReply?.();
    });
  }

  /** Receives the jail's first reply to an event. */
  onEarlyReply: (() => void) | undefined;

  get fields(): Readonly<Record<string, unknown>> {
    if (this.#state?.[0] !== 'fields') this.#state = this.#askState(2);
    if (this.#state[0] === 'refused') throw stateError(this.#state);
    try {
      return decodeFields(this.#state[1]);
    } catch {
      throw this.#services.jail.close('protocol');
    }
  }

  checkState(): number {
    this.#state ??= this.#askState(1);
    if (this.#state[0] === 'fields') this.#state = this.#askState(1);
    if (this.#state[0] === 'refused') throw stateError(this.#state);
    if (this.#state[0] !== 'plain') throw this.#services.jail.close('protocol');
    this.#counters.checkDue = nextCheck(this.#state[1], this.#counters.handled);
    return this.#state[1];
  }

  copy(context: NodeContext): HostedNode {
    const copy = new JailedNode(this.#services, context, { ...this.#counters });
    copy.#drawsRandomNumbers = this.#drawsRandomNumbers;
    copy.#cluster = this.#cluster;
    // A fork of a simulation names its cluster, and keeps all events.
    if (context.cluster === undefined) copy.#ofLastEvent = 0;
    // Sent with the copy's first event, which reports an error.
    this.#services.jail.send(['copy', copy.#number, null, this.#number], (reply) => {
      if (reply[1] === 'threw') copy.#failed = reply[2];
    });
    return copy;
  }

  release(): void {
    this.#forgetLastEvent();
    this.#services.jail.send(['release', 0, null, [this.#number]], () => {});
  }

  /** A search keeps no trace. It holds the events of one step, and the last event of each copy that it has not released. */
  #forgetLastEvent(): void {
    if (this.#ofLastEvent === undefined) return;
    this.#services.count(this.#cluster, -Math.min(this.#ofLastEvent, MOST_FORGOTTEN));
    this.#ofLastEvent = 0;
  }

  #nextInput(): HandlerInput {
    this.#counters.handled += 1;
    this.#state = undefined;
    const draws = this.#drawsRandomNumbers ? clampDraws(this.#drawsTaken) : 0;
    this.#drawsTaken = 0;
    const foresight = this.#context.foresee?.(draws);
    // Without a known schedule, the kernel checks the state after each event.
    const output = this.#services.keepsOutput ? 1 : 0;
    if (foresight === undefined) return [null, null, 0, 2, output];
    this.#drawsLeft = draws;
    const isDue = this.#counters.handled >= this.#counters.checkDue;
    const { nowMs, isDiskFull } = foresight;
    return [nowMs, foresight.draws, isDiskFull ? 1 : 0, isDue ? 1 : 0, output];
  }

  #perform(request: () => Request): void {
    const { jail, eventCpuMs, eventWallMs } = this.#services;
    this.#forgetLastEvent();
    const isEarly = this.#earlyReply !== undefined;
    let reply = this.#earlyReply ?? jail.exchange(request());
    let size = isEarly ? this.#earlyReplySize : jail.lineSize;
    this.#earlyReply = undefined;
    const untilCpuMs = jail.cpuMs + eventCpuMs;
    const untilMs = performance.now() + eventWallMs;
    for (;;) {
      if (this.#failed !== undefined) throw thrownValue(this.#failed);
      if (reply[1] !== 'done' && reply[1] !== 'ask') throw jail.close('protocol');
      const [tag, is, effects, drawn] = reply;
      this.#services.count(this.#cluster, size);
      if (this.#ofLastEvent !== undefined) this.#ofLastEvent += size;
      this.#draw(drawn);
      for (const effect of effects) this.#applyExpected(effect);
      if (is === 'done') {
        this.#state = reply[5] ?? undefined;
        if (reply[4] !== null) throw thrownValue(reply[4]);
        return;
      }
      // A loop of questions never exceeds the limit for one wait, so check the total here.
      if (jail.cpuMs > untilCpuMs || performance.now() > untilMs) throw jail.close('time');
      reply = this.#answer(tag, reply[4]);
      size = jail.lineSize;
    }
  }

  /** Takes as many random numbers from the stream as the node has used. */
  #draw(count: number): void {
    if (count > this.#drawsLeft) throw this.#services.jail.close('protocol');
    this.#drawsLeft -= count;
    this.#drawsTaken += count;
    for (let at = 0; at < count; at++) this.#context.draw();
  }

  /** Applies an effect that the jail expects to succeed. @throws {JailEnded} if it is refused */
  #applyExpected(effect: Effect): void {
    try {
      this.#apply(effect);
    } catch {
      throw this.#services.jail.close('protocol');
    }
  }

  #apply(effect: Effect): void {
    const context = this.#context;
    switch (effect[0]) {
      case 'send':
        return context.send(effect[1], effect[2]);
      case 'all':
        return context.broadcast(effect[1]);
      case 'timer':
        return context.setTimer(effect[1], effect[2]);
      case 'cancel':
        return context.cancelTimer(effect[1] as string);
      case 'respond':
        return context.respond(effect[1], effect[2]);
      case 'output':
        return context.output(effect[1], effect[2]);
      case 'note':
        return context.note(effect[1]);
      case 'log':
        return context.log(effect[1]);
      case 'write':
        return context.write(effect[1], effect[2]);
      case 'sync':
        return context.sync();
    }
  }

  #answer(tag: number, question: Question): Reply {
    const { jail } = this.#services;
    let value: unknown;
    try {
      value = this.#valueFor(question);
    } catch (error) {
      const { name, message } = error as Error;
      return jail.answer(tag, ['answer', 0, null, 'error', [name, message]]);
    }
    return value === undefined
      ? jail.answer(tag, ['answer', 0, null, 'value'])
      : jail.answer(tag, ['answer', 0, null, 'value', value]);
  }

  #valueFor(question: Question): unknown {
    const context = this.#context;
    switch (question[0]) {
      case 'now':
        return context.now();
      case 'draw': {
        if (question[1] === 1) return [context.draw()];
        this.#drawsRandomNumbers = true;
        // Doubles with each question, so that shuffling a thousand members needs a dozen questions.
        const draws = context.foresee?.(clampDraws(this.#drawsTaken)).draws ?? [context.draw()];
        this.#drawsLeft = draws.length;
        return draws;
      }
      case 'read':
        return context.read(question[1]);
      case 'keys':
        return context.keys();
      case 'try':
        this.#apply(question[1]);
        return null;
    }
  }

  #askState(how: 1 | 2): StateReply {
    const reply = this.#services.jail.exchange(['state', this.#number, null, how]);
    if (reply[1] === 'value') {
      const state = reply[2] as StateReply | null;
      if (Array.isArray(state) && ['plain', 'fields', 'refused'].includes(String(state[0]))) {
        return state;
      }
    }
    throw this.#services.jail.close('protocol');
  }
}

function clampDraws(draws: number): number {
  return Math.min(Math.max(draws, FEWEST_DRAWS), MOST_DRAWS);
}

/** Makes a value of this realm from one that was thrown in the jail. */
export function thrownValue([isError, name, message, stack, described]: Thrown): unknown {
  if (isError === 0) return new ThrownInJail(message, described);
  const error = new Error(message);
  Object.defineProperty(error, 'name', { value: name, configurable: true, writable: true });
  error.stack = stack;
  return error;
}

function stateError([, path, message]: Extract<StateReply, readonly ['refused', ...unknown[]]>) {
  const error = new StateError(path, '', '');
  error.message = message;
  return error;
}
