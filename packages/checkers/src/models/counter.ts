import type { Model } from '../model.ts';
import { expectKind } from './expect-kind.ts';

const KINDS = ['add', 'read'];

/** An operation on a counter. */
export type CounterInput =
  /** The value may be negative. */
  { readonly kind: 'add'; readonly value: number } | { readonly kind: 'read' };

/** The count of a `read`; after an `add` the new count, or null if the log does not have it. */
export type CounterOutput = number | null;

/** A counter that begins at 0. */
export function counter(): Model<number, CounterInput, CounterOutput> {
  return {
    name: 'counter',
    initial: () => 0,
    step(count, input, output) {
      expectKind(input.kind, KINDS);
      const after = input.kind === 'add' ? count + Number(input.value) : count;
      const isKnown = output !== undefined && (output !== null || input.kind === 'read');
      return isKnown && output !== after ? undefined : after;
    },
    isReadOnly: ({ kind }) => kind === 'read',
    describe(input, output) {
      const call = input.kind === 'read' ? 'read' : `add ${input.value}`;
      return output === null && input.kind === 'add' ? call : `${call} → ${output ?? '?'}`;
    },
  };
}
