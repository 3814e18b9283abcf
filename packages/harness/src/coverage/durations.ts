// The delay of a timer and a stored deadline are limits without a comparison. A run reaches one only if it goes on for long enough.

import { invariant } from '../cluster/invariant.ts';
import type { Subject } from '../subject/subject.ts';
import { methodCall } from '../subject/syntax/members.ts';
import { child, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { type Observations, observe } from './observations.ts';
import { mayBeConstant } from './written-numbers.ts';

/** Shorter durations are the pauses of a protocol, which right code cannot shorten at will. No duration is lowered below this. */
export const SHORTEST_DURATION_MS = 1000;

/** The constant of `setTimer(name, 60_000)` or of `this.now() + 60_000`. In a comparison, `boundsIn` reads such a sum. */
export function durationIn(
  node: SyntaxNode,
  parent: SyntaxNode | undefined,
): SyntaxNode | undefined {
  const { method, args = [] } = methodCall(node) ?? {};
  if (method === 'setTimer') return args.slice(1, 2).find(mayBeConstant);
  if (node['operator'] !== '+' || /^[<>]/.test(String(parent?.['operator']))) return undefined;
  const terms = [child(node, 'left'), child(node, 'right')].flatMap((term) => term ?? []);
  return terms.some(isNow) ? terms.find((term) => !isNow(term) && mayBeConstant(term)) : undefined;
}

const isNow = (node: SyntaxNode): boolean =>
  /^now(?:Ms)?$/.test(methodCall(node)?.method ?? nameOf(node) ?? '');

/** Notes in the slot of each duration how long a cluster ran on after the duration's first use in it. */
export class DurationWatch {
  readonly #seen: Observations;
  /** The slots that the present event has used. A probe knows neither its cluster nor the time: the event's first act does. */
  readonly #used = new Set<number>();

  constructor(seen: Observations) {
    this.#seen = seen;
  }

  readonly probe = (slot: number, ms: unknown): unknown => {
    if (typeof ms === 'number' && ms > SHORTEST_DURATION_MS) this.#used.add(slot);
    return ms;
  };

  /** The same subject, whose clusters tell their times. */
  watching(subject: Subject): Subject {
    const clock = invariant('time passes', () => {
      const firstUses = new Map<number, number>();
      return ({ atMs }) => {
        for (const slot of this.#used) if (!firstUses.has(slot)) firstUses.set(slot, atMs);
        this.#used.clear();
        for (const [slot, sinceMs] of firstUses)
          observe(this.#seen, slot, Math.round(atMs - sinceMs));
      };
    });
    const cluster: Subject['cluster'] = (spec, place) => {
      // A search has no acts, and leaves its slots behind.
      this.#used.clear();
      return subject.cluster({ ...spec, invariants: [...(spec.invariants ?? []), clock] }, place);
    };
    return { ...subject, cluster };
  }
}
