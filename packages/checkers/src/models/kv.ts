import type { Model } from '../model.ts';
import { isSame, textOf, type Value } from '../value.ts';
import { expectKind } from './expect-kind.ts';

const KINDS = ['get', 'put', 'append'];

/** An operation on a key-value store. */
export type KvInput =
  | { readonly kind: 'get'; readonly key: string }
  | { readonly kind: 'put'; readonly key: string; readonly value: Value }
  /** Appends the value's text to the current value. */
  | { readonly kind: 'append'; readonly key: string; readonly value: string };

/** The value of a get; null for a put and an append. */
export type KvOutput = Value;

/**
 * A store of values by key. Keys are independent, so each is checked alone. A log may write the missing value of a key as
 * null or as the empty string: both count as the same value.
 */
export function kv(): Model<Value, KvInput, KvOutput> {
  return {
    name: 'kv',
    initial: () => '',
    step(state, input, output) {
      expectKind(input.kind, KINDS);
      switch (input.kind) {
        case 'get':
          return output === undefined || isSame(plain(output), state) ? state : undefined;
        case 'put':
          return plain(input.value);
        case 'append':
          return `${typeof state === 'string' ? state : textOf(state)}${input.value}`;
      }
    },
    partition: ({ key }) => key,
    isReadOnly: ({ kind }) => kind === 'get',
    describe(input, output) {
      const key = textOf(input.key);
      if (input.kind === 'get') {
        return `get ${key} → ${output === undefined ? '?' : textOf(output)}`;
      }
      return `${input.kind} ${key} ${textOf(input.value)}`;
    },
    describeState: textOf,
  };
}

function plain(value: Value): Value {
  return value === null ? '' : value;
}
