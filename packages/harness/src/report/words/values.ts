import type { RequestId, Trace } from '@netsplit/simulator';

/** Fields that do not identify a message: all messages of a kind share them, or a transport adds them. */
const UNTELLING: ReadonlySet<string> = new Set(['kind', '$aside']);

/** Splits values into the parts that can show where a value came from. */
export class Values {
  readonly #nodes: ReadonlySet<string>;

  constructor(trace: Trace) {
    this.#nodes = new Set(trace.header.nodes.map(({ id }) => id));
  }

  /**
   * Returns a value and the objects and strings inside it, the outermost first. Numbers, kinds and node names
   * are left out: most messages have them, so they do not show where a value came from.
   */
  partsOf(value: unknown): readonly unknown[] {
    const parts: unknown[] = [];
    const queue = [value];
    // `queue` grows during this loop: each object adds its fields.
    for (let at = 0; at < queue.length; at++) {
      const part = queue[at];
      if (typeof part === 'string' && part !== '' && !this.#nodes.has(part)) parts.push(part);
      if (typeof part !== 'object' || part === null) continue;
      if (Object.keys(part).length > 0) parts.push(part);
      for (const [name, inner] of Object.entries(part)) if (!UNTELLING.has(name)) queue.push(inner);
    }
    return parts;
  }
}

/** Whether a value equals `part` or contains it at any depth. */
export function holds(value: unknown, part: unknown): boolean {
  if (isSame(value, part)) return true;
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).some((inner) => holds(inner, part));
}

/** Whether two JSON values are equal. */
export function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) {
    return false;
  }
  const names = Object.keys(one);
  return (
    names.length === Object.keys(other).length &&
    names.every((name) =>
      isSame((one as Record<string, unknown>)[name], (other as Record<string, unknown>)[name]),
    )
  );
}

/** The fields of a message, by name. A message that is no object has none. */
export function fieldsOf(message: unknown): ReadonlyMap<string, unknown> {
  return new Map(typeof message === 'object' ? Object.entries(message ?? {}) : []);
}

/** Whether an id is in a value: as a key, as a text, or as a word of a text. */
export function mentions(value: unknown, id: RequestId): boolean {
  return JSON.stringify(value ?? null)
    .split(/\W+/)
    .includes(id);
}
