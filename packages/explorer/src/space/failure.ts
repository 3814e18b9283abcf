import type { Step } from '../search/result.ts';

/** The explored code threw, or returned data that is not plain. */
export class SpaceFailure extends Error {
  override readonly name: string = 'SpaceFailure';
  /** How to fix it. */
  readonly hint: string | undefined;
  /** The run to the state in which it happened. */
  steps: readonly Step<unknown, unknown>[] = [];

  constructor(message: string, options: { readonly hint?: string; readonly cause?: unknown } = {}) {
    super(message, { cause: options.cause });
    this.hint = options.hint;
  }
}

/** A property of a cluster threw the error in `cause`. */
export class PropertyFailure extends SpaceFailure {}
