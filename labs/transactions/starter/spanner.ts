import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Answer, Transact } from '../given.ts';

// '../given.ts' has trueTime, storeOf, keysOf, isReadOnly and effectOf.

type Message = { readonly kind: 'prepare'; readonly transaction: string; readonly key: string };

export class SpannerClient extends Node<Message, Transact, Answer> {
  override onRequest(id: RequestId, request: Transact): void {
    // Part F, step 1: lock and read all keys, choose the timestamp, wait until it is past, and commit.
    // Step 2: a read-only transaction chooses its timestamp first, and takes no locks.
  }
}

export class SpannerStore extends Node<Message> {
  override onMessage(from: NodeId, message: Message): void {
    // For each key, keep its versions, its lock, and the greatest timestamp at which it was used.
  }
}
