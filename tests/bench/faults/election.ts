// Three servers elect a leader for each term, as in Raft.
import {
  clusterExploration,
  clusterProperty,
  type Protocol,
  scene,
  subjectOf,
} from '@netsplit/harness';
import { Node, type NodeId } from '@netsplit/simulator/node';
import { areDistinct, outputsIn } from './histories.ts';
import type { Specimen } from './specimen.ts';
import { load, write } from './storage.ts';

const MISTAKES = [
  'the vote is not saved',
  'nothing is synced',
  'a vote of an earlier term counts',
  'a heartbeat clears the vote',
] as const;
type Mistake = (typeof MISTAKES)[number];

interface Election extends Protocol {
  readonly outputs: { readonly leads: { readonly term: number } };
}

interface Message {
  readonly kind: 'ask' | 'vote' | 'heartbeat';
  readonly term: number;
}

const server = (mistake?: Mistake) =>
  class Server extends Node<Message, never, never, Election['outputs']> {
    term = 0;
    votedFor = '';
    role: 'follower' | 'candidate' | 'leader' = 'follower';

    override onStart(): void {
      Object.assign(this, load(this.disk, {}));
      this.wait();
    }

    override onTimer(): void {
      if (this.role === 'leader') return this.beat();
      this.role = 'candidate';
      this.save(this.term + 1, this.id);
      this.broadcast({ kind: 'ask', term: this.term });
      this.wait();
    }

    override onMessage(from: NodeId, { kind, term }: Message): void {
      if (term > this.term) {
        this.role = 'follower';
        this.save(term, '');
        this.wait();
      }
      const counts = kind === 'vote' && mistake === 'a vote of an earlier term counts';
      if (term < this.term && !counts) return;
      if (kind === 'heartbeat') {
        this.role = 'follower';
        if (mistake === 'a heartbeat clears the vote') this.save(term, '');
        this.wait();
      } else if (kind === 'ask' && ['', from].includes(this.votedFor)) {
        this.save(term, from);
        this.send(from, { kind: 'vote', term });
        this.wait();
      } else if (kind === 'vote' && this.role === 'candidate') {
        this.role = 'leader';
        this.output('leads', { term: this.term });
        this.beat();
      }
    }

    private save(term: number, votedFor: string): void {
      this.term = term;
      this.votedFor = votedFor;
      write(this.disk, mistake === 'the vote is not saved' ? { term } : { term, votedFor });
      if (mistake !== 'nothing is synced') this.disk.sync();
    }

    private beat(): void {
      this.broadcast({ kind: 'heartbeat', term: this.term });
      this.setTimer('next', 50);
    }

    private wait(): void {
      this.setTimer('next', this.random.integer(150, 300));
    }
  };

export const election: Specimen<Mistake> = {
  name: 'election',
  mistakes: MISTAKES,
  subject: (mistake) => subjectOf({ server: server(mistake) }),
  property: clusterProperty<Election>({
    title: 'a term has one leader',
    violates: 'a term has at most one leader',
    scene: scene({ nodes: { server: 3 } }),
    check(cluster) {
      const terms = cluster.outputs('leads').map(({ data }) => data.term);
      cluster.expect(new Set(terms).size === terms.length, 'a term has two leaders');
    },
  }),
  exploration: clusterExploration<Election>({
    title: 'a term has one leader in every run',
    violates: 'a term has at most one leader',
    explore: {
      nodes: { s1: 'server', s2: 'server', s3: 'server' },
      faults: { crashes: 2, duplicates: 1 },
      timers: 4,
      draws: [0],
      outputs: ['leads'],
      properties: [
        {
          kind: 'always',
          name: 'one leader',
          holds: (state) => areDistinct(outputsIn<{ term: number }>(state).map(({ term }) => term)),
        },
      ],
    },
  }),
};
