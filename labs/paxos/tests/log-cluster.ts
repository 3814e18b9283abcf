// Steps that the scenes of part B share. Students design the messages of this part, so a scene never reads them. It
// only cuts links, and looks at which replicas apply a command or answer a client.

import type { Cluster, ClusterSpec, Liveness, Operation, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, ReplicatedLog } from '../contract.ts';
import { LEADER_TIMEOUT_MAX_MS, type Members, replicasOf } from '../given.ts';

export type LogCluster = Cluster<ReplicatedLog>;
export type Asked = Operation<ReplicatedLog>;

/**
 * Time limit for an answer to a client in a healthy cluster. It leaves room for several changes of the leader, and for
 * the client to find the leader.
 */
export const ANSWER_WITHIN_MS: number = 20 * LEADER_TIMEOUT_MAX_MS;

/**
 * Time limit for an answer while links lose messages at random. Any number of tries may fail there, so the limit only
 * tells a stuck cluster from an unlucky one. In 60 runs of B11, the longest wait of the reference is 3 seconds.
 */
export const ANSWER_UNDER_LOSS_MS = 30_000;

/** Creates a cluster of replicas `r1` … and clients `c1` …. By default, a message takes 5 ms. */
export function logCluster(
  subject: Subject<ReplicatedLog>,
  options: { replicas?: number; clients?: number } & Omit<ClusterSpec<ReplicatedLog>, 'nodes'> = {},
): LogCluster {
  const { replicas = 3, clients = 1, network, ...spec } = options;
  const named = (letter: string, count: number, role: string): [NodeId, string][] =>
    Array.from({ length: count }, (_, index) => [`${letter}${index + 1}`, role]);
  const nodes = Object.fromEntries([
    ...named('r', replicas, 'replica'),
    ...named('c', clients, 'client'),
  ]);
  return subject.cluster({ ...spec, nodes, network: { delayMs: 5, ...network } });
}

export function put(key: string, value: string | number): Command {
  return { kind: 'put', key, value: String(value) };
}

/** Adds text at the end of a value. The result shows all earlier writes in their order. */
export function append(key: string, value: string | number): Command {
  return { kind: 'append', key, value: String(value) };
}

export function get(key: string): Command {
  return { kind: 'get', key };
}

/** An empty text would leave a gap in a sentence. */
const visible = (text: string): string => (text === '' ? "''" : text);

/** Returns a command in short: `x ← 3`. Equal commands have equal texts. */
export function told(command: Command | Members): string {
  switch (command.kind) {
    case 'put':
      return `${command.key} ← ${visible(command.value)}`;
    case 'append':
      return `${command.key} ← ${command.key} + ${visible(command.value)}`;
    case 'get':
      return `get ${command.key}`;
    case 'members':
      return `members ← ${command.replicas.join(' ')}`;
  }
}

/** All replicas except these. */
export function except(cluster: LogCluster, ...replicas: readonly NodeId[]): readonly NodeId[] {
  return cluster.nodesOf('replica').filter((replica) => !replicas.includes(replica));
}

/** Cuts nodes off from all others, both ways, until the network heals. */
export function cutOff(cluster: LogCluster, ...nodes: readonly NodeId[]): void {
  cluster.partition(
    nodes,
    cluster.nodes.filter((node) => !nodes.includes(node)),
  );
}

/** Cuts one replica off, and connects all others. */
export function isolate(cluster: LogCluster, replica: NodeId): void {
  cluster.heal();
  cutOff(cluster, replica);
}

/** Lets time pass until a client has answered a command, and returns the result. */
export async function doneWith(
  cluster: LogCluster,
  asked: Asked,
  withinMs = ANSWER_WITHIN_MS,
): Promise<string> {
  await cluster.runUntil(() => asked.answered, {
    withinMs,
    what: `${asked.node} answers { kind: 'done', result } to ${told(asked.request)}`,
  });
  return asked.response?.result ?? '';
}

/** Sends a command to a client, lets time pass until it is done, and returns its result. */
export function getDone(
  cluster: LogCluster,
  client: NodeId,
  command: Command,
  withinMs?: number,
): Promise<string> {
  return doneWith(cluster, cluster.request(client, command), withinMs);
}

/** Sends a command to a client, and fails if the result is not `right`. */
export async function expectResult(
  cluster: LogCluster,
  client: NodeId,
  command: Command,
  right: string,
): Promise<void> {
  const asked = cluster.request(client, command);
  const result = await doneWith(cluster, asked);
  cluster.expect(
    result === right,
    `${client} was asked for ${told(command)} and answered '${result}', and it is '${right}'`,
    asked,
  );
}

/** The last replica that has sent a message to a client. In a healthy cluster, this is the leader. */
export function lastHeardBy(cluster: LogCluster, client: NodeId): NodeId {
  const replicas = replicasOf(cluster.nodes);
  const heard = cluster.delivered(({ node, from }) => node === client && replicas.includes(from));
  return heard.at(-1)?.from ?? replicas[0] ?? '';
}

/** The replicas that have applied a command. */
export function appliersOf(cluster: LogCluster, command: Command | Members): ReadonlySet<NodeId> {
  const name = told(command);
  const applied = cluster.outputs('applied').filter(({ data }) => told(data.command) === name);
  return new Set(applied.map(({ node }) => node));
}

/** Crashes nodes that are up, and starts all of them from their disks. */
export async function restart(cluster: LogCluster, ...nodes: readonly NodeId[]): Promise<void> {
  for (const node of nodes) if (cluster.isUp(node)) cluster.crash(node);
  for (const node of nodes) cluster.restart(node);
  await cluster.runFor(1);
}

/** After healing: every request to a client is answered, unless the client has crashed. */
export const allAreAnswered: Liveness<ReplicatedLog> = {
  goal: ({ operations }) => operations.every(({ answered, abandoned }) => answered || abandoned),
  withinMs: 2 * ANSWER_WITHIN_MS,
  what: 'every client has got done what it was asked for',
};

/** Keeps clients busy: each receives its next request `pauseMs` after it has answered the last one. */
export class Workers {
  readonly #cluster: LogCluster;
  readonly #next: (client: NodeId, count: number) => Command;
  readonly #pauseMs: number;
  readonly #clients: readonly NodeId[];
  readonly #latest = new Map<NodeId, Asked>();
  readonly #counts = new Map<NodeId, number>();

  /**
   * @param next returns the next command for a client that has received `count` commands so far
   * @param clients those that are kept busy: by default, all
   */
  constructor(
    cluster: LogCluster,
    next: (client: NodeId, count: number) => Command,
    pauseMs = 0,
    clients = cluster.nodesOf('client'),
  ) {
    this.#cluster = cluster;
    this.#clients = clients;
    this.#next = next;
    this.#pauseMs = pauseMs;
  }

  /** Keeps all clients busy for this time. */
  async workFor(ms: number): Promise<void> {
    const cluster = this.#cluster;
    const untilMs = cluster.nowMs + ms;
    const isTime = (): boolean => cluster.nowMs >= untilMs;
    while (!isTime()) {
      for (const client of this.#idle()) this.#employ(client);
      await cluster.runUntil(() => isTime() || this.#idle().length > 0, {
        withinMs: ms + ANSWER_WITHIN_MS,
        what: 'anything happens at all',
      });
    }
  }

  /** Lets time pass until the last command of each client is answered. */
  async finish(withinMs = ANSWER_WITHIN_MS): Promise<void> {
    await this.#cluster.runUntil(
      () => [...this.#latest.values()].every((asked) => asked.answered),
      {
        withinMs,
        what: 'every client has got done what it was asked for',
      },
    );
  }

  #idle(): readonly NodeId[] {
    return this.#clients.filter((client) => this.#latest.get(client)?.answered !== false);
  }

  #employ(client: NodeId): void {
    const count = this.#counts.get(client) ?? 0;
    this.#counts.set(client, count + 1);
    const atMs = this.#cluster.nowMs + (count === 0 ? 0 : this.#pauseMs);
    this.#latest.set(client, this.#cluster.request(client, this.#next(client, count), { atMs }));
  }
}
