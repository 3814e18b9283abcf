import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type {
  Answer,
  RowCall,
  RowReply,
  TimestampCall,
  TimestampReply,
  Transact,
} from '../given.ts';

// '../given.ts' also has ORACLE, storeOf, keysOf and effectOf.

/** A row is yours to design. It needs a lock, and the committed versions with their timestamps. */
type Row = unknown;

type Reply = RowReply<Row> | TimestampReply;

export class PercolatorClient extends Node<RowCall<Row> | TimestampCall | Reply, Transact, Answer> {
  override onRequest(id: RequestId, request: Transact): void {
    // Part D, step 1: ask the oracle for a start timestamp. One open call for each transaction is enough.
  }

  override onMessage(from: NodeId, reply: Reply): void {
    // Find the transaction by reply.call. If the row is not yet as you need it, write it. Otherwise go on.
  }

  override onTimer(name: string): void {
    // Step 2: repeat the open call. Step 3: clean up a lock that has been in the way for too long.
  }
}
