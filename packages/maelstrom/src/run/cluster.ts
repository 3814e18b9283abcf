import {
  type Act,
  type Distribution,
  EventBudgetReached,
  type HostedNode,
  type NodeContext,
  NodeError,
  Simulation,
  type TraceWriter,
  ValueError,
} from '@netsplit/simulator';
import { Draws } from '../draws.ts';
import { Pacer } from '../pacer.ts';
import { parseExactly, printExactly } from '../protocol/exact-json.ts';
import {
  type Body,
  type Message,
  ProtocolError,
  readMessage,
  replyTo,
  shown,
} from '../protocol/message.ts';
import type { Launch, Program } from '../protocol/program.ts';
import type { Settings } from '../settings.ts';
import { standIn } from '../stand-in.ts';
import type { Finding } from '../workloads/workload.ts';
import { Clients } from './clients.ts';
import { ServiceReads } from './service-reads.ts';
import { type Service, SERVICES } from './services.ts';

/** The timer in whose event a node sends the messages that its program wrote. */
const STDOUT = 'stdout';
/** A node may forward a message with its `src` unchanged. On the simulated network, this field of the body carries it. */
const FORWARDED_FROM = 'forwarded from';
const MOST_EVENTS = 10_000_000;
const MOST_WAITING = 500_000;

/** One life of a node, from its start to its crash. */
export interface Life {
  readonly node: string;
  readonly program: Program;
  /** The client that sends `init`. */
  readonly greeter: string;
  /** Lines that the program wrote and the simulation has not sent yet. */
  readonly outbox: string[];
  /** After a restart, messages wait here until the program has answered `init`. */
  held: Message[] | undefined;
}

interface ClusterListener {
  restarted(life: Life): void;
  /** The test cannot go on. */
  ended(finding: Finding): void;
  /** Netsplit or the machine failed. */
  threw(error: unknown): void;
  readonly traffic?: ((direction: 'send' | 'recv', line: string) => void) | undefined;
}

/** The programs and services of a test, as the nodes of a simulation. */
export class Cluster {
  readonly simulation: Simulation;
  readonly pacer: Pacer;
  readonly clients: Clients;
  readonly serviceReads = new ServiceReads();
  /** The nodes that are up. */
  readonly lives = new Map<string, Life>();
  /** The number of messages between nodes, services included. */
  messageCount = 0;
  /** The first message to a client that answered no open request. */
  firstIgnored: Message | undefined;
  /** Whether any program has written a whole line. */
  hasHeardProgram = false;
  readonly #names: ReadonlySet<string>;
  readonly #listener: ClusterListener;

  constructor(settings: Settings, launch: Launch, listener: ClusterListener, record?: TraceWriter) {
    const { seed } = settings;
    const nodes = [
      ...settings.nodes.map((id) => ({
        id,
        role: 'node',
        create: (context: NodeContext) => this.#start(context, launch),
      })),
      ...Object.entries(SERVICES).map(([id, make]) => ({
        id,
        role: 'service',
        create: (context: NodeContext) => this.#serve(context, make(new Draws(seed, id))),
      })),
    ];
    this.#listener = listener;
    this.#names = new Set(nodes.map(({ id }) => id));
    this.simulation = new Simulation({
      seed,
      nodes,
      record,
      network: { delayMs: delayOf(settings) },
      maxEvents: MOST_EVENTS,
      observe: (act) => this.#observe(act),
    });
    this.pacer = new Pacer(this.simulation, (error) => {
      if (error instanceof EventBudgetReached) this.#overflow('10,000,000 events');
      else listener.threw(error instanceof NodeError ? error.cause : error);
    });
    this.clients = new Clients(this.simulation, this.pacer);
  }

  /** Gives a restarted node the messages that waited for it. */
  admit(life: Life): void {
    const { held = [] } = life;
    life.held = undefined;
    for (const message of held) this.#deliver(life, message);
  }

  stop(): void {
    this.pacer.stop();
    for (const { program } of this.lives.values()) program.stop();
  }

  #start(context: NodeContext, launch: Launch): HostedNode {
    const node = context.id;
    const program = launch(
      {
        line: (line) => this.#post(node, line),
        failed: (why) => this.pacer.soon(() => this.#blame(node, why)),
      },
      node,
    );
    const life: Life = { node, program, greeter: this.clients.add(), outbox: [], held: undefined };
    this.lives.set(node, life);
    return standIn({
      message: (from, carried) => this.#deliver(life, unpacked(from, node, carried)),
      request: (id) => {
        const message = this.clients.messageOf(id);
        if (message !== undefined) this.#deliver(life, message);
      },
      timer: () => {
        for (const line of life.outbox.splice(0)) this.#sendLine(context, line);
      },
    });
  }

  #serve(context: NodeContext, service: Service): HostedNode {
    return standIn({
      message: (from, carried) => {
        const message = unpacked(from, context.id, carried);
        // Two services would answer each other for ever.
        if (Object.hasOwn(SERVICES, message.src)) return;
        const reply = this.serviceReads.answer(service, context, message, this.simulation);
        this.#send(context, replyTo(message, reply));
      },
    });
  }

  #deliver(life: Life, message: Message): void {
    // A program may use a service before it answers `init`.
    const isOfStart = message.src === life.greeter || Object.hasOwn(SERVICES, message.src);
    if (life.held !== undefined && !isOfStart) {
      life.held.push(message);
      return;
    }
    const line = printExactly({ id: this.simulation.eventCount, ...message });
    this.#listener.traffic?.('recv', line);
    life.program.write(line);
  }

  #post(node: string, line: string): void {
    if (line.trim() === '') return;
    this.hasHeardProgram = true;
    const count = this.lives.get(node)?.outbox.push(line) ?? 0;
    if (count === 1) this.pacer.soon(() => this.simulation.wake(node, STDOUT));
    const { pendingCount, heldCount } = this.simulation;
    if (count + pendingCount + heldCount > MOST_WAITING)
      this.#overflow('500,000 messages under way');
  }

  #sendLine(context: NodeContext, line: string): void {
    this.#listener.traffic?.('send', line);
    try {
      this.#send(context, readMessage(line, parseExactly));
    } catch (error) {
      if (error instanceof ProtocolError) this.#blame(context.id, `wrote ${error.message}`);
      else if (error instanceof ValueError) {
        this.#listener.ended({
          verdict: 'unknown',
          why: `The simulated network cannot carry a message of ${context.id}: ${error.message}`,
        });
      } else throw error;
    }
  }

  #send(context: NodeContext, message: Message): void {
    const { src, dest, body } = message;
    for (const [field, name] of Object.entries({ src, dest })) {
      if (this.#names.has(name) || this.clients.has(name)) continue;
      throw new ProtocolError(
        `a message whose ${field} is no node, client or service: ${shown(message)}`,
      );
    }
    if (this.#names.has(dest)) {
      this.messageCount += 1;
      context.send(dest, src === context.id ? body : { ...body, [FORWARDED_FROM]: src });
      return;
    }
    const open = this.clients.answeredBy(message);
    if (open === undefined) {
      this.firstIgnored ??= message;
      context.note(`${dest} does not wait for this reply: ${shown(body)}`);
    } else if (open.message.dest === context.id) {
      this.clients.stopWaiting(dest);
      context.respond(open.id, body);
    } else {
      // In the simulator, only the node that got a request can answer it.
      context.note(`answers ${open.id} for ${open.message.dest}`);
      this.#post(open.message.dest, printExactly(message));
    }
  }

  #observe(act: Act): void {
    this.clients.observe(act);
    const life = this.lives.get(act.node);
    if (life === undefined) return;
    if (act.kind === 'crashed') {
      life.program.stop();
      this.lives.delete(act.node);
    } else if (act.kind === 'started' && act.incarnation > 0) {
      life.held = [];
      this.#listener.restarted(life);
    }
  }

  #blame(node: string, text: string): void {
    const [why, ...evidence] = text.split('\n');
    this.#listener.ended({
      verdict: 'invalid',
      why: `${node} ${why}`,
      evidence,
      event: this.simulation.eventCount,
    });
  }

  #overflow(limit: string): void {
    const why = `The test reached its limit of ${limit}. Look for nodes that send in a loop, or lower --rate or --time-limit.`;
    this.#listener.ended({ verdict: 'unknown', why });
  }
}

function unpacked(from: string, dest: string, carried: unknown): Message {
  const { [FORWARDED_FROM]: src, ...body } = carried as Body;
  return { src: typeof src === 'string' ? src : from, dest, body };
}

function delayOf({ latencyMs, latencyShape }: Settings): Distribution {
  if (latencyMs === 0 || latencyShape === 'constant') return latencyMs;
  return latencyShape === 'uniform'
    ? { kind: 'uniform', minMs: 0, maxMs: 2 * latencyMs }
    : { kind: 'exponential', meanMs: latencyMs };
}
