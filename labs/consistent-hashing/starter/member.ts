import type { NodeId, RequestId, TimerName } from '@netsplit/simulator/node';
import type { Request, Response } from '../contract.ts';
import { GossipingNode } from '../given.ts';

/** You design the messages between members. None may have the kind 'gossip', which is taken. */
type Message =
  | { readonly kind: 'store'; readonly key: string; readonly value: string }
  | { readonly kind: 'stored'; readonly key: string };

/**
 * Parts E to G. A member of the store. GossipingNode tells it the members of the ring:
 *   this.membersNow()       the members, as far as this node knows
 *   this.isMember()         whether it is one
 *   this.setMember(isIn)    become one, or stop being one
 */
export class Member extends GossipingNode<Message, Request, Response, object> {
  // Key → the value that this node keeps. In part F a key has several versions:
  // kept = new Map<string, …>();

  override onRequest(id: RequestId, request: Request): void {
    switch (request.kind) {
      case 'join':
        // Step E1: this.setMember(true), and respond with { kind: 'done' }.
        return;
      case 'leave':
        // Step E4: the founder (FOUNDER) answers { kind: 'refused' }. Others stop being members, and respond with
        // done when they keep nothing any more.
        return;
      case 'put':
        // Step E1: keep the value, respond with { kind: 'stored' }.
        // Step E2: find the owner on the ring of this.membersNow(). Send it the value, and respond when it confirms.
        // Step F1: not one owner but as many keepers as `copies` says. Step F3: respond when `w` of them have it.
        // Step G1: if some are silent and the request is sloppy, ask others to stand in.
        return;
      case 'get':
        // Step E1: { kind: 'found', values, context }. Step E2: ask the owner. Step F2: all current values, and
        // contextOf them. Step F5: repair each keeper that lacks a version.
        return;
      case 'look':
        // The node's own values: { kind: 'kept', values, hints: {}, members: this.membersNow() }.
        return;
    }
  }

  override onStoreMessage(from: NodeId, message: Message): void {
    // A member that stores a value confirms it. The sender then counts the copy, or deletes its own.
  }

  override onStoreTimer(name: TimerName): void {
    // Send messages without an answer again. Send misplaced keys to their keepers.
  }

  override onMembers(): void {
    // Step E3: which of the keys here have another owner now?
  }
}
