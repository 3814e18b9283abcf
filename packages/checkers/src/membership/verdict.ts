import { expectOptionsObject } from '../options.ts';
import type { MembershipRun } from './run.ts';
import type { Stretch } from './suspicion.ts';

/**
 * Whether a property of a failure detector holds of a run; if not, which pairs of observer and subject break it.
 */
export type DetectorVerdict =
  | {
      readonly verdict: 'holds';
      /**
       * How many pairs of observer and subject were checked. With 0, nothing happened that could break the
       * property.
       */
      readonly asked: number;
    }
  | {
      readonly verdict: 'violated';
      /** One sentence with the observer, the subject and the time. */
      readonly why: string;
      /** Every pair that breaks it, in the order of the processes. */
      readonly pairs: readonly DetectorFault[];
    }
  /** The run ended too soon after the event that `why` names. */
  | { readonly verdict: 'unknown'; readonly why: string };

/**
 * A pair that breaks a property: the observer suspects the subject and should not, or should and does not.
 */
export interface DetectorFault {
  readonly observer: string;
  readonly subject: string;
  /** The wrong suspicion. Absent if the observer should suspect the subject and does not. */
  readonly suspicion?: Stretch;
}

/**
 * How long a property that holds "eventually" must have held at the end of a run. Times are virtual milliseconds.
 *
 * @see Chandra and Toueg 1996, "Failure detector properties": what completeness and eventual accuracy promise from some time on.
 */
export interface Eventually {
  /**
   * The property must hold throughout the last `stableMs`. Default 0: at the end of the run. After a crash
   * or restart within that time a detector has too little time to react: the verdict is then `unknown`, not
   * `violated`.
   */
  readonly stableMs?: number;
}

/** When the last `stableMs` of the run begin. */
export function windowOf({ endMs }: MembershipRun, options: Eventually): number {
  expectOptionsObject(options, { stableMs: true });
  const { stableMs = 0 } = options;
  if (stableMs >= 0 && stableMs <= endMs) return endMs - stableMs;
  throw new RangeError(`stableMs is ${stableMs}; give a time from 0 to the run's ${endMs} ms`);
}

export const NOBODY: DetectorVerdict = {
  verdict: 'unknown',
  why: 'no process is up at the end, and the definitions ask for one that is',
};
