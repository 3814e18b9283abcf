import { DiskError } from '@netsplit/simulator';
import {
  type ComingEvent,
  type HostedNode,
  type NodeContext,
  perform,
} from '@netsplit/simulator/host';
import type { Answer, Line } from './protocol.ts';
import type { Exchange, Program } from './program.ts';
import { ProgramFailed, ThrownByProgram } from './program-failed.ts';
import type { ShownState, StateCheck } from './state-check.ts';

/** The settings that a node shares with its copies. */
export interface NodeSettings {
  readonly role: string;
  /** Present in a search through all runs. `hasDraws` says whether the search offers random numbers. */
  readonly search?: { readonly hasDraws: boolean; readonly check: StateCheck } | undefined;
  /** Whether to drop the lines that the node prints. */
  readonly isMuted?: boolean | undefined;
  /** Gets the weight of each answer, in characters, before its effects are performed. It may throw to refuse them. */
  readonly onEffects?: ((context: NodeContext, characters: number) => void) | undefined;
}

type EventExchange = Exchange<'event' | 'eventWithDraws'>;

/** A search offers few values, so a loop that draws until it gets another one may never end. */
const MOST_DRAWS = 10_000;

/** Printed text that is dropped takes no memory, so a forgotten `print` counts little. It still takes time to read. */
const COST_OF_DROPPED_TEXT = 1 / 32;

/** The nodes that a program hosts. */
export class ProgramNodes {
  readonly program: Program;
  #count = 0;
  #over: number[] = [];
  /** Nodes of clusters that are over are no longer used by anybody. */
  readonly #unused = new FinalizationRegistry<number>((node) => this.#over.push(node));

  constructor(program: Program) {
    this.program = program;
  }

  /** Gives a new node its number. */
  add(node: ProgramNode): number {
    this.#count += 1;
    this.#unused.register(node, this.#count, node);
    return this.#count;
  }

  forget(node: ProgramNode, number: number): void {
    if (this.#unused.unregister(node)) this.#over.push(number);
  }

  /** The nodes that ended since the last call. */
  takeForgotten(): { readonly forget?: readonly number[] } {
    if (this.#over.length === 0) return {};
    const forget = this.#over;
    this.#over = [];
    return { forget };
  }
}

/** A node whose code runs in a program. When the program has answered an event, its effects are performed in their order. */
export class ProgramNode implements HostedNode {
  readonly #nodes: ProgramNodes;
  readonly #settings: NodeSettings;
  readonly #context: NodeContext;
  readonly #number: number;
  readonly #asksDraws: boolean;
  /** The next event, if it was queued before its handler is called. */
  #prepared: Exchange<'event'> | undefined;
  /** A node whose start failed may not exist in the program. */
  #hasStarted = false;
  /** A search reads the fields several times between two events. */
  #fields: Readonly<Record<string, unknown>> | undefined;
  /** Known in a search, once it has read the fields. */
  #shown: ShownState | undefined;

  constructor(nodes: ProgramNodes, settings: NodeSettings, context: NodeContext) {
    this.#nodes = nodes;
    this.#settings = settings;
    this.#context = context;
    this.#number = nodes.add(this);
    this.#asksDraws = settings.search !== undefined && nodes.program.hello.asksDraws;
  }

  start(): void {
    const context = this.#context;
    const { role, search } = this.#settings;
    this.#perform(
      this.#queue({
        type: 'start',
        ...this.#at(context.now()),
        role,
        id: context.id,
        peers: context.peers,
        seed: this.#asksDraws || search?.hasDraws === false ? 0 : context.draw(),
        ...(this.#asksDraws && { asksDraws: true }),
        ...diskOf(context),
      }),
    );
    this.#hasStarted = true;
  }

  message(from: string, body: unknown): void {
    this.#handle({ kind: 'message', from, name: '', body });
  }

  timer(name: string): void {
    this.#handle({ kind: 'timer', from: '', name, body: undefined });
  }

  request(name: string, body: unknown): void {
    this.#handle({ kind: 'request', from: '', name, body });
  }

  prepare(event: ComingEvent): void {
    const nowMs = this.#context.foresee?.(0).nowMs;
    if (nowMs !== undefined)
      this.#prepared = this.#nodes.program.queue('event', this.#lineOf(event, nowMs));
  }

  get fields(): Readonly<Record<string, unknown>> {
    const { program } = this.#nodes;
    // The failed event is still recorded, and its error must not be replaced by another.
    if (!this.#hasStarted || program.ended !== undefined) return {};
    if (this.#fields !== undefined) return this.#fields;
    const { state } = program.ask('state', { type: 'state', node: this.#number });
    const fields = Object.fromEntries(
      Object.entries(state).map(([key, item]) => [key, withSets(item)]),
    );
    const { search } = this.#settings;
    if (search === undefined || !program.hello.copies) return fields;
    const context = this.#context;
    this.#shown = search.check.visit(
      context.id,
      () => [state, diskOf(context)],
      () => this.copy(context),
    );
    return (this.#fields = fields);
  }

  /** JSON is always plain data. */
  checkState(): number {
    return 0;
  }

  copy(context: NodeContext): ProgramNode {
    const { program } = this.#nodes;
    if (!program.hello.copies)
      throw new ProgramFailed('The program cannot copy its nodes: let it answer `copy`.');
    const copy = new ProgramNode(this.#nodes, this.#settings, context);
    copy.#hasStarted = true;
    copy.#shown = this.#shown;
    // It goes out in one batch with the copy's first event.
    program.queue('copy', { type: 'copy', node: copy.#number, of: this.#number });
    return copy;
  }

  /** The answer of a copy to an event. Its effects are not performed. */
  tryOut(event: ComingEvent, nowMs: number): Answer<'event'> {
    const copy = this.copy(this.#context);
    const last = copy.#withDraws(copy.#queue(copy.#lineOf(event, nowMs)), () => 0);
    copy.release();
    return this.#nodes.program.answerOf(last);
  }

  release(): void {
    this.#nodes.forget(this, this.#number);
  }

  #at(nowMs: number): { readonly node: number; readonly nowMs: number } {
    return { node: this.#number, nowMs, ...this.#nodes.takeForgotten() };
  }

  #lineOf({ kind: type, from, name, body }: ComingEvent, nowMs: number): Line {
    const at = this.#at(nowMs);
    if (type === 'message') return { type, ...at, from, message: body };
    return type === 'timer' ? { type, ...at, name } : { type, ...at, id: name, request: body };
  }

  #queue(line: Line): EventExchange {
    return this.#nodes.program.queue(this.#asksDraws ? 'eventWithDraws' : 'event', line);
  }

  #handle(event: ComingEvent): void {
    const exchange = this.#prepared ?? this.#queue(this.#lineOf(event, this.#context.now()));
    const before = this.#shown;
    this.#prepared = this.#fields = this.#shown = undefined;
    if (before !== undefined) {
      const answer = this.#nodes.program.answerOf(exchange);
      // A step with random numbers may end in several ways.
      if (!('ask' in answer))
        this.#settings.search?.check.noteStep(before, event, this.#context.now(), answer);
    }
    this.#perform(exchange);
  }

  /** Answers the program's questions for random numbers. Returns the exchange that has the effects. */
  #withDraws(first: EventExchange, draw: () => number): EventExchange {
    const { program } = this.#nodes;
    let exchange = first;
    for (let draws = 0; 'ask' in program.answerOf(exchange); draws++) {
      if (draws === MOST_DRAWS) {
        throw program.close(
          new ProgramFailed(`A handler drew more than ${MOST_DRAWS} random numbers.`),
        );
      }
      exchange = this.#queue({ type: 'drawn', value: draw() });
    }
    return exchange;
  }

  #perform(first: EventExchange): void {
    const { program } = this.#nodes;
    const { search, isMuted, onEffects } = this.#settings;
    const exchange = this.#withDraws(first, () =>
      search?.hasDraws === true ? this.#context.draw() : 0,
    );
    // A search without random numbers refuses this draw. It comes last, so that the program has finished its handler.
    if (exchange !== first && search?.hasDraws === false) this.#context.draw();
    const { effects, error }: Answer<'event'> = program.answerOf(exchange);
    const dropped = isMuted === true ? printedIn(effects) : 0;
    onEffects?.(this.#context, exchange.answerLength - dropped * (1 - COST_OF_DROPPED_TEXT));
    for (const text of exchange.printed ?? []) this.#context.log(text);
    for (const effect of effects) {
      if (effect.do !== 'log' || isMuted !== true) perform(effect, this.#context);
    }
    if (error !== undefined) throw new ThrownByProgram(error.message, error.trace);
  }
}

function printedIn(effects: Answer<'event'>['effects']): number {
  return effects.reduce((sum, effect) => sum + (effect.do === 'log' ? effect.text.length : 0), 0);
}

/** A program gets its whole disk at once. A damaged value must not stop it, because it may do without that one. */
function diskOf(context: NodeContext): Pick<Extract<Line, { type: 'start' }>, 'disk' | 'damaged'> {
  const readable: [key: string, value: unknown][] = [];
  const damaged: string[] = [];
  for (const key of context.keys()) {
    try {
      readable.push([key, context.read(key)]);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      damaged.push(key);
    }
  }
  return { disk: Object.fromEntries(readable), ...(damaged.length > 0 && { damaged }) };
}

/** JSON has no sets: `{"$set": […]}` stands for one. */
function withSets(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(withSets);
  if ('$set' in value && Array.isArray(value.$set)) return new Set(value.$set.map(withSets));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withSets(item)]));
}
