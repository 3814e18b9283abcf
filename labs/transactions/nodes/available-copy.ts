import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import { RETRY_MS } from '../given/names.ts';
import {
  type Answer,
  effectOf,
  type List,
  listIn,
  type Lists,
  type Transact,
} from '../given/transaction.ts';

interface Gossip {
  readonly kind: 'gossip';
  readonly lists: Lists;
}

/**
 * A highly available store, for the plots and a scenario. Each node has a copy of all keys, commits at once, and tells the others later.
 * A transaction's appends travel together, so no reader sees a part of them. Reads may be stale, and copies may order appends differently.
 */
export class AvailableCopy extends Node<Gossip, Transact, Answer> {
  lists: Record<string, List> = {};

  override onRequest(transaction: RequestId, { steps }: Transact): void {
    const { reads, writes } = effectOf(transaction, steps, this.lists);
    Object.assign(this.lists, writes);
    this.respond(transaction, { kind: 'committed', reads });
    this.onTimer();
  }

  override onTimer(): void {
    this.broadcast({ kind: 'gossip', lists: this.lists });
    this.setTimer('gossip', RETRY_MS);
  }

  override onMessage(_from: NodeId, { lists }: Gossip): void {
    for (const [key, list] of Object.entries(lists)) {
      this.lists[key] = [...new Set([...(listIn(this.lists, key) ?? []), ...list])];
    }
  }
}
