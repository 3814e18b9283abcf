import type { PendingEvent } from './pending-event.ts';

const FIRST_CAPACITY = 32;

/**
 * The pending events, earliest first. Events due at the same time keep the order in which they were
 * made.
 *
 * A heap with four children per node. It holds only numbers, and each event stays in its slot, because
 * the garbage collector has to note each move of a young object.
 */
export class EventQueue {
  /** The time and the order of the event at each place of the heap, side by side. */
  #keys = new Float64Array(2 * FIRST_CAPACITY);
  /** The slot of the event at each place of the heap. The free slots follow. */
  readonly #slots: number[] = [];
  readonly #events: (PendingEvent | undefined)[] = [];
  #length = 0;
  #dead = 0;

  /** The number of events that may still happen. */
  get size(): number {
    return this.#length - this.#dead;
  }

  push(event: PendingEvent): void {
    if (this.#length === this.#slots.length) this.#addSlot();
    const slot = this.#slots[this.#length] as number;
    this.#events[slot] = event;
    this.#rise(this.#length++, event.atUs, event.order, slot);
  }

  /** Removes and returns the earliest live event, if it is due by `untilUs`. */
  pop(untilUs: number): PendingEvent | undefined {
    while (this.#length > 0) {
      const first = this.#events[this.#slots[0] as number] as PendingEvent;
      if (first.atUs > untilUs && !first.dead) break;
      this.#removeFirst();
      if (!first.dead) return first;
      this.#dead -= 1;
    }
    return undefined;
  }

  /** Marks an event as dead. The heap is rebuilt once more than half of its events are dead. */
  kill(event: PendingEvent): void {
    event.dead = true;
    this.#dead += 1;
    if (this.#dead > 64 && this.#dead * 2 > this.#length) {
      const living = this.#living();
      this.#events.length = 0;
      this.#slots.length = 0;
      this.#length = 0;
      this.#dead = 0;
      for (const one of living) this.push(one);
    }
  }

  /** The live events in the order in which they are due. */
  list(): PendingEvent[] {
    return this.#living().sort((one, other) => one.atUs - other.atUs || one.order - other.order);
  }

  #living(): PendingEvent[] {
    return this.#events.filter((event): event is PendingEvent => event?.dead === false);
  }

  #addSlot(): void {
    if (2 * this.#length === this.#keys.length) {
      const keys = new Float64Array(2 * this.#keys.length);
      keys.set(this.#keys);
      this.#keys = keys;
    }
    this.#slots.push(this.#length);
    this.#events.push(undefined);
  }

  /** Puts an event at the empty place `from`, and moves it up to its own. */
  #rise(from: number, time: number, order: number, slot: number): void {
    const keys = this.#keys;
    const slots = this.#slots;
    let at = from;
    while (at > 0) {
      const parent = (at - 1) >> 2;
      const timeAbove = keys[2 * parent] as number;
      const orderAbove = keys[2 * parent + 1] as number;
      if (time > timeAbove || (time === timeAbove && order > orderAbove)) break;
      keys[2 * at] = timeAbove;
      keys[2 * at + 1] = orderAbove;
      slots[at] = slots[parent] as number;
      at = parent;
    }
    keys[2 * at] = time;
    keys[2 * at + 1] = order;
    slots[at] = slot;
  }

  /** Moves the empty root down to a leaf, and fills that with the last event, which seldom rises far. */
  #removeFirst(): void {
    const keys = this.#keys;
    const slots = this.#slots;
    const freed = slots[0] as number;
    const last = --this.#length;
    let at = 0;
    for (let first = 1; first < last; first = 4 * at + 1) {
      let least = first;
      if (first + 3 < last) {
        least = earlier(keys, earlier(keys, first, first + 1), earlier(keys, first + 2, first + 3));
      } else {
        for (let child = first + 1; child < last; child++) least = earlier(keys, least, child);
      }
      keys[2 * at] = keys[2 * least] as number;
      keys[2 * at + 1] = keys[2 * least + 1] as number;
      slots[at] = slots[least] as number;
      at = least;
    }
    this.#rise(at, keys[2 * last] as number, keys[2 * last + 1] as number, slots[last] as number);
    slots[last] = freed;
    this.#events[freed] = undefined;
  }
}

/** The place with the earlier event. It is computed, because a processor cannot predict such a branch. */
function earlier(keys: Float64Array, one: number, other: number): number {
  const time = keys[2 * one] as number;
  const otherTime = keys[2 * other] as number;
  if (time !== otherTime) return one + ((other - one) & -Number(otherTime < time));
  return (keys[2 * one + 1] as number) < (keys[2 * other + 1] as number) ? one : other;
}
