import type { Operation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../contract.ts';
import type { Command } from '../given.ts';
import { firstUnanswered } from './causes/stall.ts';
import { ANSWER_WITHIN_MS, type Store } from './store.ts';

/** Keeps clients busy: a client gets its next command as soon as it has answered the last. */
export class BusyClients {
  readonly #cluster: Store;
  readonly #clients: readonly NodeId[];
  readonly #next: (client: NodeId, count: number) => Command;
  readonly #latest = new Map<NodeId, Operation<ShardedStore>>();
  /** The number of commands so far. */
  count = 0;

  /** @param next returns the next command of a client, after `count` commands of all clients */
  constructor(
    cluster: Store,
    clients: readonly NodeId[],
    next: (client: NodeId, count: number) => Command,
  ) {
    this.#cluster = cluster;
    this.#clients = clients;
    this.#next = next;
  }

  async workFor(ms: number): Promise<void> {
    const cluster = this.#cluster;
    const untilMs = cluster.nowMs + ms;
    const isTime = (): boolean => cluster.nowMs >= untilMs;
    while (!isTime()) {
      for (const client of this.#idle()) {
        this.#latest.set(client, cluster.request(client, this.#next(client, this.count)));
        this.count += 1;
      }
      const isFree = (): boolean => isTime() || this.#idle().length > 0;
      // A client may wait for as long as its shard moves. So the time can pass without any answer.
      await cluster.runUntil(isFree, { withinMs: ms + 1, what: 'time passes' });
    }
  }

  /** Runs the cluster until all commands are answered. */
  async finish(): Promise<void> {
    await this.#cluster.runUntil(() => this.#idle().length === this.#clients.length, {
      withinMs: 2 * ANSWER_WITHIN_MS,
      what: 'every client has its answer',
      cause: () => firstUnanswered(this.#cluster),
    });
  }

  #idle(): readonly NodeId[] {
    return this.#clients.filter((client) => this.#latest.get(client)?.answered ?? true);
  }
}
