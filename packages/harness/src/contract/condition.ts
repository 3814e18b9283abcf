/** @throws {RangeError} for arguments of `expect` with which it could never fail */
export function expectCondition(condition: unknown, sentence: unknown): void {
  if (typeof condition === 'boolean') return;
  if (typeof condition === 'function')
    throw new RangeError('expect() got a function as its condition: call it');
  if (condition instanceof Promise)
    throw new RangeError('expect() got a promise as its condition: await it');
  if (typeof sentence === 'boolean')
    throw new RangeError('expect() takes the condition first, and then the sentence');
  if ('verdict' in Object(condition))
    throw new RangeError(
      'expect() got the result of a checker as its condition: compare its verdict',
    );
}

/** Whether an error is a finding of `node:assert` or of vitest's `expect`, and so no mistake of the test. */
export function isAssertion(thrown: unknown): thrown is Error {
  return thrown instanceof Error && thrown.name === 'AssertionError';
}
