import type { Model } from '../model.ts';
import { expectKind } from './expect-kind.ts';

const KINDS = ['add', 'read'];

/** An operation on a counter. */
export type CounterInput =
  /** The value may be negative. */
  { readonly kind: 'add'; readonly value: number } | { readonly kind: 'read' };

/** The count of a `read`; after an `add` the new count, or null if the log does not have it. */
export type CounterOutput = number | null;

/**
 * A counter that begins at 0. Sums of fractions are rounded, so two counts are the same if they differ by at most a
 * billionth of the count (of 1 for a smaller count), and by at most 0.0001.
 */
export function counter(): Model<number, CounterInput, CounterOutput> {
  return {
    name: 'counter',
    initial: () => 0,
    step(count, input, output) {
      expectKind(input.kind, KINDS);
      const after = input.kind === 'add' ? count + Number(input.value) : count;
      const isKnown = output !== undefined && (output !== null || input.kind === 'read');
      return isKnown && !isSameCount(output, after) ? undefined : after;
    },
    isReadOnly: ({ kind }) => kind === 'read',
    describe(input, output) {
      const call = input.kind === 'read' ? 'read' : `add ${input.value}`;
      return output === null && input.kind === 'add' ? call : `${call} → ${output ?? '?'}`;
    },
  };
}

function isSameCount(output: CounterOutput, count: number): boolean {
  if (output === count) return true;
  const tolerance = Math.min(1e-4, 1e-9 * Math.max(1, Math.abs(count)));
  return typeof output === 'number' && Math.abs(output - count) <= tolerance;
}
