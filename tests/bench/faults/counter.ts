// Clients repeat a request until the server answers, and the server counts each request once.
import {
  clusterExploration,
  clusterProperty,
  type Protocol,
  requests,
  scene,
  subjectOf,
} from '@netsplit/harness';
import { Node, type NodeId } from '@netsplit/simulator/node';
import fc from 'fast-check';
import { answersIn, areDistinct } from './histories.ts';
import type { Specimen } from './specimen.ts';
import { load, save } from './storage.ts';

const MISTAKES = [
  'the answers are not saved',
  'only the latest answer of a client is kept',
  'the count and the answer are synced one after the other',
  'the answer is sent before it is synced',
] as const;
type Mistake = (typeof MISTAKES)[number];

interface Counter extends Protocol {
  readonly request: { readonly kind: 'next' };
  readonly response: number;
}

interface Message {
  readonly id: string;
  readonly count?: number;
}

interface State {
  count: number;
  answers: Record<string, number>;
}

class Client extends Node<Message, Counter['request'], number> {
  open = new Set<string>();

  override onRequest(id: string): void {
    this.open.add(id);
    this.onTimer(id);
  }

  override onTimer(id: string): void {
    this.send('s1', { id });
    this.setTimer(id, 100);
  }

  override onMessage(_from: NodeId, { id, count = 0 }: Message): void {
    if (!this.open.delete(id)) return;
    this.cancelTimer(id);
    this.respond(id, count);
  }
}

const server = (mistake?: Mistake) =>
  class Server extends Node<Message> {
    state: State = { count: 0, answers: {} };
    latest = new Map<NodeId, string>();

    override onStart(): void {
      Object.assign(this.state, load(this.disk, {}));
    }

    override onMessage(from: NodeId, { id }: Message): void {
      const { state } = this;
      const known = state.answers[id];
      if (known !== undefined) return this.send(from, { id, count: known });
      const count = (state.count += 1);
      if (mistake === 'the count and the answer are synced one after the other')
        save(this.disk, state);
      if (mistake === 'only the latest answer of a client is kept')
        delete state.answers[this.latest.get(from) ?? ''];
      this.latest.set(from, id);
      state.answers[id] = count;
      const isEarly = mistake === 'the answer is sent before it is synced';
      if (isEarly) this.send(from, { id, count });
      save(this.disk, mistake === 'the answers are not saved' ? { count } : state);
      if (!isEarly) this.send(from, { id, count });
    }
  };

export const counter: Specimen<Mistake> = {
  name: 'counter',
  mistakes: MISTAKES,
  subject: (mistake) => subjectOf({ client: Client, server: server(mistake) }),
  property: clusterProperty<Counter>({
    title: 'each request counts once',
    violates: 'a request takes effect once',
    scene: scene({
      nodes: { client: 2, server: 1 },
      workload: requests<Counter>({ to: 'client', request: fc.constant({ kind: 'next' }) }),
    }),
    check(cluster) {
      const counts = cluster.operations.flatMap(({ response }) => response ?? []);
      cluster.expect(new Set(counts).size === counts.length, 'two requests got the same count');
      const isTooHigh = counts.some((count) => count > cluster.operations.length);
      cluster.expect(!isTooHigh, 'a request was counted twice');
    },
  }),
  exploration: clusterExploration<Counter>({
    title: 'each request counts once in every run',
    violates: 'a request takes effect once',
    explore: {
      nodes: { c1: 'client', c2: 'client', s1: 'server' },
      requests: ['c1', 'c2', 'c1', 'c2'].map((node) => ({ node, request: { kind: 'next' } })),
      faults: { crashes: 2, insideHandlers: true, duplicates: 1 },
      timers: 2,
      properties: [
        {
          kind: 'always',
          name: 'the counts are distinct, and at most 4',
          holds(state) {
            const counts = answersIn<number>(state);
            return areDistinct(counts) && counts.every((count) => count <= 4);
          },
        },
      ],
    },
  }),
};
