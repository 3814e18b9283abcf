// A producer keeps events in an outbox until the consumer has booked them, in order and once each.
import { clusterProperty, type Protocol, requests, scene, subjectOf } from '@netsplit/harness';
import { Node, type NodeId } from '@netsplit/simulator/node';
import fc from 'fast-check';
import type { Specimen } from './specimen.ts';
import { load, save } from './storage.ts';

const MISTAKES = [
  'the consumer skips over a gap',
  'the relay does not resume after a restart',
  'the next number is recovered from what is left in the outbox',
  'a repeated event is not acknowledged',
  'the offset is committed after the ledger',
] as const;
type Mistake = (typeof MISTAKES)[number];

interface Outbox extends Protocol {
  readonly request: { readonly kind: 'publish' };
  readonly response: number;
  readonly outputs: { readonly ledger: { readonly ids: readonly string[] } };
}

interface Entry {
  readonly number: number;
  readonly id: string;
}

type Message =
  | ({ readonly kind: 'event' } & Entry)
  | { readonly kind: 'ack'; readonly upTo: number };

const WINDOW = 4;

const producer = (mistake?: Mistake) =>
  class Producer extends Node<Message, Outbox['request'], number> {
    state: { last: number; outbox: Entry[] } = { last: 0, outbox: [] };

    override onStart(): void {
      this.state = load(this.disk, this.state);
      if (mistake === 'the next number is recovered from what is left in the outbox')
        this.state.last = this.state.outbox.at(-1)?.number ?? 0;
      if (mistake !== 'the relay does not resume after a restart') this.onTimer();
    }

    override onRequest(id: string): void {
      const number = (this.state.last += 1);
      this.state.outbox.push({ number, id });
      save(this.disk, this.state);
      this.respond(id, number);
      if (this.state.outbox.length <= WINDOW) this.onTimer();
    }

    override onTimer(): void {
      const due = this.state.outbox.slice(0, WINDOW);
      for (const entry of due) this.send('c1', { kind: 'event', ...entry });
      if (due.length > 0) this.setTimer('relay', 100);
    }

    override onMessage(_from: NodeId, message: Message): void {
      if (message.kind !== 'ack') return;
      const left = this.state.outbox.filter(({ number }) => number > message.upTo);
      if (left.length === this.state.outbox.length) return;
      this.state.outbox = left;
      save(this.disk, this.state);
    }
  };

const consumer = (mistake?: Mistake) =>
  class Consumer extends Node<Message, never, never, Outbox['outputs']> {
    state: { offset: number; ids: string[] } = { offset: 0, ids: [] };

    override onStart(): void {
      this.state = load(this.disk, this.state);
      this.output('ledger', { ids: this.state.ids });
    }

    override onMessage(from: NodeId, message: Message): void {
      if (message.kind !== 'event') return;
      const { state } = this;
      const ahead = message.number - state.offset;
      if (ahead <= 0 && mistake === 'a repeated event is not acknowledged') return;
      if (ahead === 1 || (ahead > 1 && mistake === 'the consumer skips over a gap')) {
        state.ids.push(message.id);
        if (mistake === 'the offset is committed after the ledger') save(this.disk, this.state);
        state.offset = message.number;
        save(this.disk, this.state);
        this.output('ledger', { ids: state.ids });
      }
      this.send(from, { kind: 'ack', upTo: state.offset });
    }
  };

export const outbox: Specimen<Mistake> = {
  name: 'outbox',
  mistakes: MISTAKES,
  subject: (mistake) => subjectOf({ producer: producer(mistake), consumer: consumer(mistake) }),
  property: clusterProperty<Outbox>({
    title: 'each event is booked once, in order',
    violates: 'the ledger has the events as they were published',
    scene: scene({
      nodes: { producer: 1, consumer: 1 },
      workload: requests<Outbox>({ to: 'producer', request: fc.constant({ kind: 'publish' }) }),
    }),
    liveness: {
      what: 'every published event is booked',
      withinMs: 10_000,
      goal(cluster) {
        const ids = cluster.outputs('ledger').at(-1)?.data.ids ?? [];
        return cluster.operations.every(({ id, answered }) => !answered || ids.includes(id));
      },
    },
    check(cluster) {
      const ids = cluster.outputs('ledger').at(-1)?.data.ids ?? [];
      const inOrder = cluster.operations.map(({ id }) => id).filter((id) => ids.includes(id));
      cluster.expect(ids.join() === inOrder.join(), `the ledger is ${ids.join(', ')}`);
    },
  }),
};
