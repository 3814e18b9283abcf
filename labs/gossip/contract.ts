import { defineContract } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator/node';
import type {
  AggregatorMessage,
  Direction,
  Manner,
  ReplicaMessage,
  RumourMessage,
  Stamp,
} from './given.ts';

/** The contract between this lab's code and its tests. */
export const contract = defineContract({
  lab: 'gossip',
  roles: {
    site: 'RumourSite',
    replica: 'Replica',
    broadcaster: 'Broadcaster',
    thrifty: 'ThriftyBroadcaster',
    aggregator: 'Aggregator',
  },
});

/** Part A. Tell a site a rumour. The site answers at once, and spreads the rumour from the next cycle on. */
export interface Tell {
  readonly kind: 'tell';
  readonly rumour: string;
  readonly manner: Manner;
}

export type Request = Tell;

export type Response = { readonly kind: 'told' };

/** The outputs of a site, which tests can see: `output(kind, data)`. */
export interface Outputs {
  /** Part A. This site has heard a rumour for the first time. From now on the rumour is hot: the site spreads it. */
  readonly learned: { readonly rumour: string };
  /** Part A. This site has lost interest in a rumour, and will not spread it any more. */
  readonly tired: { readonly rumour: string };
}

/** All types of part A. The tests pass them to the harness as one type parameter. */
export interface Gossip {
  message: RumourMessage;
  request: Request;
  response: Response;
  outputs: Outputs;
}

// Part B: anti-entropy. Class Replica.

/** The requests to a site with a copy of the database. It answers each at once, from its own copy. */
export type ReplicaRequest = Write | Delete | Read | Resolve;

/** Write an item at this site. The other sites get it by anti-entropy. */
export interface Write {
  readonly kind: 'write';
  readonly key: string;
  readonly value: string;
}

/** Delete the item of a key, even if this site has none. */
export interface Delete {
  readonly kind: 'delete';
  readonly key: string;
}

export interface Read {
  readonly kind: 'read';
  readonly key: string;
}

/** From now on, resolve differences in this direction. The default is push-pull. */
export interface Resolve {
  readonly kind: 'resolve';
  readonly direction: Direction;
}

export type ReplicaResponse =
  | { readonly kind: 'written'; readonly stamp: Stamp }
  | {
      readonly kind: 'deleted';
      readonly stamp: Stamp;
      /** The retention sites of the death certificate. */
      readonly retainedBy: readonly NodeId[];
    }
  /** `value`: null if there is no such item. */
  | { readonly kind: 'found'; readonly value: string | null }
  | { readonly kind: 'resolving' };

/** The outputs of a site with a copy of the database. */
export interface ReplicaOutputs {
  /** This site's version of a key has changed, by a request or by anti-entropy. `value` is null after a deletion. */
  readonly changed: {
    readonly key: string;
    readonly value: string | null;
    readonly stamp: Stamp;
  };
  /** A dormant death certificate has met an older item, which it cancels. From now on the certificate spreads again. */
  readonly awakened: { readonly key: string; readonly stamp: Stamp };
}

/** All types of part B, for its tests. */
export interface AntiEntropy {
  message: ReplicaMessage;
  request: ReplicaRequest;
  response: ReplicaResponse;
  outputs: ReplicaOutputs;
}

// Part C: broadcast under a budget. Classes Broadcaster and ThriftyBroadcaster. You design
// their messages.

/** The requests to a node. It answers at once. */
export type BroadcastRequest = Broadcast | ReadTexts;

/** Bring a text to all nodes, this one included. If the same text is broadcast twice, all nodes deliver it twice. */
export interface Broadcast {
  readonly kind: 'broadcast';
  readonly text: string;
}

/** Which texts have been delivered here? */
export interface ReadTexts {
  readonly kind: 'read';
}

export type BroadcastResponse =
  | { readonly kind: 'accepted' }
  /** All texts that the node has delivered since it last started, in the order of delivery. */
  | { readonly kind: 'texts'; readonly texts: readonly string[] };

/** The outputs of a node. */
export interface BroadcastOutputs {
  /**
   * This node delivers a text, once for each broadcast. The node that was asked to broadcast delivers the text, too. After
   * a crash a node has lost all texts, and delivers again what the others have.
   */
  readonly delivered: { readonly text: string };
}

/** All types of part C, for its tests. */
export interface TreeBroadcast {
  message: unknown;
  request: BroadcastRequest;
  response: BroadcastResponse;
  outputs: BroadcastOutputs;
}

// Part D: aggregation. Class Aggregator.

/** Read this node's estimate of the average of all measurements. Answered at once. */
export interface Estimate {
  readonly kind: 'estimate';
}

export type AggregatorResponse = {
  readonly kind: 'estimated';
  readonly epoch: number;
  readonly average: number;
};

/** The outputs of a node that aggregates. */
export interface AggregatorOutputs {
  /** The mass that this node holds, output at the start and after each change. Mass on its way to a node belongs to none. */
  readonly holds: { readonly epoch: number; readonly sum: number; readonly weight: number };
}

/** All types of part D, for its tests. */
export interface Aggregation {
  message: AggregatorMessage;
  request: Estimate;
  response: AggregatorResponse;
  outputs: AggregatorOutputs;
}
