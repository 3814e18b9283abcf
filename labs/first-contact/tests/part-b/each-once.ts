// Part B. A server that has lost an answer ignores the retry, or prints the line again. A scene gives both the same advice.

import { forgotTooEarly } from '../causes/stalls.ts';
import { ANSWER_WITHIN_MS, type Asked, type Exchange } from '../exchange.ts';
import { expectOnePageEach } from '../paper.ts';

/** Runs until these lines are answered, and expects each on one page. `sentence` says what the test did to them. */
export async function expectEachOnce(
  cluster: Exchange,
  lines: readonly Asked[],
  sentence: string,
  advice?: string,
): Promise<void> {
  for (const operation of lines) {
    await cluster.runUntil(() => operation.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'each line is answered',
      cause: () => ({
        sentence: `${operation.id} waits: ${sentence}`,
        at:
          forgotTooEarly(cluster)?.at ??
          cluster.delivered(({ from }) => from === operation.node).at(-1) ??
          operation,
        ...(advice !== undefined && { advice }),
      }),
    });
  }
  expectOnePageEach(cluster, lines, advice);
}
