// Chain replication on three fixed replicas: writes go to the head, and reads to the tail.
import { checkLinearizability, historyOfRequests, keyed, register } from '@netsplit/checkers';
import { clusterProperty, type Protocol, requests, scene, subjectOf } from '@netsplit/harness';
import { Node, type NodeId } from '@netsplit/simulator/node';
import fc from 'fast-check';
import type { Specimen } from './specimen.ts';
import { load, save } from './storage.ts';

const MISTAKES = [
  'a retry is a new write',
  'reads fail over to the head',
  'a repeated append is not acknowledged',
  'a restart commits the whole log',
  'a late append cuts off the log',
] as const;
type Mistake = (typeof MISTAKES)[number];
const CHAIN = ['r1', 'r2', 'r3'];

interface Chain extends Protocol {
  readonly request: Readonly<{ kind: 'read' | 'write'; key: string; value: number }>;
  readonly response: unknown;
}

type Call = Chain['request'] & { readonly id: string; readonly client: NodeId };
type Message =
  | Call
  | { readonly kind: 'append'; readonly at: number; readonly writes: readonly Call[] }
  | { readonly kind: 'ack'; readonly count: number }
  | { readonly kind: 'done'; readonly id: string; readonly value: unknown };

const replica = (mistake?: Mistake) =>
  class Replica extends Node<Message> {
    log: Call[] = [];
    committed = 0;

    override onStart(): void {
      this.log = load(this.disk, this.log);
      if (mistake === 'a restart commits the whole log') this.committed = this.log.length;
      this.onTimer();
    }

    override onTimer(): void {
      const at = this.committed;
      if (at >= this.log.length) return;
      const next = CHAIN[CHAIN.indexOf(this.id) + 1];
      if (next === undefined) return this.commit(this.log.length);
      this.send(next, { kind: 'append', at, writes: this.log.slice(at) });
      this.setTimer('forward', 100);
    }

    override onMessage(from: NodeId, message: Message): void {
      if (message.kind === 'read') {
        const value = this.log.findLast((write) => write.key === message.key)?.value ?? null;
        this.send(from, { kind: 'done', id: message.id, value });
      } else if (message.kind === 'write') {
        const at = this.log.findIndex(({ id }) => id === message.id);
        if (at < 0 || mistake === 'a retry is a new write') this.store([...this.log, message]);
        else if (at < this.committed) this.send(from, { ...message, kind: 'done' });
      } else if (message.kind === 'append' && message.at <= this.log.length) {
        const log = [...this.log.slice(0, message.at), ...message.writes];
        const isNew = log.length > this.log.length;
        if (isNew || mistake === 'a late append cuts off the log') this.store(log);
        if (!isNew && mistake !== 'a repeated append is not acknowledged')
          this.send(from, { kind: 'ack', count: this.committed });
      } else if (message.kind === 'ack') this.commit(message.count);
    }

    private store(log: Call[]): void {
      this.log = log;
      save(this.disk, log);
      this.onTimer();
    }

    private commit(count: number): void {
      if (count <= this.committed) return;
      const writes = this.log.slice(this.committed, count);
      this.committed = count;
      const previous = CHAIN[CHAIN.indexOf(this.id) - 1];
      if (previous !== undefined) return this.send(previous, { kind: 'ack', count });
      for (const { client, id, value } of writes) this.send(client, { kind: 'done', id, value });
    }
  };

const client = (mistake?: Mistake) =>
  class Client extends Node<Message, Chain['request'], unknown> {
    open = new Map<string, Call>();

    override onRequest(id: string, request: Chain['request']): void {
      this.open.set(id, { ...request, id, client: this.id });
      this.onTimer(id, false);
    }

    override onTimer(id: string, toHead = mistake === 'reads fail over to the head'): void {
      const call = this.open.get(id);
      if (call === undefined) return;
      this.send(toHead || call.kind === 'write' ? 'r1' : 'r3', call);
      this.setTimer(id, 200);
    }

    override onMessage(_from: NodeId, done: Message): void {
      if (done.kind === 'done' && this.open.delete(done.id)) this.respond(done.id, done.value);
    }
  };

const [kind, key] = [fc.constantFrom('read', 'write'), fc.constantFrom('x', 'y')];

export const chain: Specimen<Mistake> = {
  name: 'chain',
  mistakes: MISTAKES,
  subject: (mistake) => subjectOf({ client: client(mistake), replica: replica(mistake) }),
  property: clusterProperty<Chain>({
    title: 'the store is linearizable, and answers',
    violates: 'a read returns the latest write',
    scene: scene({
      nodes: { client: 2, replica: 3 },
      workload: requests<Chain>({
        to: 'client',
        request: fc.record({ kind, key, value: fc.nat() }),
      }),
    }),
    liveness: {
      what: 'every request is answered',
      withinMs: 10_000,
      goal: ({ operations }) => operations.every((one) => one.answered || one.abandoned),
    },
    check: ({ operations }) =>
      checkLinearizability(historyOfRequests(operations), keyed(register())),
  }),
};
