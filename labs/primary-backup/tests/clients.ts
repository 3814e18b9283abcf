// Makes requests to the clients of parts B to D, and waits for their answers.

import type { NodeId } from '@netsplit/simulator';
import { type Command, DEAD_AFTER_MS, PING_EVERY_MS } from '../given.ts';
import { firstUnanswered, whyUnanswered } from './causes/stall.ts';
import { told, visible } from './told.ts';
import { type Asked, NEXT_VIEW_WITHIN_MS, type Service } from './service.ts';

/** The longest time to an answer after a crash: the view changes, and the client finds the new primary. */
export const ANSWER_WITHIN_MS: number = 2 * NEXT_VIEW_WITHIN_MS;

export function put(key: string, value: string): Command {
  return { kind: 'put', key, value };
}

/** Appends to a value. The result shows all earlier appends in their order. */
export function append(key: string, value: string): Command {
  return { kind: 'append', key, value };
}

export function get(key: string): Command {
  return { kind: 'get', key };
}

/** Runs the cluster until a command is answered, and returns the result. `after` ends the sentence about a missing answer. */
export async function answerTo(cluster: Service, asked: Asked, after = ''): Promise<string> {
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `${asked.node} answers ${told(asked.request)}${after}`,
    cause: () => whyUnanswered(cluster, asked),
  });
  return asked.response?.result ?? '';
}

/** Asks a client for a command, runs the cluster until it is answered, and returns the result. */
export function done(
  cluster: Service,
  client: NodeId,
  command: Command,
  after = '',
): Promise<string> {
  return answerTo(cluster, cluster.request(client, command), after);
}

/** Reads a key, and fails unless it holds `value`. `adviceOn` may know better advice for a wrong result than the test's own. */
export async function expectValue(
  cluster: Service,
  client: NodeId,
  key: string,
  value: string,
  why: string,
  adviceOn?: (result: string) => string | undefined,
): Promise<void> {
  const asked = cluster.request(client, get(key));
  const result = await answerTo(cluster, asked, `: ${why}`);
  cluster.expect(
    result === value,
    `${client} reads '${result}' from ${visible(key)}. It holds '${value}': ${why}`,
    asked,
    adviceOn?.(result),
  );
}

/** Keeps all clients busy: a client gets its next command as soon as it has answered the last. */
export class Workers {
  readonly #cluster: Service;
  readonly #clients: readonly NodeId[];
  readonly #next: (client: NodeId, count: number) => Command;
  readonly #latest = new Map<NodeId, Asked>();
  readonly #counts = new Map<NodeId, number>();

  /** @param next returns the next command of a client that has had `count` commands */
  constructor(cluster: Service, next: (client: NodeId, count: number) => Command) {
    this.#cluster = cluster;
    this.#clients = ['client', 'client-of-chain'].flatMap((role) => cluster.nodesOf(role));
    this.#next = next;
  }

  async workFor(ms: number): Promise<void> {
    const untilMs = this.#cluster.nowMs + ms;
    const isTime = (): boolean => this.#cluster.nowMs >= untilMs;
    while (!isTime()) {
      for (const client of this.#idle()) this.#employ(client);
      await this.#cluster.runUntil(() => isTime() || this.#idle().length > 0, {
        withinMs: ms + ANSWER_WITHIN_MS,
        what: 'a client has its answer',
        cause: () => firstUnanswered(this.#cluster),
      });
    }
  }

  /** Works through the recovery from a fault and just before the next one, and rests in between: `ms` in all. */
  async workAroundFaults(ms: number): Promise<void> {
    const [recoveryMs, warmUpMs] = [DEAD_AFTER_MS + 3 * PING_EVERY_MS, PING_EVERY_MS];
    await this.workFor(recoveryMs);
    await this.#cluster.runFor(ms - recoveryMs - warmUpMs);
    await this.workFor(warmUpMs);
  }

  /** Heals the network, and runs until all commands are answered. A client that has backed off may wait long for its next retry. */
  async finish(): Promise<void> {
    this.#cluster.heal();
    await this.#cluster.runUntil(
      () => [...this.#latest.values()].every(({ answered }) => answered),
      {
        withinMs: 10 * NEXT_VIEW_WITHIN_MS,
        what: 'every client has its answer',
        cause: () => firstUnanswered(this.#cluster),
      },
    );
  }

  #idle(): readonly NodeId[] {
    return this.#clients.filter((client) => this.#latest.get(client)?.answered ?? true);
  }

  #employ(client: NodeId): void {
    const count = this.#counts.get(client) ?? 0;
    this.#counts.set(client, count + 1);
    this.#latest.set(client, this.#cluster.request(client, this.#next(client, count)));
  }
}
