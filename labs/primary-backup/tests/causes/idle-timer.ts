// Explains an error in the timer of a client that has no open request.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';

/** Finds the answer after which the client had nothing left to repeat. */
export function timerWithoutARequest(
  cluster: Service,
  violation: Violation,
): Required<Pick<Finding, 'sentence' | 'at' | 'advice'>> | undefined {
  if (violation.kind !== 'code' || violation.handler !== 'onTimer') return undefined;
  const answer = cluster.responses(({ node }) => node === violation.node).at(-1);
  const isWaiting = cluster.operations.some(
    ({ node, answered }) => node === violation.node && !answered,
  );
  if (answer === undefined || isWaiting) return undefined;
  return {
    sentence: `${answer.node} answered its last open request there, so it had no command to repeat when its timer fired`,
    at: answer,
    advice:
      'Cancel the timer with the last answer, by the name that setTimer got, or let onTimer return if no request is open.',
  };
}
