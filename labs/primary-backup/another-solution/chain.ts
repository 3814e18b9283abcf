// Part C in another structure: every server keeps the list of all writes, and asks the one before it for those that it lacks. A new server asks
// for all of them. Nothing is sent back for a write, and a client that waits asks every server.

import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Outputs, Request, Response } from '../contract.ts';
import {
  type Command,
  DEAD_AFTER_MS,
  MASTER,
  perform,
  PING_EVERY_MS,
  ROUND_TRIP_MS,
} from '../given.ts';

/** A server and a number that it drew when it started: `s1/0.25`. */
type Name = string;

interface Line {
  readonly epoch: number;
  readonly names: readonly Name[];
  /** In which epoch each of them came into the line. */
  readonly from: readonly number[];
}

interface Entry {
  readonly client: NodeId;
  readonly ticket: number;
  readonly command: Command;
}

type Message =
  | { kind: 'beat'; name: Name; beatMs: number; readyFor: number }
  | { kind: 'line'; line: Line; beatMs: number }
  | { kind: 'please'; ticket: number; command: Command }
  | { kind: 'there'; ticket: number; text: string }
  | { kind: 'want'; epoch: number; after: number }
  | { kind: 'take'; epoch: number; after: number; entries: Entry[] };

const NOBODY: Line = Object.freeze({
  epoch: 0,
  names: Object.freeze([]),
  from: Object.freeze([]),
});

export class ChainMaster extends Node<Message, never, never, Outputs> {
  line = NOBODY;
  beats = new Map<Name, { atMs: number; readyFor: number }>();

  override onStart(): void {
    this.setTimer('round', PING_EVERY_MS / 2);
  }

  override onMessage(from: NodeId, message: Message): void {
    if (message.kind !== 'beat') return;
    const readyFor = Math.max(message.readyFor, this.beats.get(message.name)?.readyFor ?? 0);
    this.beats.set(message.name, { atMs: this.now(), readyFor });
    this.send(from, { kind: 'line', line: this.line, beatMs: message.beatMs });
  }

  override onTimer(): void {
    this.setTimer('round', PING_EVERY_MS / 2);
    for (const [name, { atMs }] of this.beats) {
      if (this.now() - atMs >= DEAD_AFTER_MS) this.beats.delete(name);
    }
    const { epoch, names, from } = this.line;
    const left = names.filter((name) => this.beats.has(name));
    const since = (name: Name): number => from[names.indexOf(name)] ?? epoch + 1;
    const [first] = left;
    if (epoch > 0 && (!first || this.beats.get(first)?.readyFor !== since(first))) return;
    // One at a time, and no second life of a server beside its first.
    const next = [...this.beats.keys()].find(
      (name) => !left.some((other) => hostOf(other) === hostOf(name)),
    );
    const line = next === undefined ? left : [...left, next];
    if (line.join() === names.join()) return;
    this.line = { epoch: epoch + 1, names: line, from: line.map(since) };
    this.output('chain', { number: epoch + 1, servers: line.map(hostOf) });
    for (const peer of this.peers) this.send(peer, { kind: 'line', line: this.line, beatMs: -1 });
  }
}

export class ChainServer extends Node<Message, never, never, Outputs> {
  name: Name = '';
  line = NOBODY;
  entries: Entry[] = [];
  texts = new Map<string, string>();
  results = new Map<NodeId, { ticket: number; text: string }>();
  readyFor = 0;
  lastHeardBeatMs = -Infinity;

  override onStart(): void {
    this.name = `${this.id}/${this.random.float()}`;
    this.onTimer();
  }

  override onTimer(): void {
    this.setTimer('beat', PING_EVERY_MS);
    this.beat();
    this.want();
  }

  override onMessage(from: NodeId, message: Message): void {
    if (message.kind === 'line') {
      if (message.beatMs >= 0) {
        this.lastHeardBeatMs = Math.max(this.lastHeardBeatMs, message.beatMs);
      }
      if (message.line.epoch > this.line.epoch) this.moveTo(message.line);
    }
    if (message.kind === 'please') this.serve(from, message);
    if (!('epoch' in message) || message.epoch !== this.line.epoch) return;
    if (message.kind === 'want' && this.isReady()) {
      const { epoch, after } = message;
      this.send(from, { kind: 'take', epoch, after, entries: this.entries.slice(after) });
    }
    if (message.kind === 'take') this.take(message.after, message.entries);
  }

  private beat(): void {
    const { name, readyFor } = this;
    this.send(MASTER, { kind: 'beat', name, beatMs: this.now(), readyFor });
  }

  private moveTo(line: Line): void {
    const wasLast = this.line.names.at(-1) === this.name;
    this.line = line;
    const from = this.since();
    if (from !== undefined && from !== this.readyFor) {
      this.entries = [];
      this.texts.clear();
      this.results.clear();
      if (line.names[0] === this.name) this.readyFor = from;
    }
    this.beat();
    this.want();
    if (!wasLast && this.isLast()) for (const { client } of this.entries) this.tell(client);
  }

  private want(): void {
    const before = this.line.names[this.line.names.indexOf(this.name) - 1];
    if (before === undefined) return;
    this.send(hostOf(before), { kind: 'want', epoch: this.line.epoch, after: this.entries.length });
  }

  private take(after: number, entries: readonly Entry[]): void {
    if (after > this.entries.length) return this.want();
    const from = this.since();
    for (const entry of entries.slice(this.entries.length - after)) this.add(entry);
    if (from === undefined || from === this.readyFor) return;
    this.readyFor = from;
    this.output('joined', { chain: from });
    this.beat();
  }

  private serve(client: NodeId, { ticket, command }: { ticket: number; command: Command }): void {
    if (!this.isReady()) return;
    if (command.kind === 'get') {
      if (!this.isLast() || this.now() >= this.lastHeardBeatMs + DEAD_AFTER_MS) return;
      this.send(client, { kind: 'there', ticket, text: perform(this.texts, command) });
    } else if ((this.results.get(client)?.ticket ?? 0) >= ticket) {
      if (this.isLast()) this.tell(client);
    } else if (this.line.names[0] === this.name) this.add({ client, ticket, command });
  }

  private add(entry: Entry): void {
    const after = this.entries.length;
    this.entries.push(entry);
    const { client, ticket, command } = entry;
    this.results.set(client, { ticket, text: perform(this.texts, command) });
    if (this.isLast()) return this.tell(client);
    const next = this.line.names[this.line.names.indexOf(this.name) + 1];
    // The next server would take the first entries of a copy for all of them.
    if (next === undefined || !this.isReady()) return;
    this.send(hostOf(next), { kind: 'take', epoch: this.line.epoch, after, entries: [entry] });
  }

  private tell(client: NodeId): void {
    const result = this.results.get(client);
    if (result !== undefined) this.send(client, { kind: 'there', ...result });
  }

  private since(): number | undefined {
    return this.line.from[this.line.names.indexOf(this.name)];
  }

  private isReady(): boolean {
    return this.since() === this.readyFor;
  }

  private isLast(): boolean {
    return this.line.names.at(-1) === this.name;
  }
}

export class ChainClient extends Node<Message, Request, Response> {
  line = NOBODY;
  queue: { id: RequestId; command: Command }[] = [];
  ticket = 1;

  override onRequest(id: RequestId, command: Request): void {
    this.queue.push({ id, command });
    if (this.queue.length === 1) this.ask(true);
  }

  override onTimer(): void {
    this.ask(false);
  }

  override onMessage(_from: NodeId, message: Message): void {
    if (message.kind === 'line' && message.line.epoch > this.line.epoch) {
      this.line = message.line;
      this.ask(false);
    }
    if (message.kind !== 'there' || message.ticket !== this.ticket) return;
    const first = this.queue.shift();
    if (first === undefined) return;
    this.ticket += 1;
    this.respond(first.id, { kind: 'done', result: message.text });
    this.cancelTimer('again');
    this.ask(true);
  }

  /** At first only the server that is meant to answer, later all of them: the others say nothing. */
  private ask(isNew: boolean): void {
    const [first] = this.queue;
    if (first === undefined) return;
    this.setTimer('again', 5 * ROUND_TRIP_MS);
    const { command } = first;
    const meant = this.line.names.at(command.kind === 'get' ? -1 : 0);
    const all = this.peers.filter((node) => node !== MASTER && !node.startsWith('c'));
    for (const server of isNew && meant !== undefined ? [hostOf(meant)] : all) {
      this.send(server, { kind: 'please', ticket: this.ticket, command });
    }
  }
}

function hostOf(name: Name): NodeId {
  return name.split('/')[0] ?? '';
}
