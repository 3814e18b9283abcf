const SMALLEST = 1024;

/** A slot has the pair, its number + 1, and a word that makes its size a power of two. */
const SLOT = 4;

/** A hash table from pairs of integers to numbers from 0, with open addressing. */
export class PairTable {
  #slots = new Int32Array(SMALLEST * SLOT);
  #size = 0;

  get bytes(): number {
    return this.#slots.byteLength;
  }

  /** The number of a pair. -1 if the table does not have it. */
  get(one: number, other: number): number {
    const slots = this.#slots;
    const slot = slotOf(slots, one, other);
    return (slots[slot + 2] as number) - 1;
  }

  set(one: number, other: number, number: number): void {
    if (++this.#size * 2 > this.#slots.length / SLOT) this.#double();
    put(this.#slots, one, other, number + 1);
  }

  /** The number of a pair. New pairs get the numbers from 1 on. */
  numbered(one: number, other: number): number {
    const known = this.get(one, other);
    if (known !== -1) return known;
    this.set(one, other, this.#size + 1);
    return this.#size;
  }

  #double(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(old.length * 2);
    for (let at = 0; at < old.length; at += SLOT) {
      if (old[at + 2] === 0) continue;
      put(this.#slots, old[at] as number, old[at + 1] as number, old[at + 2] as number);
    }
  }
}

function put(slots: Int32Array, one: number, other: number, value: number): void {
  const slot = slotOf(slots, one, other);
  slots[slot] = one;
  slots[slot + 1] = other;
  slots[slot + 2] = value;
}

/** The slot of a pair, or the free slot for it. */
function slotOf(slots: Int32Array, one: number, other: number): number {
  const mask = slots.length - SLOT;
  let hash = Math.imul(one, 0x9e3779b1) ^ Math.imul(other, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  for (let slot = (hash ^ (hash >>> 13)) & mask; ; slot = (slot + SLOT) & mask) {
    if (slots[slot + 2] === 0) return slot;
    if (slots[slot] === one && slots[slot + 1] === other) return slot;
  }
}
