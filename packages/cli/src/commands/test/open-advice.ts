import { readFileSync, writeFileSync } from 'node:fs';
import type { TestResult } from '@netsplit/harness';

/** `First make A1 to A5 and A9 pass. `, and the first word of any next sentence without its "Then". */
const FIRST_MAKE =
  /First make ((?:[A-Z]\d*\.?\d+(?:, | and | to )?)+) pass(?:\.$|[.:;] (?:[Tt]hen )?(\w+(?:\.\w|\()?))/;

/** The same failure, without the advice to make tests pass that have just passed. */
export function withOpenAdvice(result: TestResult, results: readonly TestResult[]): TestResult {
  const { failure } = result;
  if (failure?.advice === undefined) return result;
  const { advice, text } = failure;
  const open = advice.replace(FIRST_MAKE, (whole, ids: string, word: string | undefined) => {
    if (!ids.split(/, | and /).every((range) => hasPassed(range, results))) return whole;
    // The sentence may be the whole advice, or follow a colon.
    if (word === undefined) return `Your code passes ${ids}: look at what this test adds.`;
    // The name of a node or a method keeps its spelling.
    return /^[a-z]+$/.test(word) ? word.charAt(0).toUpperCase() + word.slice(1) : word;
  });
  return {
    ...result,
    failure: { ...failure, advice: open, text: text.replace(advice, () => open) },
  };
}

/** Gives the trace of each failure the advice of {@link withOpenAdvice}. A trace is saved before the other results are known. */
export function updateAdviceInTraces(results: readonly TestResult[]): void {
  for (const result of results) {
    const { advice, traceFile } = result.failure ?? {};
    const open = withOpenAdvice(result, results).failure?.advice;
    if (traceFile === undefined || open === advice) continue;
    try {
      const text = readFileSync(traceFile, 'utf8');
      writeFileSync(
        traceFile,
        text.replace(fieldOf(advice), () => fieldOf(open)),
      );
    } catch {
      // The file is gone or cannot be written. That must not hide the results.
    }
  }
}

function fieldOf(advice: string | undefined): string {
  return `"advice":${JSON.stringify(advice)}`;
}

/** Whether a test has passed, or both ends of a range such as `A1 to A5` and each test that ran between them. */
function hasPassed(range: string, results: readonly TestResult[]): boolean {
  const [first = -1, last = first] = range
    .split(' to ')
    .map((id) => results.findIndex((result) => result.id === id));
  if (first === -1 || last < first) return false;
  return results.slice(first, last + 1).every(({ status }) => status === 'passed');
}
