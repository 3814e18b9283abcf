// A shard that gives out serial numbers moves to the host that needs it. Each move has a new epoch.
import {
  clusterExploration,
  clusterProperty,
  crashes,
  linkFaults,
  partitions,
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
  'the old owner serves until the move is confirmed',
  'a move that times out is rolled back',
  'a repeated move is installed again',
  'the move is sent before it is synced',
  'a host deletes the epoch with the shard',
] as const;
type Mistake = (typeof MISTAKES)[number];

interface Shard extends Protocol {
  readonly request: { readonly kind: 'next' };
  readonly response: number;
}

type Message =
  | { readonly kind: 'want' }
  | { readonly kind: 'move'; readonly epoch: number; readonly serial: number }
  | { readonly kind: 'moved'; readonly epoch: number };

const INITIAL = { epoch: 0, serial: 0, owner: 'h1', isMoving: false };
const RETRY_MS = 2000;
const MOVE_MS = 5000;

const host = (mistake?: Mistake) =>
  class Host extends Node<Message, Shard['request'], number> {
    state = INITIAL;
    waiting: string[] = [];

    override onStart(): void {
      this.state = load(this.disk, this.state);
      this.onTimer('retry');
    }

    override onRequest(id: string): void {
      this.waiting.push(id);
      const isLax = mistake === 'the old owner serves until the move is confirmed';
      if (this.state.owner === this.id || (isLax && this.state.isMoving)) this.serve();
      else this.broadcast({ kind: 'want' });
    }

    override onTimer(name: string): void {
      const { epoch, serial, owner, isMoving } = this.state;
      if (name === 'retry') {
        if (isMoving) this.send(owner, { kind: 'move', epoch, serial });
        if (this.waiting.length > 0) this.broadcast({ kind: 'want' });
        this.setTimer('retry', RETRY_MS);
      } else if (isMoving) {
        this.update({ owner: this.id, isMoving: false });
        this.serve();
      }
    }

    override onMessage(from: NodeId, message: Message): void {
      const { epoch, serial, owner, isMoving } = this.state;
      if (message.kind === 'want' && owner === this.id) {
        const move: Message = { kind: 'move', epoch: epoch + 1, serial };
        const isEarly = mistake === 'the move is sent before it is synced';
        if (isEarly) this.send(from, move);
        this.update({ epoch: move.epoch, owner: from, isMoving: true });
        if (!isEarly) this.send(from, move);
        if (mistake === 'a move that times out is rolled back') this.setTimer('roll back', MOVE_MS);
      } else if (message.kind === 'move') {
        const isAgain = message.epoch === epoch && mistake === 'a repeated move is installed again';
        const arrived = { epoch: message.epoch, serial: message.serial, owner: this.id };
        if (message.epoch > epoch || isAgain) this.update({ ...arrived, isMoving: false });
        this.send(from, { kind: 'moved', epoch: message.epoch });
        if (this.state.owner === this.id) this.serve();
      } else if (message.kind === 'moved' && isMoving && message.epoch === epoch) {
        const forgets = mistake === 'a host deletes the epoch with the shard';
        this.update({ epoch: forgets ? 0 : epoch, serial: 0, isMoving: false });
      }
    }

    private serve(): void {
      for (const id of this.waiting.splice(0)) {
        this.update({ serial: this.state.serial + 1 });
        this.respond(id, this.state.serial);
      }
    }

    private update(change: Partial<typeof INITIAL>): void {
      this.state = { ...this.state, ...change };
      save(this.disk, this.state);
    }
  };

export const shard: Specimen<Mistake> = {
  name: 'shard',
  mistakes: MISTAKES,
  subject: (mistake) => subjectOf({ host: host(mistake) }),
  property: clusterProperty<Shard>({
    title: 'no serial number is given out twice',
    violates: 'a shard has one owner',
    scene: scene({
      nodes: { host: 3 },
      workload: requests<Shard>({ to: 'host', request: fc.constant({ kind: 'next' }) }),
      withinMs: 30_000,
      faults: [
        crashes({ afterEffects: 3 }),
        partitions(),
        linkFaults({
          delayMs: [1, 3000],
          lossProbability: [0, 0.5],
          duplicateProbability: [0, 0.5],
        }),
      ],
    }),
    check(cluster) {
      const serials = cluster.operations.flatMap(({ response }) => response ?? []);
      cluster.expect(new Set(serials).size === serials.length, 'two requests got the same number');
    },
  }),
  exploration: clusterExploration<Shard>({
    title: 'no serial number is given out twice in any run',
    violates: 'a shard has one owner',
    explore: {
      nodes: { h1: 'host', h2: 'host', h3: 'host' },
      requests: ['h1', 'h2', 'h3', 'h1', 'h2'].map((node) => ({ node, request: { kind: 'next' } })),
      faults: { crashes: 1, insideHandlers: true, duplicates: 1 },
      timers: 2,
      properties: [
        {
          kind: 'always',
          name: 'distinct numbers',
          holds: (state) => areDistinct(answersIn(state)),
        },
      ],
    },
  }),
};
