// Part D in another structure: a client has many commands under way at once, each with a ballot paper of its own. A value's age is one text that sorts
// as the ages do, and a reader that hears the same from a majority saves itself the second question.

import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Outputs, Request, Response } from '../contract.ts';
import { ROUND_TRIP_MS } from '../given.ts';

/** `00000007/c1`: the seventh write, by c1. Empty before the first one. */
type Age = string;

interface Leaf {
  readonly age: Age;
  readonly text: string;
}

type Message =
  | { kind: 'see'; paper: string; key: string }
  | { kind: 'leaf'; paper: string; leaf: Leaf }
  | { kind: 'file'; paper: string; key: string; leaf: Leaf }
  | { kind: 'filed'; paper: string };

interface Paper {
  readonly id: RequestId;
  readonly command: Request;
  readonly leaves: Map<NodeId, Leaf>;
  /** The leaf to file; null while the client still reads the leaves. */
  chosen: Leaf | null;
  readonly filedAt: Set<NodeId>;
}

export class RegisterServer extends Node<Message, never, never, Outputs> {
  leaves = new Map<string, Leaf>();

  override onMessage(from: NodeId, message: Message): void {
    if (message.kind !== 'see' && message.kind !== 'file') return;
    const { paper, key } = message;
    const leaf = this.leaves.get(key) ?? { age: '', text: '' };
    if (message.kind === 'see') return this.send(from, { kind: 'leaf', paper, leaf });
    if (message.leaf.age > leaf.age) this.leaves.set(key, message.leaf);
    this.send(from, { kind: 'filed', paper });
  }
}

export class RegisterClient extends Node<Message, Request, Response> {
  papers = new Map<string, Paper>();
  count = 0;

  override onRequest(id: RequestId, command: Request): void {
    this.count += 1;
    const paper = { id, command, leaves: new Map(), chosen: null, filedAt: new Set<NodeId>() };
    this.papers.set(`${this.count}`, paper);
    this.circulate(`${this.count}`, paper);
    if (this.papers.size === 1) this.setTimer('round', 3 * ROUND_TRIP_MS);
  }

  override onTimer(): void {
    for (const [name, paper] of this.papers) this.circulate(name, paper);
    if (this.papers.size > 0) this.setTimer('round', 3 * ROUND_TRIP_MS);
  }

  override onMessage(from: NodeId, message: Message): void {
    const paper = this.papers.get(message.paper);
    if (paper === undefined) return;
    const needed = Math.floor(this.offices().length / 2) + 1;
    if (message.kind === 'leaf' && paper.chosen === null) {
      paper.leaves.set(from, message.leaf);
      if (paper.leaves.size < needed) return;
      const ages = [...paper.leaves.values()].map(({ age }) => age).toSorted();
      const latest = [...paper.leaves.values()].find(({ age }) => age === ages.at(-1));
      if (latest === undefined) return;
      const { command } = paper;
      if (command.kind === 'get') {
        if (ages[0] === latest.age) return this.close(message.paper, paper, latest.text);
        paper.chosen = latest;
      } else {
        // Two commands of one client may be under way: the number of the paper keeps them apart.
        const next = String(Number(latest.age.split('/')[0]) + 1).padStart(8, '0');
        const age = `${next}/${this.id}/${message.paper.padStart(8, '0')}`;
        paper.chosen = { age, text: command.value };
      }
      this.circulate(message.paper, paper);
    } else if (message.kind === 'filed' && paper.chosen !== null) {
      paper.filedAt.add(from);
      if (paper.filedAt.size >= needed) this.close(message.paper, paper, paper.chosen.text);
    }
  }

  private close(name: string, { id }: Paper, result: string): void {
    this.papers.delete(name);
    this.respond(id, { kind: 'done', result });
  }

  private circulate(name: string, { command: { key }, chosen, leaves, filedAt }: Paper): void {
    for (const office of this.offices()) {
      if (chosen === null) {
        if (!leaves.has(office)) this.send(office, { kind: 'see', paper: name, key });
      } else if (!filedAt.has(office)) {
        this.send(office, { kind: 'file', paper: name, key, leaf: chosen });
      }
    }
  }

  private offices(): NodeId[] {
    return this.peers.filter((peer) => !peer.startsWith('c'));
  }
}
