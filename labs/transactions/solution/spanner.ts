// Spanner's timestamps: Corbett and others 2012, sections 4.1 and 4.2. No node crashes in this part, so the client coordinates.

import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import {
  type Answer,
  effectOf,
  isReadOnly,
  keysOf,
  type List,
  listIn,
  RETRY_MS,
  type Step,
  storeOf,
  type Transact,
  trueTime,
} from '../given.ts';

/** The least distance between two timestamps that must differ. */
const INSTANT_MS = 0.01;

interface About {
  readonly transaction: string;
  readonly key: string;
}

interface Call extends About {
  readonly kind: 'read-at' | 'prepare' | 'release';
  readonly timestamp: number;
  /** `release` installs this version. Null after an abort, and for a key that was only read. */
  readonly list: List | null;
}

type Reply = About &
  (
    | { readonly kind: 'value'; readonly list: List; readonly timestamp: number }
    | { readonly kind: 'locked' | 'released' }
  );

interface Running {
  readonly steps: readonly Step[];
  readonly lists: Record<string, List>;
  phase: Call['kind'] | 'commit-wait';
  /** The keys that have not replied in this phase. */
  missing: Set<string>;
  timestamp: number;
  writes: Record<string, List>;
}

export class SpannerClient extends Node<Call | Reply, Transact, Answer> {
  running = new Map<RequestId, Running>();

  override onRequest(transaction: RequestId, { steps }: Transact): void {
    // The start rule: the timestamp is not below the true time of the request.
    const timestamp = trueTime(this.now()).latest;
    const phase = isReadOnly(steps) ? 'read-at' : 'prepare';
    const missing = new Set(keysOf(steps));
    this.running.set(transaction, { steps, lists: {}, phase, missing, timestamp, writes: {} });
    this.onTimer(transaction);
  }

  override onTimer(transaction: string): void {
    const own = this.running.get(transaction);
    if (own === undefined) return;
    const { phase, timestamp, writes } = own;
    if (phase === 'commit-wait') return this.commitWait(transaction, own);
    for (const key of own.missing) {
      this.send(storeOf(key), {
        kind: phase,
        transaction,
        key,
        timestamp,
        list: listIn(writes, key) ?? null,
      });
    }
    this.setTimer(transaction, RETRY_MS);
  }

  override onMessage(_from: NodeId, reply: Reply): void {
    const { transaction, key } = reply;
    const own = this.running.get(transaction);
    if (own === undefined || (own.phase === 'release') !== (reply.kind === 'released')) return;
    if (!own.missing.delete(key)) return;
    if (reply.kind === 'locked') {
      // A writer never waits for a lock, so there is no deadlock.
      this.respond(transaction, { kind: 'aborted' });
      return this.release(transaction, own);
    }
    if (reply.kind === 'value') {
      own.lists[key] = reply.list;
      own.timestamp = Math.max(own.timestamp, reply.timestamp);
    }
    if (own.missing.size > 0) return;
    if (own.phase === 'prepare') return this.commitWait(transaction, own);
    if (own.phase === 'read-at') this.commit(transaction, own);
    this.running.delete(transaction);
  }

  /** Neither the caller nor a reader may learn of the commit until its timestamp is certainly in the past. */
  private commitWait(transaction: string, own: Running): void {
    own.phase = 'commit-wait';
    const leftMs = own.timestamp - trueTime(this.now()).earliest;
    if (leftMs >= 0) return this.setTimer(transaction, leftMs + INSTANT_MS);
    this.commit(transaction, own);
    this.release(transaction, own);
  }

  private commit(transaction: string, own: Running): void {
    const { reads, writes } = effectOf(transaction, own.steps, own.lists);
    own.writes = writes;
    this.respond(transaction, { kind: 'committed', reads, timestamp: own.timestamp });
  }

  private release(transaction: string, own: Running): void {
    own.phase = 'release';
    own.missing = new Set(keysOf(own.steps));
    this.onTimer(transaction);
  }
}

interface Cell {
  readonly versions: { readonly timestamp: number; readonly list: List }[];
  /** The transactions that are over here. A late `prepare` must not lock the key for them again. */
  readonly released: Set<string>;
  lock: { readonly transaction: string; readonly timestamp: number } | null;
  /** The greatest timestamp at which the key was read or written. */
  latest: number;
}

export class SpannerStore extends Node<Call | Reply> {
  cells = new Map<string, Cell>();

  override onMessage(from: NodeId, call: Call): void {
    const cell: Cell = this.cells.get(call.key) ?? {
      versions: [],
      released: new Set(),
      lock: null,
      latest: 0,
    };
    this.cells.set(call.key, cell);
    if (call.kind === 'read-at') this.readAt(from, call, cell);
    else if (call.kind === 'prepare') this.prepare(from, call, cell);
    else this.release(from, call, cell);
  }

  private readAt(client: NodeId, { transaction, key, timestamp }: Call, cell: Cell): void {
    // Later writers get greater timestamps, so the snapshot stays as it is.
    cell.latest = Math.max(cell.latest, timestamp);
    // Safe time: a prepared writer may still commit below the snapshot. The client will ask again.
    if (cell.lock !== null && cell.lock.timestamp <= timestamp) return;
    const list = cell.versions.findLast((version) => version.timestamp <= timestamp)?.list ?? [];
    this.send(client, { kind: 'value', transaction, key, list, timestamp });
  }

  private prepare(client: NodeId, { transaction, key }: Call, cell: Cell): void {
    if (cell.released.has(transaction)) return;
    cell.lock ??= { transaction, timestamp: cell.latest + INSTANT_MS };
    if (cell.lock.transaction !== transaction) {
      return this.send(client, { kind: 'locked', transaction, key });
    }
    const list = cell.versions.at(-1)?.list ?? [];
    this.send(client, { kind: 'value', transaction, key, list, timestamp: cell.lock.timestamp });
  }

  private release(client: NodeId, { transaction, key, timestamp, list }: Call, cell: Cell): void {
    if (cell.lock?.transaction === transaction) {
      if (list !== null) cell.versions.push({ timestamp, list });
      cell.latest = Math.max(timestamp, cell.latest);
      cell.lock = null;
    }
    cell.released.add(transaction);
    this.send(client, { kind: 'released', transaction, key });
  }
}
