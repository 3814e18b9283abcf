import type { NodeContext } from '@netsplit/simulator';
import { warnOnce } from '@netsplit/simulator/parts';
import { carried } from './async-context.ts';
import { Connection, type Packet, resetOf, type Wire } from './connection.ts';
import { jobs } from './jobs.ts';
import { messageOf, packetOf, type PacketMessage } from './packet-message.ts';
import type { Timers } from './timers.ts';

/** The connections of one service: those that it opened, and those to the ports on which it listens. */
export class Connections {
  readonly #context: NodeContext;
  readonly #wire: Wire;
  readonly #open = new Map<string, Connection>();
  /** Closed connections, with the answer to late copies of their messages. */
  readonly #over = new Map<string, Packet>();
  readonly #listeners = new Map<number, (connection: Connection) => void>();
  readonly #unsent = new Set<Connection>();
  /** Identifies this run of the service. It is different after each restart. */
  readonly #run: string;
  #count = 0;
  #freePort = 49_152;

  constructor(context: NodeContext, timers: Timers) {
    this.#context = context;
    this.#run = (context.draw() % 36 ** 4).toString(36);
    this.#wire = {
      send: (to, packet) =>
        context.send(to, messageOf(to === context.id ? toOtherEnd(packet) : packet)),
      resendAfter: (delayMs, resend) => timers.set('resend', resend, delayMs),
      flushLater: (connection) => this.#unsent.add(connection),
      forget: ({ stream }, last) => {
        this.#open.delete(stream);
        this.#over.set(stream, last);
      },
    };
  }

  /** @param host the name of a node, in any case, because `new URL` turns it into lower case */
  open(host: string, port: number): Connection {
    const { id, peers } = this.#context;
    const isOwn = ['localhost', '127.0.0.1', '[::1]', '::1'].includes(host);
    const name = host.toLowerCase();
    const peer = isOwn ? id : [id, ...peers].find((one) => one.toLowerCase() === name);
    const stream = `${this.#context.id}/${this.#run}/${++this.#count}`;
    const connection = new Connection(this.#wire, stream, peer ?? host, { port });
    this.#open.set(stream, connection);
    if (peer === undefined) {
      warnOnce(`a service connects to "${host}", which is no node. Nodes have names such as ${id}`);
      jobs.addTick(() => connection.breakOff('ENOTFOUND', 'getaddrinfo'));
    }
    return connection;
  }

  /** The port for a server that asks for this one. With 0 or none, it gets a free one. */
  portFor(wanted: number): number {
    return wanted || this.#freePort++;
  }

  /** @returns whether the port was free */
  listen(port: number, accept: (connection: Connection) => void): boolean {
    if (this.#listeners.has(port)) return false;
    this.#listeners.set(port, carried(accept));
    return true;
  }

  close(port: number): void {
    this.#listeners.delete(port);
  }

  receive(from: string, message: PacketMessage): void {
    const packet = packetOf(message);
    const { stream, port, run, reset, parts } = packet;
    const known = this.#open.get(stream);
    if (known !== undefined) return known.receive(packet);
    const last = this.#over.get(stream);
    if (reset !== undefined || (last !== undefined && parts === undefined)) return;
    if (last !== undefined) return this.#wire.send(from, last);
    const accept = port === undefined || run !== undefined ? undefined : this.#listeners.get(port);
    if (accept === undefined) {
      return this.#wire.send(from, resetOf(stream, port === undefined ? 'reset' : 'refused'));
    }
    const connection = new Connection(this.#wire, stream, from, { run: this.#run });
    this.#open.set(stream, connection);
    accept(connection);
  }

  /** Sends what the connections have queued in the present event. */
  flush(): void {
    for (const connection of this.#unsent) connection.flush();
    this.#unsent.clear();
  }
}

/** A service that connects to itself has both ends of the stream, so they need different names. */
function toOtherEnd({ stream, ...rest }: Packet): Packet {
  return { stream: stream.endsWith("'") ? stream.slice(0, -1) : `${stream}'`, ...rest };
}
