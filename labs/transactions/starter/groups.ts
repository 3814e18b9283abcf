import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import {
  type Answer,
  type Configuration,
  Replica,
  type Transact,
  type WhichConfiguration,
} from '../given.ts';

// '../given.ts' has MASTER, FIRST_CONFIGURATION, shardOf, groupOf, serversOf and effectOf.

/** Add the messages of two-phase commit, and later those of a move. */
type Message = Configuration | WhichConfiguration;

export class GroupServer extends Replica<Message, Message> {
  override onMessageFrom(from: NodeId, message: Message): void {
    // Part G, step 1: a message that would change the group's state goes into the log, with this.append.
  }

  override onEntry(entry: Message): void {
    // Only here do locks, data and decisions change. An entry may come twice.
  }

  override onTick(): void {
    // Step 2: repeat the messages that have no reply. Step 3: ask the master for the next configuration.
  }
}

export class GroupClient extends Node<Message, Transact, Answer> {
  override onRequest(id: RequestId, request: Transact): void {
    // Step 1: send the transaction to the group that coordinates it, until it answers.
  }
}
