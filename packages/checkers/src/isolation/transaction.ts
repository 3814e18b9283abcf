import type { Value } from '../value.ts';

/**
 * One step of a transaction on a key. Keys hold lists, to which transactions append, or registers, which they write; a
 * history has only one of the two. A read of a list returns all of it. The `value` of a read is absent if it is unknown, and
 * null if the key holds nothing yet.
 */
export type Step =
  | { readonly kind: 'append' | 'write'; readonly key: string; readonly value: Value }
  | { readonly kind: 'read'; readonly key: string; readonly value?: Value };

/** A client's transaction and its outcome. */
export interface Transaction {
  /** Unique in its history. */
  readonly id: number | string;
  readonly process: number | string;
  readonly steps: readonly Step[];
  /** `ok`: committed. `fail`: aborted. `info`: unknown; it counts as committed if another transaction read its writes. */
  readonly outcome: 'ok' | 'fail' | 'info';
  /** When it began, and when its client got the outcome, in any unit. Absent if the history has no times. */
  readonly invokedAt?: number;
  readonly returnedAt?: number;
}

/** A key in a sentence. It has quotes if it is empty, or could be taken for a part of the sentence. */
export function keyText(key: string): string {
  return /^[^\s,;"]+$/.test(key) ? key : JSON.stringify(key);
}

/** A transaction in a few words: `append x 1, read y → [2]`. */
export function describeSteps({ steps }: Transaction): string {
  return steps
    .map((step) => {
      if (step.kind !== 'read')
        return `${step.kind} ${keyText(step.key)} ${JSON.stringify(step.value)}`;
      return `read ${keyText(step.key)} → ${step.value === undefined ? '?' : JSON.stringify(step.value)}`;
    })
    .join(', ');
}
