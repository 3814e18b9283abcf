import { has, type SceneState } from './scene-states.ts';

/** A state that a search has queued. */
interface Queued {
  readonly state: SceneState;
  readonly steps: number;
  /** The same nodes were reached in as few steps, with more messages. */
  isCovered: boolean;
  /** The state before it whose nodes have the same hash. */
  readonly sameHash: Queued | undefined;
}

/** The states of a breadth-first search. A loop over it also gets the states that are added meanwhile. */
export class StateQueue {
  readonly first: SceneState;
  readonly #queued: Queued[] = [];
  readonly #lastByHash = new Map<number, Queued>();

  constructor(first: SceneState) {
    this.first = first;
    this.add(first, 0);
  }

  get size(): number {
    return this.#queued.length;
  }

  /** Whether it has the same nodes with at least the same messages. The state can then do nothing new. */
  covers(state: SceneState): boolean {
    for (let other = this.#lastByHash.get(hashOf(state)); other; other = other.sameHash)
      if (isCoveredBy(state, other.state)) return true;
    return false;
  }

  add(state: SceneState, steps: number): void {
    const hash = hashOf(state);
    const sameHash = this.#lastByHash.get(hash);
    for (let other = sameHash; other?.steps === steps; other = other.sameHash)
      other.isCovered ||= isCoveredBy(other.state, state);
    const queued = { state, steps, isCovered: false, sameHash };
    this.#lastByHash.set(hash, queued);
    this.#queued.push(queued);
  }

  [Symbol.iterator](): Iterator<Queued> {
    return this.#queued.values();
  }
}

/** It has 30 bits, which V8 keeps without an allocation. */
function hashOf({ nodes }: SceneState): number {
  let hash = 0;
  for (const { number } of nodes) hash = Math.imul((hash ^ (hash >>> 15)) + number, 0x9e3779b1);
  return hash >>> 2;
}

function isCoveredBy(state: SceneState, other: SceneState): boolean {
  for (let at = 0; at < state.nodes.length; at++)
    if (state.nodes[at] !== other.nodes[at]) return false;
  return has(other.messages, state.messages);
}
