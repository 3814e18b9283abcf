// A network that finds code which takes an old message for a current one. By chance, such a copy seldom meets the state in which it does harm.

import { type NodeId, type Scheduler, TimedScheduler } from '@netsplit/simulator';
import { contentOf, type Pending } from './walk-course.ts';

/** Where and for how long {@link StaleCopies} disturbs a run. */
export interface StaleCopiesSpec {
  /** The nodes of the cluster, in its order. */
  readonly nodes: readonly NodeId[];
  /** Only messages from one of these nodes to another are disturbed. */
  readonly between: readonly NodeId[];
  /** From this time on, the network is calm. */
  readonly untilMs: number;
  /** Copies follow every n-th new message. With 1, wrong code may only stand still until the network is calm. */
  readonly every: number;
  /** Whether each message is lost when it is first sent. Then its sender waits for a retry, and gets the copies meanwhile. */
  readonly losesFirst: boolean;
}

/** Only so many of a node's latest messages arrive again. */
const REMEMBERED = 12;

/** Code may number each reply, so that every copy leads to a new message. This limit ends that chain. */
const MOST_COPIES = 1000;

/** Chooses the events of one cluster by their time. After a new message, its receiver gets its earlier messages again, the oldest last. */
export class StaleCopies implements Scheduler {
  readonly #spec: StaleCopiesSpec;
  readonly #timed = new TimedScheduler();
  readonly #lost = new Set<string>();
  /** The content of a delivered message → its next copy, unless a paused node has got that. */
  readonly #copies = new Map<string, Pending | undefined>();
  /** The copies that arrive before anything else, from the end of this list. */
  #burst: Pending[] = [];
  #copiesLeft = MOST_COPIES;
  /** The message that `next` has just returned. If the simulation takes it, it adds a copy next. */
  #offered: Pending | undefined;

  /** Each cluster needs a scheduler of its own. */
  constructor(spec: StaleCopiesSpec) {
    this.#spec = spec;
  }

  /** The number of events that will happen. */
  get size(): number {
    return this.#timed.size + this.#burst.length;
  }

  /** The events that will happen. */
  pending(): readonly Pending[] {
    return [...this.#burst, ...this.#timed.pending()];
  }

  /** Takes a new event, or keeps the copy of a message. */
  add(event: Pending): void {
    if (this.#offered === undefined || event.kind !== 'message') return this.#timed.add(event);
    this.#offered = undefined;
    const content = contentOf(event);
    if (!this.#copies.has(content) && this.#copies.size % this.#spec.every === 0) {
      this.#burst = [...this.#copies.values()]
        .filter((copy): copy is Pending => copy?.node === event.node)
        .slice(-REMEMBERED);
      this.#copiesLeft -= this.#burst.length;
    }
    this.#copies.set(content, event);
  }

  /** Removes an event that will not happen. */
  kill(event: Pending): void {
    this.#timed.kill(event);
  }

  /** Chooses a copy if one is due, else the earliest event. */
  next(untilUs: number): Pending | undefined {
    if (this.#offered !== undefined) this.#withdraw(this.#offered);
    const copy = this.#burst.pop();
    if (copy !== undefined) return this.#withCopy(copy);
    const event = this.#timed.next(untilUs);
    if (event === undefined || !this.#disturbs(event)) return event;
    const content = contentOf(event);
    if (this.#copies.has(content)) return event;
    if (this.#spec.losesFirst && !this.#lost.has(content)) {
      this.#lost.add(content);
      event.byHand = 'drop';
      return event;
    }
    return this.#withCopy(event);
  }

  #withCopy(message: Pending): Pending {
    message.byHand = 'repeat';
    this.#offered = message;
    return message;
  }

  /** The receiver is paused, so the simulation keeps the message, and adds it again later. */
  #withdraw(message: Pending): void {
    message.byHand = undefined;
    // The content stays known, or this copy would set off further ones when it comes back.
    const content = contentOf(message);
    if (this.#copies.has(content)) this.#copies.set(content, undefined);
    this.#offered = undefined;
  }

  #disturbs({ kind, from, node, atUs }: Pending): boolean {
    const { nodes, between, untilMs } = this.#spec;
    if (kind !== 'message' || from === node || atUs >= untilMs * 1000 || this.#copiesLeft <= 0)
      return false;
    return [from, node].every((at) => between.includes(nodes[at] ?? ''));
  }
}
