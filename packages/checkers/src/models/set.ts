import type { Model } from '../model.ts';
import { isSame, textOf, type Value } from '../value.ts';
import { expectKind } from './expect-kind.ts';

const KINDS = ['add', 'remove', 'contains', 'read'];

/** An operation on a set. Two values are equal if their texts are ({@link textOf}). */
export type SetInput =
  | { readonly kind: 'add'; readonly value: Value }
  | { readonly kind: 'remove'; readonly value: Value }
  | { readonly kind: 'contains'; readonly value: Value }
  /** Returns all members, in any order. Null counts as none, because Go writes an empty slice so. */
  | { readonly kind: 'read' };

/**
 * Whether an add or a remove changed the set (null if the log does not say), whether it contains the value,
 * or its members.
 */
export type SetOutput = Value;

/** A set of values. Unless the history reads all members at once, each value is checked alone. */
export function set(): Model<readonly string[], SetInput, SetOutput> {
  return {
    name: 'set',
    initial: () => [],
    step(state, input, output) {
      expectKind(input.kind, KINDS);
      if (input.kind === 'read') {
        return output === undefined || isSame(membersIn(output), state) ? state : undefined;
      }
      const text = textOf(input.value);
      const isIn = state.includes(text);
      if (input.kind === 'contains') {
        return output === undefined || output === isIn ? state : undefined;
      }
      const changes = input.kind === 'add' ? !isIn : isIn;
      if (output !== undefined && output !== null && output !== changes) return undefined;
      if (!changes) return state;
      return isIn ? state.filter((member) => member !== text) : [...state, text].sort();
    },
    partition: (input) => (input.kind === 'read' ? undefined : textOf(input.value)),
    isReadOnly: ({ kind }, output) => kind === 'read' || kind === 'contains' || output === false,
    describe(input, output) {
      const call = input.kind === 'read' ? 'read' : `${input.kind} ${textOf(input.value)}`;
      return output === null ? call : `${call} → ${output === undefined ? '?' : textOf(output)}`;
    },
    describeState: (state) => `{${state.join(', ')}}`,
  };
}

/** The members that a read returned, sorted as in a state. With a duplicate, the list equals no set. */
function membersIn(output: Value): Value {
  if (output === null) return [];
  return Array.isArray(output) ? output.map(textOf).sort() : output;
}
