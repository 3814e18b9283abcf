import { type AnyHistory, asHistory } from '../readers/client-history.ts';
import { type Operation, validateHistory } from '../history.ts';
import { type Ordering, violation } from '../ordering.ts';
import { textOf } from '../value.ts';

/**
 * Decides whether all processes agree in the end: for each key, all reads that begin after the key's last write, and at least
 * `quietTime` after it, must return the same value. Writes are `write`, `cas`, `put` and `append`; values may repeat. `quietTime` is in
 * the unit of the history's times.
 *
 * The verdict is `unknown`, with the reason, if no key has two such reads, if reads disagree while a write has not returned (it
 * may take effect between them), or if there are operations of another kind. Whether the value was ever written is not checked.
 * A verdict of `holds` has a `caveat` if some written key lacks such reads of two processes.
 *
 * @throws {HistoryError} for an invalid history
 * @throws {RangeError} for a `quietTime` that is no time
 * @see Viotti and Vukolić 2016, "Consistency in non-transactional distributed storage systems", on eventual consistency
 * and quiescent consistency.
 */
export function checkConvergence(operations: AnyHistory, quietTime: number): Ordering {
  if (!(quietTime >= 0)) throw new RangeError(`quietTime is ${quietTime}: give a time, 0 or more`);
  const history = asHistory(operations);
  validateHistory(history);
  const keys = new Map<string, Operation[]>();
  for (const operation of history) {
    if (operation.outcome === 'fail') continue;
    const { kind, key = '' } = operation.input as { kind: string; key?: string };
    if (!WRITES.has(kind) && !READS.has(kind)) {
      const why = `operation ${operation.id} is a "${kind}": only reads and writes are understood here`;
      return { verdict: 'unknown', why };
    }
    const own = keys.get(key) ?? [];
    keys.set(key, own);
    own.push(operation);
  }
  let unclear: string | undefined;
  let compared = 0;
  let uncompared = 0;
  for (const [key, own] of keys) {
    const writes = own.filter((operation) => WRITES.has(kindOf(operation)));
    const ends = writes.map(({ invokedAt, returnedAt }) => returnedAt ?? invokedAt);
    const lastEnd = ends.reduce((last, end) => Math.max(last, end), -Infinity);
    // Operations with equal times overlap.
    const isLate = ({ invokedAt }: Operation) =>
      invokedAt > lastEnd && invokedAt >= lastEnd + quietTime;
    const [first, ...others] = own.filter(
      (one) => READS.has(kindOf(one)) && one.outcome === 'ok' && isLate(one),
    );
    if (writes.length > 0 && others.every(({ process }) => process === first?.process))
      uncompared += 1;
    if (first === undefined) continue;
    compared += others.length;
    const other = others.find((one) => foundBy(one) !== foundBy(first));
    if (other === undefined) continue;
    const open = writes.find(({ outcome }) => outcome === 'info');
    if (open === undefined) {
      const of = key === '' ? '' : ` of ${JSON.stringify(key)}`;
      const quiet =
        quietTime === 0
          ? 'both came after the last write'
          : `nothing was written for ${quietTime} before`;
      const why = `Two reads${of} disagree, though ${quiet}.`;
      return violation('Divergence', why, [], [first, other]);
    }
    unclear ??= `reads disagree, and operation ${open.id}, open for good, may take effect between them`;
  }
  if (compared === 0) unclear ??= `no two reads of a key come ${quietTime} after its last write`;
  if (unclear !== undefined) return { verdict: 'unknown', why: unclear };
  if (uncompared === 0) return { verdict: 'holds' };
  const of = keys.size === 1 ? '' : ` for ${uncompared} of ${keys.size} keys`;
  return {
    verdict: 'holds',
    caveat: `no two processes were compared${of}, because fewer read after the last write and the quiet time`,
  };
}

const WRITES: ReadonlySet<string> = new Set(['write', 'cas', 'put', 'append']);
const READS: ReadonlySet<string> = new Set(['read', 'get']);

const kindOf = ({ input }: Operation) => (input as { readonly kind: string }).kind;

/**
 * The value that a read returned. A log may write the missing value of a key as null or as the empty string.
 */
const foundBy = ({ output }: Operation) => textOf(output === '' ? null : (output ?? null));
