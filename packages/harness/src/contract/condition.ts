import { atOnce, warnOnce } from '@netsplit/simulator/parts';
import { isBadVerdict } from './returned-finding.ts';

const EMPTY_LIST = 'an empty list, which counts as true: use some, every or length';
const LIST_WITH_FALSE = 'a list with false, which counts as true: use every or some';

/** @throws {RangeError} for arguments of `expect` with which it could never fail */
export function expectCondition(condition: unknown, sentence: unknown, at?: unknown): void {
  if (!condition && typeof sentence !== 'string')
    throw new RangeError('the condition of expect() is false: give it a sentence for the report');
  if (typeof condition === 'boolean') return;
  if (typeof condition === 'function')
    throw new RangeError('expect() got a function as its condition: call it');
  if (condition instanceof Promise)
    throw new RangeError('expect() got a promise as its condition: await it');
  if (typeof sentence === 'boolean')
    throw new RangeError('expect() takes the condition first, and then the sentence');
  if (typeof sentence === 'number' || (typeof condition === 'string' && typeof at === 'string'))
    throw new RangeError('expect() compares no values: give it a condition, and then a sentence');
  if (sentence === undefined && typeof condition === 'string' && condition.includes(' '))
    throw new RangeError('expect() got only a sentence: give it a condition first');
  if (Array.isArray(condition) && condition.includes(false))
    throw new RangeError(`expect() got ${LIST_WITH_FALSE}`);
  if (isEmptyList(condition)) throw new RangeError(`expect() got ${EMPTY_LIST}`);
  if (isBadVerdict(condition))
    throw new RangeError(
      `expect() got the verdict "${String(condition)}", which counts as true: compare it`,
    );
  if ('verdict' in Object(condition))
    throw new RangeError(
      'expect() got the result of a checker as its condition: compare its verdict',
    );
}

/** Returns the result of a goal or a need. @throws {RangeError} for a result that would count as true by mistake */
export function asCondition<Result>(what: string, result: Result): Result {
  if (isEmptyList(result)) throw new RangeError(`${what} returned ${EMPTY_LIST}`);
  if (Array.isArray(result) && result.includes(false))
    throw new RangeError(`${what} returned ${LIST_WITH_FALSE}`);
  if (typeof result === 'function')
    throw new RangeError(`${what} returned a function, which counts as true: return its result`);
  if (isBadVerdict((Object(result) as { readonly verdict?: unknown }).verdict))
    throw new RangeError(`${what} returned the result of a checker: compare its verdict`);
  return atOnce(what, result);
}

/** Warns of a condition such as `(cluster) => { isDone(cluster); }`. It never holds, and right code would get the blame. */
export function warnOfMissingReturn(what: string, condition: unknown): void {
  const text = String(condition);
  const hasBlock = /^(?:[\w\s]*\([^()]*\)|\w+)\s*(?:=>\s*)?\{/.test(text);
  if (hasBlock && !/\b(return|throw)\b|native code/.test(text))
    warnOnce(`${what} never holds, because its function has no return`);
}

function isEmptyList(value: unknown): boolean {
  return Array.isArray(value) && value.length === 0;
}

/** Whether an error is a finding of `node:assert` or of the `expect` of vitest or jest, and so no mistake of the test. */
export function isAssertion(thrown: unknown): thrown is Error {
  return thrown instanceof Error && (thrown.name === 'AssertionError' || 'matcherResult' in thrown);
}
