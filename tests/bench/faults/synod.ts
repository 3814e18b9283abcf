// Single-decree Paxos. Each request runs ballots until it learns the chosen value.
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
import { answersIn } from './histories.ts';
import type { Specimen } from './specimen.ts';
import { load, save } from './storage.ts';

const MISTAKES = [
  'a proposer takes the first vote it hears of, not the highest',
  'a promise is forgotten in a restart',
  'a promise for an earlier ballot counts',
  'a vote does not raise the promise',
  'a proposer uses its ballots again after a restart',
] as const;
type Mistake = (typeof MISTAKES)[number];

interface Synod extends Protocol {
  readonly request: { readonly kind: 'propose'; readonly value: number };
  readonly response: number;
}

interface Vote {
  readonly ballot: number;
  readonly value: number;
}

type Message =
  | { readonly kind: 'prepare' | 'accepted' | 'refused'; readonly ballot: number }
  | { readonly kind: 'promise'; readonly ballot: number; readonly vote: Vote | null }
  | ({ readonly kind: 'accept' } & Vote);

const ACCEPTORS = ['a1', 'a2', 'a3'];

const acceptor = (mistake?: Mistake) =>
  class Acceptor extends Node<Message> {
    state: { promised: number; vote: Vote | null } = { promised: 0, vote: null };

    override onStart(): void {
      this.state = load(this.disk, this.state);
      if (mistake === 'a promise is forgotten in a restart')
        this.state.promised = this.state.vote?.ballot ?? 0;
    }

    override onMessage(from: NodeId, message: Message): void {
      const { state } = this;
      const { ballot } = message;
      if (ballot < state.promised)
        return this.send(from, { kind: 'refused', ballot: state.promised });
      const isVote = message.kind === 'accept';
      if (isVote) state.vote = { ballot, value: message.value };
      if (!isVote || mistake !== 'a vote does not raise the promise') state.promised = ballot;
      save(this.disk, state);
      if (isVote) this.send(from, { kind: 'accepted', ballot });
      else this.send(from, { kind: 'promise', ballot, vote: state.vote });
    }
  };

const proposer = (mistake?: Mistake) =>
  class Proposer extends Node<Message, Synod['request'], number> {
    waiting: string[] = [];
    value = 0;
    ballot = 0;
    highest = 0;
    promises = new Map<NodeId, Vote | null>();
    accepted = new Set<NodeId>();

    override onStart(): void {
      if (mistake === 'a proposer uses its ballots again after a restart') return;
      this.highest = load(this.disk, 0);
    }

    override onRequest(id: string, { value }: Synod['request']): void {
      if (this.waiting.push(id) > 1) return;
      this.value = value;
      this.onTimer();
    }

    override onTimer(): void {
      // The last digit of a ballot names its proposer.
      this.ballot = (Math.floor(this.highest / 10) + 1) * 10 + Number(this.id.slice(1));
      this.highest = this.ballot;
      save(this.disk, this.ballot);
      this.promises.clear();
      this.accepted.clear();
      for (const to of ACCEPTORS) this.send(to, { kind: 'prepare', ballot: this.ballot });
      this.setTimer('again', this.random.integer(100, 200));
    }

    override onMessage(from: NodeId, message: Message): void {
      const { ballot, promises } = this;
      this.highest = Math.max(this.highest, message.ballot);
      const isLax = mistake === 'a promise for an earlier ballot counts';
      if (message.ballot !== ballot && !(isLax && message.kind === 'promise')) return;
      if (message.kind === 'promise' && promises.size < 2) {
        if (promises.set(from, message.vote).size < 2) return;
        const votes = [...promises.values()].filter((vote) => vote !== null);
        if (mistake !== 'a proposer takes the first vote it hears of, not the highest')
          votes.sort((one, other) => other.ballot - one.ballot);
        this.value = votes[0]?.value ?? this.value;
        for (const to of ACCEPTORS) this.send(to, { kind: 'accept', ballot, value: this.value });
      } else if (message.kind === 'accepted' && this.accepted.add(from).size >= 2) {
        this.cancelTimer('again');
        for (const id of this.waiting.splice(0)) this.respond(id, this.value);
      }
    }
  };

const request = fc.nat().map((value): Synod['request'] => ({ kind: 'propose', value }));

export const synod: Specimen<Mistake> = {
  name: 'synod',
  mistakes: MISTAKES,
  subject: (mistake) => subjectOf({ proposer: proposer(mistake), acceptor: acceptor(mistake) }),
  property: clusterProperty<Synod>({
    title: 'the proposers agree',
    violates: 'only one value is chosen',
    scene: scene({
      nodes: { proposer: 3, acceptor: 3 },
      workload: requests<Synod>({ to: 'proposer', request }),
    }),
    check(cluster) {
      const chosen = new Set(cluster.operations.flatMap(({ response }) => response ?? []));
      cluster.expect(chosen.size <= 1, `${[...chosen].join(' and ')} were chosen`);
    },
  }),
  exploration: clusterExploration<Synod>({
    title: 'the proposers agree in every run',
    violates: 'only one value is chosen',
    explore: {
      nodes: { p1: 'proposer', p2: 'proposer', a1: 'acceptor', a2: 'acceptor', a3: 'acceptor' },
      requests: ['p1', 'p2', 'p1'].map((node, value) => ({
        node,
        request: { kind: 'propose', value },
      })),
      faults: { crashes: 1 },
      timers: 1,
      draws: [0],
      properties: [
        {
          kind: 'always',
          name: 'one value',
          holds: (state) => new Set(answersIn(state)).size <= 1,
        },
      ],
    },
  }),
};
