// A register on three replicas, after Attiya, Bar-Noy and Dolev.
import {
  checkLinearizability,
  historyOfRequests,
  register as model,
  type RegisterInput,
} from '@netsplit/checkers';
import { clusterProperty, type Protocol, requests, scene, subjectOf } from '@netsplit/harness';
import { Node, type NodeId } from '@netsplit/simulator/node';
import fc from 'fast-check';
import type { Specimen } from './specimen.ts';
import { load, write } from './storage.ts';

const MISTAKES = [
  'a replica never syncs',
  'a replica answers before it syncs',
  'a replica takes an older write',
  'a read does not write back',
  'two writers may have the same stamp',
  'a repeated answer counts twice',
  'an answer counts for a later round',
] as const;
type Mistake = (typeof MISTAKES)[number];

interface Register extends Protocol {
  readonly request: RegisterInput;
  readonly response: unknown;
}

interface Version {
  readonly count: number;
  readonly writer: string;
  readonly value: unknown;
}

/** Each question gets the replica's version as its answer. A question with a version offers that one first. */
interface Message {
  readonly round: number;
  readonly version?: Version;
}

const REPLICAS = ['r1', 'r2', 'r3'];
const EMPTY: Version = { count: 0, writer: '', value: null };

const isNewer = (one: Version, other: Version): boolean =>
  one.count > other.count || (one.count === other.count && one.writer > other.writer);

const replica = (mistake?: Mistake) =>
  class Replica extends Node<Message> {
    version = EMPTY;

    override onStart(): void {
      this.version = load(this.disk, EMPTY);
    }

    override onMessage(from: NodeId, { round, version: offered }: Message): void {
      const takesAll = mistake === 'a replica takes an older write';
      if (offered !== undefined && (takesAll || isNewer(offered, this.version))) {
        this.version = offered;
        write(this.disk, offered);
      }
      const { version } = this;
      if (mistake === 'a replica answers before it syncs') this.send(from, { round, version });
      if (mistake !== 'a replica never syncs') this.disk.sync();
      if (mistake !== 'a replica answers before it syncs') this.send(from, { round, version });
    }
  };

const client = (mistake?: Mistake) =>
  class Client extends Node<Message, RegisterInput, unknown> {
    queue: { id: string; request: RegisterInput }[] = [];
    question: Message = { round: 0 };
    answered: NodeId[] = [];
    newest = EMPTY;

    override onRequest(id: string, request: RegisterInput): void {
      if (this.queue.push({ id, request }) === 1) this.begin();
    }

    override onTimer(): void {
      for (const to of REPLICAS) this.send(to, this.question);
      this.setTimer('again', 100);
    }

    override onMessage(from: NodeId, { round, version = EMPTY }: Message): void {
      const [first] = this.queue;
      if (first === undefined) return;
      if (round !== this.question.round && mistake !== 'an answer counts for a later round') return;
      if (this.answered.includes(from) && mistake !== 'a repeated answer counts twice') return;
      if (isNewer(version, this.newest)) this.newest = version;
      if (this.answered.push(from) < 2) return;
      const { id, request } = first;
      if (this.question.version !== undefined) this.end(id, this.question.version);
      else if (request.kind === 'write') this.begin(this.stamped(request.value));
      else if (mistake === 'a read does not write back') this.end(id, this.newest);
      else this.begin(this.newest);
    }

    private stamped(value: unknown): Version {
      // The round tells a write from one that this client began before a crash.
      const writer = `${this.id} ${this.question.round}`;
      const isAnonymous = mistake === 'two writers may have the same stamp';
      return { count: this.newest.count + 1, writer: isAnonymous ? '' : writer, value };
    }

    private begin(version?: Version): void {
      this.question = { round: this.random.integer(0, 2 ** 31), ...(version && { version }) };
      this.answered = [];
      this.newest = EMPTY;
      this.onTimer();
    }

    private end(id: string, { value }: Version): void {
      this.respond(id, value);
      this.queue.shift();
      if (this.queue.length > 0) this.begin();
      else this.cancelTimer('again');
    }
  };

const request = fc.oneof(
  fc.constant<RegisterInput>({ kind: 'read' }),
  fc.nat().map((value): RegisterInput => ({ kind: 'write', value })),
);

export const register: Specimen<Mistake> = {
  name: 'register',
  mistakes: MISTAKES,
  subject: (mistake) => subjectOf({ client: client(mistake), replica: replica(mistake) }),
  property: clusterProperty<Register>({
    title: 'the register is linearizable',
    violates: 'a read returns the latest write',
    scene: scene({
      nodes: { client: 3, replica: 3 },
      workload: requests<Register>({ to: 'client', request }),
    }),
    check: ({ operations }) => checkLinearizability(historyOfRequests(operations), model()),
  }),
};
