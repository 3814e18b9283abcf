import { defineContract } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator/node';
import type { Hash64, Membership } from './given.ts';

/** The contract between this lab's code and its tests. Parts A to D are pure functions, E to G are the store. */
export const contract = defineContract({
  lab: 'consistent-hashing',
  roles: { node: 'Member' },
  functions: [
    'ringOwners',
    'preferenceLists',
    'rendezvousOwners',
    'jumpBuckets',
    'jumpOwners',
    'maglevTable',
    'maglevOwners',
    'boundedOwners',
  ],
});

/** The signature of every placement scheme. Returns the owner of each key, in the order of `keys`. */
export type Owners = (membership: Membership, keys: readonly string[]) => readonly string[];

/** The functions that `index.ts` exports. */
export interface Functions {
  /** Part A. The owners on the ring. A member has `points` points, and from part B on `points` times its weight. */
  readonly ringOwners: Owners;
  /**
   * Part B. The `count` members that keep each key, its owner first. If there are fewer members, all of them.
   * No member is listed twice. The members are in as many zones as possible.
   */
  preferenceLists(
    membership: Membership,
    count: number,
    keys: readonly string[],
  ): readonly (readonly string[])[];
  /** Part C. Rendezvous hashing: a key belongs to the member that has the highest score for the key. */
  readonly rendezvousOwners: Owners;
  /** Part C. The bucket of each hash, from 0 to `buckets` - 1. */
  jumpBuckets(hashes: readonly Hash64[], buckets: number): readonly number[];
  /** Part C. The owners by jump hash. Bucket 0 is the first member of the list, so the order of the list matters. */
  readonly jumpOwners: Owners;
  /** Part C. The owner of each entry of Maglev's lookup table. `size` is a prime number. */
  maglevTable(members: readonly string[], size: number): readonly string[];
  /** Part C. The owners by Maglev's lookup table with MAGLEV_TABLE_SIZE entries. A key's entry is `placeOf(key, 53)` modulo that size. */
  readonly maglevOwners: Owners;
  /**
   * Part D. The owners on a ring where no member owns more keys than the bound. The bound is `percent` of an
   * even share of these keys, rounded up. Keys are placed one by one, in their order.
   *
   * @param percent 100 or more
   */
  boundedOwners(
    membership: Membership,
    percent: number,
    keys: readonly string[],
  ): readonly string[];
}

/** The requests to a node of the store. They arrive in `onRequest`, whether or not the node is a member. */
export type Request = Join | Leave | Put | Get | Look;

/**
 * Part E. Become a member of the ring. The node answers `done` at once. All joins name the same number of
 * copies.
 */
export interface Join {
  readonly kind: 'join';
  /** How many members keep each key: N in the paper. */
  readonly copies: number;
}

/**
 * Part E. Leave the ring. The node answers `done` when it has handed all its keys over and keeps nothing more.
 * It answers `refused` if it is no member, if it is the founder, which never leaves, or if it is asked to join
 * again before it is done.
 */
export interface Leave {
  readonly kind: 'leave';
}

/**
 * Part E. Write a value. The node answers `stored` when `w` keepers of the key have the value. The keepers are the
 * members on the key's preference list. In part E that is the owner alone.
 */
export interface Put {
  readonly kind: 'put';
  readonly key: string;
  readonly value: string;
  /** Part F. The context of the `found` response whose values this write replaces. Empty if the write replaces none. */
  readonly context: readonly string[];
  /** Part F. How many keepers must have the value: W in the paper. */
  readonly w: number;
  /** Part G. Whether other members may stand in for keepers that cannot be reached. */
  readonly sloppy: boolean;
}

/** Part E. Read a key. The node answers `found` when `r` keepers of the key have sent their values. */
export interface Get {
  readonly kind: 'get';
  readonly key: string;
  /** Part F. How many keepers must answer: R in the paper. */
  readonly r: number;
  /** Part G. Whether other members may answer for keepers that cannot be reached. */
  readonly sloppy: boolean;
}

/** Part E. Ask for the node's own values of a key, without asking other nodes. The node answers `kept` at once. */
export interface Look {
  readonly kind: 'look';
  readonly key: string;
}

export type Response =
  | { readonly kind: 'done' }
  /** A node that is no member refuses every put and get. {@link Leave} says which leaves are refused. */
  | { readonly kind: 'refused' }
  | { readonly kind: 'stored' }
  /**
   * The values that no other write has replaced, in any order. There are none if the key was never written, and
   * several if their writers had not seen each other's values. (Before part F: the value that was written.)
   */
  | {
      readonly kind: 'found';
      readonly values: readonly string[];
      readonly context: readonly string[];
    }
  | {
      readonly kind: 'kept';
      /** The node's own copy: as a keeper, or until it has handed the key over. */
      readonly values: readonly string[];
      /** Part G. The values that this node holds for keepers that could not be reached: keeper → values. No list is empty. */
      readonly hints: Readonly<Record<NodeId, readonly string[]>>;
      /** The members that this node knows of, in any order. */
      readonly members: readonly NodeId[];
    };

/** All types of the lab. The tests pass them to the harness as one type parameter. */
export interface ConsistentHashing {
  message: unknown;
  request: Request;
  response: Response;
  outputs: object;
  functions: Functions;
}
