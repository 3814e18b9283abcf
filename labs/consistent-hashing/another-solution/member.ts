import type { NodeId, RequestId, TimerName } from '@netsplit/simulator/node';
import type { Get, Put, Request, Response } from '../contract.ts';
import { contextOf, FOUNDER, GossipingNode, reconcile } from '../given.ts';
import { ROUND_TRIP_MS, STORE_POINTS, type Version } from '../given.ts';
import { type Arc, arcOf, inOrderFrom } from './circle.ts';

/** The messages between members. Every parcel and question has a number, which the answer repeats. */
type Message =
  | {
      readonly kind: 'parcel';
      readonly number: number;
      readonly key: string;
      readonly versions: readonly Version[];
      /** The keeper that it is for: the receiver, or a member that the receiver stands in for. */
      readonly keeper: NodeId;
    }
  | { readonly kind: 'question'; readonly number: number; readonly key: string }
  | { readonly kind: 'answer'; readonly number: number; readonly versions: readonly Version[] }
  /** Writes that its sender has, of keys that the receiver keeps. */
  | { readonly kind: 'list'; readonly dots: readonly (readonly [key: string, dot: string])[] }
  | { readonly kind: 'please'; readonly keys: readonly string[] };

/** A put or get that a client waits for. */
interface Task {
  readonly id: RequestId;
  readonly request: Put | Get;
  readonly versions: readonly Version[];
  /** Node → the versions that it answered with. */
  readonly answers: Map<NodeId, readonly Version[]>;
  rounds: number;
  isAnswered: boolean;
}

/** A key that this node hands over. It is deleted when all keepers have confirmed this number. */
interface Removal {
  readonly number: number;
  readonly takenBy: Set<NodeId>;
}

/** Longer than any answer takes on a network that is well. */
const ROUND_MS = 2 * ROUND_TRIP_MS + 5;
const TIDY_MS = 120;

export class Member extends GossipingNode<Message, Request, Response, object> {
  copies = 1;
  numbers = 0;
  shelf = new Map<string, readonly Version[]>();
  /** Versions kept for other members, under `keeper key`. */
  guests = new Map<string, { keeper: NodeId; key: string; versions: readonly Version[] }>();
  /** Guest → the number under which it is being delivered. */
  guestNumbers = new Map<string, number>();
  removals = new Map<string, Removal>();
  tasks = new Map<number, Task>();
  arcs = new Map<NodeId, Arc>();
  leaveId: RequestId | null = null;

  override onRequest(id: RequestId, request: Request): void {
    if (request.kind === 'look') return this.respond(id, this.inventory(request.key));
    if (request.kind === 'join') {
      if (this.leaveId !== null) this.respond(this.leaveId, { kind: 'refused' });
      this.leaveId = null;
      this.copies = request.copies;
      this.setMember(true);
      return this.respond(id, { kind: 'done' });
    }
    if (!this.isMember() || (request.kind === 'leave' && this.id === FOUNDER)) {
      return this.respond(id, { kind: 'refused' });
    }
    if (request.kind === 'leave') {
      this.leaveId = id;
      return this.setMember(false);
    }
    const number = this.nextNumber();
    const versions =
      request.kind === 'put'
        ? [{ dot: `${number}@${this.id}`, value: request.value, past: request.context }]
        : [];
    const answers = new Map<NodeId, readonly Version[]>();
    this.tasks.set(number, { id, request, versions, answers, rounds: 0, isAnswered: false });
    this.goRound(number);
    this.setTimer(String(number), ROUND_MS);
  }

  override onStoreTimer(name: TimerName): void {
    if (name === 'tidy') return this.tidy();
    // Each task has its own timer, so a new request delays no other.
    const number = Number(name);
    if (this.tasks.get(number)?.isAnswered === false) {
      this.goRound(number);
      this.setTimer(name, ROUND_MS);
    } else {
      this.tasks.delete(number);
    }
  }

  override onMembers(): void {
    this.removals.clear();
    this.tidy();
  }

  override onStoreMessage(from: NodeId, message: Message): void {
    const { kind } = message;
    if (kind === 'parcel') {
      this.accept(message.keeper, message.key, message.versions);
      this.send(from, { kind: 'answer', number: message.number, versions: [] });
    } else if (kind === 'question') {
      const versions = this.allOf(message.key);
      this.send(from, { kind: 'answer', number: message.number, versions });
    } else if (kind === 'answer') {
      this.hear(from, message.number, message.versions);
    } else if (kind === 'list') {
      const isMissing = ([key, dot]: readonly [string, string]): boolean =>
        !(this.shelf.get(key) ?? []).some((one) => one.dot === dot || one.past.includes(dot));
      const keys = new Set(message.dots.filter(isMissing).map(([key]) => key));
      if (keys.size > 0) this.send(from, { kind: 'please', keys: [...keys] });
    } else {
      for (const key of message.keys) this.sendParcel(from, key, this.shelf.get(key) ?? []);
    }
  }

  // Requests of clients

  /** Asks the keepers that have not answered. From the second round on, a sloppy request also asks stand-ins. */
  private goRound(number: number): void {
    const task = this.tasks.get(number);
    if (task === undefined) return;
    const walk = this.walk(task.request.key);
    const missing = walk.slice(0, this.copies).filter((keeper) => !task.answers.has(keeper));
    const spare = walk.slice(this.copies);
    for (const [index, keeper] of missing.entries()) {
      this.askOne(number, keeper, keeper);
      const standIn = spare[(index + task.rounds - 1) % spare.length];
      if (task.request.sloppy && task.rounds > 0 && standIn !== undefined) {
        this.askOne(number, standIn, keeper);
      }
    }
    task.rounds += 1;
  }

  private askOne(number: number, node: NodeId, keeper: NodeId): void {
    const task = this.tasks.get(number);
    if (task === undefined) return;
    const { request, versions } = task;
    const { key } = request;
    if (node !== this.id) {
      this.send(
        node,
        request.kind === 'put'
          ? { kind: 'parcel', number, key, versions, keeper }
          : { kind: 'question', number, key },
      );
      return;
    }
    if (request.kind === 'put') this.accept(keeper, key, versions);
    this.hear(node, number, request.kind === 'put' ? [] : this.allOf(key));
  }

  private hear(from: NodeId, number: number, versions: readonly Version[]): void {
    const task = this.tasks.get(number);
    if (task !== undefined) {
      task.answers.set(from, versions);
      this.conclude(task);
      return;
    }
    for (const [key, { number: own, takenBy }] of this.removals) {
      if (own !== number) continue;
      takenBy.add(from);
      this.letGo(key);
      return;
    }
    for (const [name, guest] of this.guests) {
      // Versions that came for the keeper since have another number, and are kept.
      if (this.guestNumbers.get(name) === number && guest.keeper === from) {
        this.guests.delete(name);
        this.guestNumbers.delete(name);
      }
    }
    this.mayBeDone();
  }

  private conclude(task: Task): void {
    const { request, answers, id } = task;
    const keepers = this.walk(request.key).slice(0, this.copies);
    // The keepers may have changed since a node was asked.
    for (const node of answers.keys()) {
      if (!request.sloppy && !keepers.includes(node)) answers.delete(node);
    }
    if (answers.size < (request.kind === 'put' ? request.w : request.r)) return;
    const standing = reconcile([...answers.values()].flat());
    if (!task.isAnswered) {
      task.isAnswered = true;
      const values = standing.map(({ value }) => value);
      const found = { kind: 'found', values, context: contextOf(standing) } as const;
      this.respond(id, request.kind === 'put' ? { kind: 'stored' } : found);
    }
    if (request.kind === 'put') return;
    for (const [node, versions] of answers) {
      const has = new Set(versions.map(({ dot }) => dot));
      const lacks = standing.filter(({ dot }) => !has.has(dot));
      if (lacks.length === 0 || !keepers.includes(node)) continue;
      if (node === this.id) this.accept(node, request.key, lacks);
      else this.sendParcel(node, request.key, lacks);
      answers.set(node, standing);
    }
  }

  // Storage

  private accept(keeper: NodeId, key: string, versions: readonly Version[]): void {
    if (keeper === this.id) {
      this.shelf.set(key, reconcile([...(this.shelf.get(key) ?? []), ...versions]));
      // The sender may delete its copy now, so earlier confirmations of others no longer count.
      this.removals.delete(key);
      return;
    }
    const name = `${keeper} ${key}`;
    const before = this.guests.get(name)?.versions ?? [];
    this.guests.set(name, { keeper, key, versions: reconcile([...before, ...versions]) });
    this.guestNumbers.delete(name);
  }

  private allOf(key: string): readonly Version[] {
    const guests = [...this.guests.values()].filter((guest) => guest.key === key);
    return reconcile([
      ...(this.shelf.get(key) ?? []),
      ...guests.flatMap(({ versions }) => versions),
    ]);
  }

  private inventory(key: string): Response {
    const hints = Object.fromEntries(
      [...this.guests.values()]
        .filter((guest) => guest.key === key)
        .map(({ keeper, versions }) => [keeper, versions.map(({ value }) => value)]),
    );
    const values = (this.shelf.get(key) ?? []).map(({ value }) => value);
    return { kind: 'kept', values, hints, members: this.membersNow() };
  }

  // Handover and repair

  private tidy(): void {
    this.setTimer('tidy', TIDY_MS);
    for (const [name, { keeper, key, versions }] of this.guests) {
      if (this.membersNow().includes(keeper)) {
        const number = this.guestNumbers.get(name) ?? this.nextNumber();
        this.guestNumbers.set(name, number);
        this.send(keeper, { kind: 'parcel', number, key, versions, keeper });
      } else {
        this.guests.delete(name);
        this.accept(this.id, key, versions);
      }
    }
    for (const [key, versions] of this.shelf) {
      const keepers = this.walk(key).slice(0, this.copies);
      if (keepers.includes(this.id)) continue;
      const removal = this.removals.get(key) ?? { number: this.nextNumber(), takenBy: new Set() };
      this.removals.set(key, removal);
      for (const keeper of keepers) {
        if (removal.takenBy.has(keeper)) continue;
        this.send(keeper, { kind: 'parcel', number: removal.number, key, versions, keeper });
      }
    }
    this.compare();
    this.mayBeDone();
  }

  private letGo(key: string): void {
    const keepers = this.walk(key).slice(0, this.copies);
    const takenBy = this.removals.get(key)?.takenBy;
    if (keepers.length === 0 || keepers.includes(this.id)) return;
    if (!keepers.every((keeper) => takenBy?.has(keeper))) return;
    this.shelf.delete(key);
    this.removals.delete(key);
    this.mayBeDone();
  }

  private mayBeDone(): void {
    if (this.leaveId === null || this.shelf.size + this.guests.size > 0) return;
    this.respond(this.leaveId, { kind: 'done' });
    this.leaveId = null;
  }

  /** Tells one other which writes it should have. */
  private compare(): void {
    const others = this.membersNow().filter((name) => name !== this.id);
    if (others.length === 0) return;
    const other = this.random.pick(others);
    const dots = [...this.shelf]
      .filter(([key]) => this.walk(key).slice(0, this.copies).includes(other))
      .flatMap(([key, versions]) => versions.map(({ dot }) => [key, dot] as const));
    if (dots.length > 0) this.send(other, { kind: 'list', dots });
  }

  private sendParcel(to: NodeId, key: string, versions: readonly Version[]): void {
    if (versions.length === 0) return;
    this.send(to, { kind: 'parcel', number: this.nextNumber(), key, versions, keeper: to });
  }

  private nextNumber(): number {
    this.numbers += 1;
    return this.numbers;
  }

  private walk(key: string): readonly NodeId[] {
    const circle = this.membersNow().map((name) => {
      const arc = this.arcs.get(name) ?? arcOf({ name }, STORE_POINTS, 53);
      this.arcs.set(name, arc);
      return arc;
    });
    return inOrderFrom(circle, key);
  }
}
