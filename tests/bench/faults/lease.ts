// Clients increase a stored number under a lease. Fencing tokens keep former holders out.
import { clusterProperty, type Protocol, requests, scene, subjectOf } from '@netsplit/harness';
import { Node, type NodeId } from '@netsplit/simulator/node';
import fc from 'fast-check';
import type { Specimen } from './specimen.ts';
import { load, save } from './storage.ts';

const MISTAKES = [
  'the tokens begin anew after a restart',
  'the token is the time',
  'only the client watches its lease',
  'a read does not raise the fence',
  'the store forgets its fence in a restart',
] as const;
type Mistake = (typeof MISTAKES)[number];
const LEASE_MS = 400;

interface Lease extends Protocol {
  readonly request: { readonly kind: 'increase' };
  readonly response: number;
}

interface Message {
  readonly kind: 'acquire' | 'read' | 'write' | 'release';
  readonly session: number;
  readonly token: number;
  readonly value: number;
}

const lock = (mistake?: Mistake) =>
  class Lock extends Node<Message> {
    lease = { session: -1, token: 0, untilMs: 0 };

    override onStart(): void {
      if (mistake === 'the tokens begin anew after a restart') return;
      this.lease = load(this.disk, this.lease);
    }

    override onMessage(from: NodeId, message: Message): void {
      const { kind, session } = message;
      if (kind === 'release' && session === this.lease.session) this.lease.untilMs = 0;
      if (kind !== 'acquire') return;
      if (this.now() >= this.lease.untilMs) {
        const token = mistake === 'the token is the time' ? this.now() : this.lease.token + 1;
        this.lease = { session, token, untilMs: this.now() + LEASE_MS };
        save(this.disk, this.lease);
      }
      if (session === this.lease.session) this.send(from, { ...message, token: this.lease.token });
    }
  };

const store = (mistake?: Mistake) =>
  class Store extends Node<Message> {
    state = { fence: 0, value: 0 };

    override onStart(): void {
      this.state = load(this.disk, this.state);
      if (mistake === 'the store forgets its fence in a restart') this.state.fence = 0;
    }

    override onMessage(from: NodeId, message: Message): void {
      const { kind, token, value } = message;
      if (token < this.state.fence && mistake !== 'only the client watches its lease') return;
      if (kind === 'write') this.state = { fence: token, value };
      else if (mistake !== 'a read does not raise the fence') this.state.fence = token;
      save(this.disk, this.state);
      this.send(from, { ...message, value: this.state.value });
    }
  };

class Client extends Node<Message, Lease['request'], number> {
  queue: string[] = [];
  question: Message = { kind: 'acquire', session: -1, token: 0, value: 0 };
  untilMs = 0;

  override onRequest(id: string): void {
    if (this.queue.push(id) === 1) this.begin();
  }

  override onTimer(): void {
    if (this.queue.length > 0) this.ask(this.question);
  }

  override onMessage(_from: NodeId, message: Message): void {
    const [id] = this.queue;
    const { kind, session, value } = message;
    if (!id || session !== this.question.session || kind !== this.question.kind) return;
    if (kind === 'acquire') return this.ask({ ...message, kind: 'read' });
    if (kind === 'read') return this.ask({ ...message, kind: 'write', value: value + 1 });
    this.respond(id, value);
    this.send('l1', { ...message, kind: 'release' });
    this.queue.shift();
    if (this.queue.length > 0) this.begin();
  }

  private begin(): void {
    this.ask({ kind: 'acquire', session: this.random.integer(0, 2 ** 31), token: 0, value: 0 });
  }

  private ask(question: Message): void {
    if (question.kind === 'acquire') this.untilMs = this.now() + LEASE_MS;
    else if (this.now() >= this.untilMs) return this.begin();
    this.question = question;
    this.send(question.kind === 'acquire' ? 'l1' : 's1', question);
    this.setTimer('again', 100);
  }
}

export const lease: Specimen<Mistake> = {
  name: 'lease',
  mistakes: MISTAKES,
  subject: (mistake) => subjectOf({ client: Client, lock: lock(mistake), store: store(mistake) }),
  property: clusterProperty<Lease>({
    title: 'the lock protects the number',
    violates: 'no update is lost',
    scene: scene({
      nodes: { client: 3, lock: 1, store: 1 },
      workload: requests<Lease>({ to: 'client', request: fc.constant({ kind: 'increase' }) }),
    }),
    check(cluster) {
      const values = cluster.operations.flatMap(({ response }) => response ?? []);
      cluster.expect(new Set(values).size === values.length, 'an update was lost');
    },
  }),
};
