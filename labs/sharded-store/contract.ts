import { defineContract } from '@netsplit/harness';
import type { Command, Configuration } from './given.ts';
import { GroupLog } from './nodes/group-log.ts';

/**
 * The contract between this lab's code and its tests: a function, the requests to shard masters and clients, their responses, and the outputs of
 * the servers.
 *
 * The messages between nodes, and the entries of the logs, are not here. They are yours to design: the tests never look inside them.
 */
export const contract = defineContract({
  lab: 'sharded-store',
  roles: { master: 'ShardMaster', server: 'ShardServer', client: 'Client' },
  given: { log: GroupLog },
  functions: ['assign'],
});

/** Part A. The functions that `index.ts` exports, by name. */
export interface Functions {
  /**
   * Divides the shards among the groups.
   *
   * @param shards the present group of each shard, which may have left; `null` for none
   * @param groups the groups that are there now, at least one
   * @returns the new group of each shard
   */
  assign(shards: readonly (string | null)[], groups: readonly string[]): readonly string[];
}

/** Part A. A request to a shard master. The answer is the configuration after the change, or the one that was asked for. A request that changes nothing makes no new configuration. */
export type MasterRequest = Join | Leave | Move | Query;

/** These groups shall serve shards, too. The names are distinct. A group that has joined already is skipped. */
export interface Join {
  readonly kind: 'join';
  readonly groups: readonly string[];
}

/** These groups shall serve no shards any more. The names are distinct. A group that has not joined is skipped. Somebody has to have the data: if no group would be left, nothing changes. */
export interface Leave {
  readonly kind: 'leave';
  readonly groups: readonly string[];
}

/** This group shall serve this shard, and nothing else changes. If the group has not joined, nothing changes. */
export interface Move {
  readonly kind: 'move';
  readonly shard: number;
  readonly group: string;
}

/** Asks for the configuration with this number. `null`: the latest. The tests ask only for numbers that exist. */
export interface Query {
  readonly kind: 'query';
  readonly number: number | null;
}

/** Parts B to D. A client's answer, when the command has taken effect. */
export interface Done {
  readonly kind: 'done';
  /** The value of the key after the command. */
  readonly result: string;
}

/** The outputs of the nodes, with `output(kind, data)`: the tests see them. */
export interface Outputs {
  /** Part A. A shard master knows a new configuration. Each master outputs each configuration once, in order, and again after a restart. Number 0 is not output. */
  readonly configuration: Configuration;
  /** Parts B to D. From now on, this server's group serves the shard, as configuration `number` says. */
  readonly serves: { readonly shard: number; readonly number: number };
  /** Parts C and D. From now on, this server's group does not serve the shard any more, as configuration `number` says. */
  readonly stops: { readonly shard: number; readonly number: number };
}

/** All types of the lab, for its tests. */
export interface ShardedStore {
  message: unknown;
  request: MasterRequest | Command;
  response: Configuration | Done;
  outputs: Outputs;
  functions: Functions;
}
