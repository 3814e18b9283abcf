// The clusters of parts C and D.

import {
  type Cluster,
  type ClusterSpec,
  type FaultArbitrary,
  type LieOptions,
  lies,
  requests,
  type Scene,
  scene,
  type SceneSpec,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { Pbft } from '../contract.ts';
import { type PbftMessage, VIEW_TIMEOUT_MS } from '../given.ts';
import { missingPhase } from './causes/missing-phase.ts';
import { pbftRules } from './pbft-rules.ts';
import { expectRepliesReachClients } from './reply-receiver.ts';
import { mixed, numbered } from './traitors.ts';

/** The handout's bounds for an answer: without a view change, and with any number of them. */
export const NORMAL_MS = 2000;
export const EVENTUALLY_MS = 60_000;

type Options = Partial<ClusterSpec<Pbft>> & {
  readonly size?: number;
  readonly puppets?: readonly NodeId[];
};

/** Replicas and two clients. */
export function replicas(
  subject: Subject<Pbft>,
  { size = 4, puppets, ...spec }: Options = {},
): Cluster<Pbft> {
  const nodes = {
    ...numbered('s', size, 'server', puppets),
    ...numbered('c', 2, 'client', puppets),
  };
  return subject.cluster({ nodes, network: { delayMs: 5 }, invariants: pbftRules, ...spec });
}

/** Lets a client append each letter, and waits for all answers. */
export async function append(
  cluster: Cluster<Pbft>,
  letters: string,
  withinMs = NORMAL_MS,
  client = 'c1',
): Promise<void> {
  const asked = letters.split('').map((text) => cluster.request(client, { kind: 'append', text }));
  await cluster.runUntil(() => asked.every(({ answered }) => answered), {
    withinMs,
    what: `${client} has its answers`,
    cause: () => missingPhase(cluster, client),
  });
}

/** One node of the code under test among puppets. The rules judge everything that it sends. */
export class Solo {
  readonly cluster: Cluster<Pbft>;
  readonly #node: NodeId;

  constructor(subject: Subject<Pbft>, node: NodeId, size = 4) {
    const puppets = [...Object.keys(numbered('s', size, '')), 'c1', 'c2'].filter(
      (one) => one !== node,
    );
    this.cluster = replicas(subject, { size, puppets, network: { delayMs: 1 } });
    this.#node = node;
  }

  /** Delivers the messages in order, each from its signer. */
  gets(...messages: readonly PbftMessage[]): Promise<this> {
    return this.getsFrom(undefined, ...messages);
  }

  /** @param sender passes the messages on. Default: the signer of each */
  async getsFrom(sender: NodeId | undefined, ...messages: readonly PbftMessage[]): Promise<this> {
    for (const message of messages) {
      this.cluster.request(sender ?? message.signer, { kind: 'send', to: [this.#node], message });
      await this.cluster.runFor(2);
    }
    // The node may send messages to itself.
    await this.cluster.runFor(10);
    return this;
  }

  /** Runs until the timer of a waiting request makes the node leave its view. No later timer gets to fire. */
  async timesOut(): Promise<void> {
    await this.cluster.runUntil(() => this.sent({ kind: 'view-change' }) !== undefined, {
      withinMs: 2 * VIEW_TIMEOUT_MS,
      what: `${this.#node} sends a view-change, because a request waits too long (test D4)`,
    });
  }

  /** The latest act in which the node sent a message with these fields. */
  sent(fields: Partial<PbftMessage>) {
    return this.cluster
      .sent()
      .findLast(
        ({ node, message }) =>
          node === this.#node &&
          Object.entries(fields).every(([name, value]) => Reflect.get(message, name) === value),
      );
  }

  expectSent(fields: Partial<PbftMessage>, although: string, advice?: string): void {
    const { kind, ...rest } = fields;
    const words = Object.entries(rest).map(
      ([name, value], at) => ` ${at === 0 ? 'with' : 'and'} ${name} ${JSON.stringify(value)}`,
    );
    this.cluster.expect(
      this.sent(fields) !== undefined,
      `${this.#node} has sent no ${kind}${words.join('')}, although ${although}`,
      this.cluster.delivered(({ node }) => node === this.#node).at(-1),
      advice,
    );
    if (kind !== 'reply') return;
    expectRepliesReachClients(
      this.cluster,
      this.cluster.sent(({ node }) => node === this.#node),
    );
  }

  expectNoViewChange(although: string): void {
    const act = this.sent({ kind: 'view-change' });
    this.cluster.expect(
      act === undefined,
      `${this.#node} asked for another view, although ${although}`,
      act,
    );
  }
}

/** Up to f replicas lie. Another sequence number in a primary's pre-prepare gives two requests the same number. */
export function lyingReplicas(options: LieOptions = {}): FaultArbitrary {
  return lies({
    roles: ['server'],
    most: (count) => (count - 1) / 3,
    values: { sequence: [1, 2, 3], view: [0, 1, 2], digest: ['false'], text: ['?'], result: ['?'] },
    forMs: [50, 2000],
    ...options,
  });
}

/** Random clusters of four replicas, and now and then of seven. The requests append a, b, c and so on. */
export function services(spec: Omit<SceneSpec<Pbft>, 'nodes'>): Scene<Pbft> {
  const workload = requests<Pbft>({
    to: 'client',
    request: fc.constant({ kind: 'append', text: 'a' }),
  });
  const sized = (server: number) =>
    scene<Pbft>({ nodes: { server, client: [1, 3] }, workload, ...spec });
  return mixed(
    [
      [19, sized(4)],
      [1, sized(7)],
    ],
    (drawn) => ({
      ...drawn,
      operations: drawn.operations.map((one, at) => ({
        ...one,
        request: { kind: 'append', text: String.fromCharCode(97 + at) },
      })),
    }),
  );
}

/** Waits for all answers. Unlike a property's `liveness`, it lets the traitors go on. */
export function allAnswered(withinMs: number): (cluster: Cluster<Pbft>) => Promise<void> {
  return (cluster) =>
    cluster.runUntil(() => cluster.operations.every(({ answered }) => answered), {
      withinMs,
      what: 'every client has its answers',
    });
}
