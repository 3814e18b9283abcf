import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Done, MasterRequest, Outputs } from '../contract.ts';
import { type Command, type Configuration, NO_GROUPS, Replica } from '../given.ts';

// '../given.ts' has Replica, a server with a replicated log, and names and times: MASTERS, SHARDS, shardOf, groupOf, serversOf.
// Ten lines at a time: run `npx netsplit test sharded-store A` after each step and read its report.

/** Part A: divides the shards among the groups. It depends on nothing but its arguments. */
export function assign(
  shards: readonly (string | null)[],
  groups: readonly string[],
): readonly string[] {
  // Part A, step 1: how many shards will each group have? Which groups have too many, and which too few?
  return [];
}

/** Between masters, servers and clients. The messages are yours to design. */
interface WhichConfiguration {
  readonly kind: 'which';
  /** `null`: the latest. */
  readonly number: number | null;
}

type Message = WhichConfiguration;

/** An entry in the log of the shard masters: a request to one of them. */
interface MasterEntry {
  readonly id: RequestId;
  readonly request: MasterRequest;
}

/** Part A: keeps the configurations. */
export class ShardMaster extends Replica<
  MasterEntry,
  Message,
  MasterRequest,
  Configuration,
  Outputs
> {
  configurations: Configuration[] = [NO_GROUPS];

  override onRequest(id: RequestId, request: MasterRequest): void {
    // Part A, step 2: put the request into the log, and remember that this master has to answer it:
    //   this.append({ id, request });
  }

  override onEntry(entry: MasterEntry): void {
    // Part A, step 2: every master gets here, in the same order. Make the next configuration, and tell the world:
    //   this.output('configuration', configuration);
    // The master that was asked also answers: this.respond(id, configuration);
    // Part A, step 4: was this very request here before?
  }

  override onTick(): void {
    // Part A, step 4: which requests are still without an answer? Their entries may be lost.
  }

  override onMessageFrom(from: NodeId, message: Message): void {
    // Part B, step 1: servers and clients want to know a configuration.
  }
}

/** An entry in the log of a group of servers: a client’s command. Later parts add other kinds. */
interface ServerEntry {
  readonly kind: 'command';
  readonly client: NodeId;
  readonly command: Command;
}

/** Part B: serves the shards of its group. Part C: takes over shards from other groups, and gives them away. */
export class ShardServer extends Replica<ServerEntry, Message, never, never, Outputs> {
  configuration: Configuration = NO_GROUPS;

  override onTick(): void {
    // Part B, step 1: ask a master for the next configuration. When it comes, append it to the log.
    // The masters are serversOf(MASTERS, this.peers).
  }

  override onMessageFrom(from: NodeId, message: Message): void {
    // Part B, step 2: a client's command. Append it to the log.
  }

  override onEntry(entry: ServerEntry): void {
    // Part B, step 1: a new configuration. Which shards does this group serve now?
    //   this.output('serves', { shard, number: configuration.number });
    // Part B, step 2: a command. Perform it, if this group serves its shard, and answer the client.
  }
}

/** Part B: has commands done by the group that serves the key. */
export class Client extends Node<Message, Command, Done> {
  override onRequest(id: RequestId, command: Command): void {
    // Part B, step 2: ask a master for the latest configuration, and send the command to a server of the group that has the shard.
    // When its answer comes: this.respond(id, { kind: 'done', result });
  }
}
