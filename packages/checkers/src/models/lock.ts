import type { Model } from '../model.ts';
import { textOf, type Value } from '../value.ts';
import { expectKind } from './expect-kind.ts';

const KINDS = ['acquire', 'release'];

/** An operation on a lock, with its owner, which may differ from the calling process. */
export interface LockInput {
  readonly kind: 'acquire' | 'release';
  readonly owner: string | number;
  /** The name of the lock, if there are several. */
  readonly lock?: string;
}

/**
 * Whether the operation acquired or released the lock. Null counts as true: it is the result of an operation that waits until
 * it succeeds.
 */
export type LockOutput = Value;

/**
 * Locks that one owner holds at a time, and only that owner releases. An `acquire` returns false if any owner holds the lock. A
 * `release` returns false if its owner does not hold the lock.
 */
export function lock(): Model<Value, LockInput, LockOutput> {
  return {
    name: 'lock',
    initial: () => null,
    step(holder, { kind, owner }, output) {
      expectKind(kind, KINDS);
      const can = kind === 'acquire' ? holder === null : holder === owner;
      if (output === false) return can ? undefined : holder;
      if (can) return kind === 'acquire' ? owner : null;
      return output === undefined ? holder : undefined;
    },
    partition: (input) => input.lock ?? '',
    isReadOnly: (_input, output) => output === false,
    describe({ kind, owner, lock: which }, output) {
      const call = `${kind}${which === undefined ? '' : ` ${which}`} by ${owner}`;
      if (output === undefined) return `${call} → ?`;
      if (output === false) return `${call} → refused`;
      return output === true || output === null
        ? call
        : `${call} → ${textOf(output)} (only false is a refusal)`;
    },
    describeState: (holder) => (holder === null ? 'free' : `held by ${textOf(holder)}`),
  };
}
