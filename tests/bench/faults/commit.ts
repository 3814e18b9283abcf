// Two-phase commit. A participant that has voted yes asks for the decision until it has one.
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
import { outputsIn } from './histories.ts';
import type { Specimen } from './specimen.ts';

const MISTAKES = [
  'the decision is never synced',
  'the decision is sent before it is synced',
  'a yes is never synced',
  'a yes is sent before it is synced',
  'a participant in doubt aborts after 300 ms',
  'a repeated yes counts twice',
] as const;
type Mistake = (typeof MISTAKES)[number];

type Decision = 'commit' | 'abort';

interface Commit extends Protocol {
  readonly request: { readonly kind: 'transaction' };
  readonly outputs: { readonly ended: { readonly id: string; readonly decision: Decision } };
}

interface Message {
  readonly kind: 'prepare' | 'yes' | 'no' | 'ask' | Decision;
  readonly id: string;
}

const coordinator = (mistake?: Mistake) =>
  class Coordinator extends Node<Message, Commit['request']> {
    votes = new Map<string, NodeId[]>();

    override onStart(): void {
      this.disk.sync();
    }

    override onRequest(id: string): void {
      this.votes.set(id, []);
      this.broadcast({ kind: 'prepare', id });
      this.setTimer(id, 100);
    }

    override onTimer(id: string): void {
      if (this.votes.delete(id)) this.broadcast({ kind: 'abort', id });
    }

    override onMessage(from: NodeId, { kind, id }: Message): void {
      const votes = this.votes.get(id);
      if (votes === undefined) {
        // A transaction without a record counts as aborted.
        if (kind === 'ask') this.send(from, { kind: this.disk.read(id) ? 'commit' : 'abort', id });
      } else if (kind === 'no') this.onTimer(id);
      else if (kind === 'yes') {
        if (!votes.includes(from) || mistake === 'a repeated yes counts twice') votes.push(from);
        if (votes.length === this.peers.length) this.commit(id);
      }
    }

    private commit(id: string): void {
      const isEarly = mistake === 'the decision is sent before it is synced';
      this.votes.delete(id);
      this.disk.write(id, true);
      if (!isEarly && mistake !== 'the decision is never synced') this.disk.sync();
      this.broadcast({ kind: 'commit', id });
      if (isEarly) this.disk.sync();
    }
  };

const participant = (mistake?: Mistake) =>
  class Participant extends Node<Message, never, never, Commit['outputs']> {
    askedTimes = new Map<string, number>();

    override onStart(): void {
      for (const id of this.disk.keys()) this.setTimer(id, 100);
    }

    override onTimer(id: string): void {
      if (this.disk.read(id) !== 'yes') return;
      const times = (this.askedTimes.get(id) ?? 0) + 1;
      this.askedTimes.set(id, times);
      if (times === 3 && mistake === 'a participant in doubt aborts after 300 ms')
        return this.end(id, 'abort');
      this.send('c1', { kind: 'ask', id });
      this.setTimer(id, 100);
    }

    override onMessage(from: NodeId, { kind, id }: Message): void {
      const state = this.disk.read(id);
      if (kind === 'commit' || kind === 'abort') {
        // Without its record, the participant has nothing to commit.
        if (state === undefined) this.end(id, 'abort');
        else if (state === 'yes') this.end(id, kind);
      } else if (state === undefined && this.random.integer(0, 4) === 0) {
        this.end(id, 'abort');
        this.send(from, { kind: 'no', id });
      } else if (state === undefined) this.prepare(id);
    }

    private prepare(id: string): void {
      const isEarly = mistake === 'a yes is sent before it is synced';
      this.disk.write(id, 'yes');
      if (!isEarly && mistake !== 'a yes is never synced') this.disk.sync();
      this.send('c1', { kind: 'yes', id });
      if (isEarly) this.disk.sync();
      this.setTimer(id, 100);
    }

    private end(id: string, decision: Decision): void {
      this.disk.write(id, decision);
      this.disk.sync();
      this.output('ended', { id, decision });
    }
  };

export const commit: Specimen<Mistake> = {
  name: 'two-phase commit',
  mistakes: MISTAKES,
  subject: (mistake) =>
    subjectOf({ coordinator: coordinator(mistake), participant: participant(mistake) }),
  property: clusterProperty<Commit>({
    title: 'all participants decide alike',
    violates: 'no transaction is both committed and aborted',
    scene: scene({
      nodes: { coordinator: 1, participant: 2 },
      workload: requests<Commit>({
        to: 'coordinator',
        request: fc.constant({ kind: 'transaction' }),
      }),
    }),
    check(cluster) {
      for (const [id, ends] of Map.groupBy(cluster.outputs('ended'), ({ data }) => data.id)) {
        const decisions = new Set(ends.map(({ data }) => data.decision));
        cluster.expect(decisions.size === 1, `${id} is both committed and aborted`);
      }
    },
  }),
  exploration: clusterExploration<Commit>({
    title: 'all participants decide alike in every run',
    violates: 'no transaction is both committed and aborted',
    explore: {
      nodes: { c1: 'coordinator', p1: 'participant', p2: 'participant' },
      requests: ['c1', 'c1'].map((node) => ({ node, request: { kind: 'transaction' } })),
      faults: { crashes: 2, insideHandlers: true, duplicates: 1 },
      timers: 4,
      draws: [0, 1],
      outputs: ['ended'],
      properties: [
        {
          kind: 'always',
          name: 'one decision',
          holds(state) {
            const ends = outputsIn<Commit['outputs']['ended']>(state);
            return ends.every((one) =>
              ends.every(({ id, decision }) => id !== one.id || decision === one.decision),
            );
          },
        },
      ],
    },
  }),
};
