import type { Model } from '../model.ts';
import { isSame, textOf, type Value } from '../value.ts';
import { expectKind } from './expect-kind.ts';

const KINDS = ['read', 'write', 'cas'];

/** An operation on a register: read, write, or compare-and-set. */
export type RegisterInput =
  | { readonly kind: 'read' }
  | { readonly kind: 'write'; readonly value: Value }
  /** Writes `to` if the register holds `from`; returns whether it did. */
  | { readonly kind: 'cas'; readonly from: Value; readonly to: Value };

/** The value of a read; whether a compare-and-set swapped; null for a write. */
export type RegisterOutput = Value;

/** One value that is read, written, and compared and set. It begins as `initial`. */
export function register(initial: Value = null): Model<Value, RegisterInput, RegisterOutput> {
  return {
    name: 'register',
    initial: () => initial,
    step(state, input, output) {
      expectKind(input.kind, KINDS);
      switch (input.kind) {
        case 'read':
          return output === undefined || isSame(output, state) ? state : undefined;
        case 'write':
          return input.value;
        case 'cas': {
          const swaps = isSame(state, input.from);
          if (output !== undefined && output !== swaps) return undefined;
          return swaps ? input.to : state;
        }
      }
    },
    isReadOnly: ({ kind }, output) => kind === 'read' || (kind === 'cas' && output === false),
    describe(input, output) {
      switch (input.kind) {
        case 'read':
          return `read → ${output === undefined ? '?' : textOf(output)}`;
        case 'write':
          return `write ${textOf(input.value)}`;
        case 'cas':
          return `cas ${textOf(input.from)} ${textOf(input.to)} → ${swapText(output)}`;
      }
    },
    describeState: textOf,
  };
}

function swapText(output: Value | undefined): string {
  if (output === undefined) return '?';
  if (typeof output !== 'boolean') return `${textOf(output)} (neither true nor false)`;
  return output ? 'swapped' : 'not swapped';
}

/**
 * A register with compare-and-set. It is {@link register} under another name, for histories that use `cas`.
 */
export function casRegister(initial: Value = null): Model<Value, RegisterInput, RegisterOutput> {
  return { ...register(initial), name: 'cas-register' };
}
