// Two-phase commit between shards. A shard is a state machine in its group's log. Its locks and the transactions that it
// coordinates are a part of its state, so they move with its data, and a move never has to wait for a transaction.

import { effectOf, keysOf, type List, listIn, type Lists, shardOf, type Step } from '../given.ts';

export interface Transaction {
  readonly id: string;
  readonly client: string;
  readonly steps: readonly Step[];
}

/** A message between the shards of a transaction. `begin` comes from its client, and `answer` goes there. */
export interface Letter {
  readonly kind: 'begin' | 'prepare' | 'vote' | 'commit' | 'acknowledge' | 'answer';
  readonly transaction: Transaction;
  readonly from: number;
  readonly to: number;
  /** The lists before the transaction: of one shard in a `vote`, of all in `commit` and `answer`. */
  readonly lists: Lists;
}

interface Coordination {
  readonly transaction: Transaction;
  readonly lists: Record<string, List>;
  /** The transaction is committed when this is empty. */
  readonly unprepared: number[];
  unacknowledged: number[];
}

export interface Shard {
  readonly number: number;
  readonly lists: Record<string, List>;
  /** A transaction has its locks when no transaction before it in the queue shares a key of this shard. */
  queue: Transaction[];
  readonly applied: string[];
  readonly coordinated: Record<string, Coordination>;
}

/** All transactions lock their shards in rising order, so there is no deadlock. The first shard coordinates. */
function shardsOf({ steps }: Transaction): number[] {
  return [...new Set(keysOf(steps).map(shardOf))].toSorted((a, b) => a - b);
}

export function toCoordinator(
  kind: Letter['kind'],
  transaction: Transaction,
  from = 0,
  lists: Lists = {},
): Letter {
  return { kind, transaction, from, to: shardsOf(transaction)[0] ?? 0, lists };
}

/** Whether the letter would change the shard. Only such letters need an entry in the log. */
export function isNew(shard: Shard, { kind, transaction: { id }, from }: Letter): boolean {
  const own = shard.coordinated[id];
  if (kind === 'begin') return own === undefined;
  if (kind === 'vote') return own?.unprepared[0] === from;
  if (kind === 'acknowledge') return own?.unacknowledged.includes(from) === true;
  if (shard.applied.includes(id)) return false;
  return kind === 'commit' || !shard.queue.some((queued) => queued.id === id);
}

/** Applies a new letter from the log, and returns the letters to send. */
export function apply(shard: Shard, letter: Letter): Letter[] {
  const { kind, transaction, from, lists } = letter;
  if (kind === 'prepare') {
    shard.queue.push(transaction);
    return voteFor(shard, transaction);
  }
  if (kind === 'commit') {
    const { writes } = effectOf(transaction.id, transaction.steps, lists);
    for (const [key, list] of Object.entries(writes)) {
      if (shardOf(key) === shard.number) shard.lists[key] = list;
    }
    shard.applied.push(transaction.id);
    shard.queue = shard.queue.filter(({ id }) => id !== transaction.id);
    return [...repliesTo(shard, letter), ...shard.queue.flatMap((next) => voteFor(shard, next))];
  }
  const own = (shard.coordinated[transaction.id] ??= {
    transaction,
    lists: {},
    unprepared: shardsOf(transaction),
    unacknowledged: shardsOf(transaction),
  });
  if (kind === 'acknowledge') {
    own.unacknowledged = own.unacknowledged.filter((number) => number !== from);
    return [];
  }
  if (kind === 'vote') {
    Object.assign(own.lists, lists);
    own.unprepared.shift();
  }
  return [...requestsOf(shard, own), ...answerOf(own)];
}

/** The replies to a letter that is applied already. They never change, so even a server that lags may give them. */
export function repliesTo(shard: Shard, { kind, transaction }: Letter): Letter[] {
  if (kind === 'prepare') return voteFor(shard, transaction);
  if (kind === 'commit') return [toCoordinator('acknowledge', transaction, shard.number)];
  return kind === 'begin' ? answerOf(shard.coordinated[transaction.id]) : [];
}

/** The letters that a coordinator repeats until it has their replies. */
export function requestsOf({ number: from }: Shard, own: Coordination): Letter[] {
  const { transaction, lists, unprepared, unacknowledged } = own;
  const [next] = unprepared;
  if (next !== undefined) return [{ kind: 'prepare', transaction, from, to: next, lists: {} }];
  return unacknowledged.map((to) => ({ kind: 'commit', transaction, from, to, lists }));
}

/** The answer need not wait for acknowledgements: each shard keeps its locks until it has applied the writes. */
function answerOf(own: Coordination | undefined): Letter[] {
  if (own === undefined || own.unprepared.length > 0) return [];
  return [toCoordinator('answer', own.transaction, 0, own.lists)];
}

function voteFor(shard: Shard, transaction: Transaction): Letter[] {
  const keys = keysOf(transaction.steps).filter((key) => shardOf(key) === shard.number);
  const holder = shard.queue.find(({ steps }) => steps.some(({ key }) => keys.includes(key)));
  if (holder?.id !== transaction.id) return [];
  const lists = Object.fromEntries(keys.map((key) => [key, listIn(shard.lists, key) ?? []]));
  return [toCoordinator('vote', transaction, shard.number, lists)];
}
