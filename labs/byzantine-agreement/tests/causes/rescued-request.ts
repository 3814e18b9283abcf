import type { Explainer } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { VIEW_TIMEOUT_MS } from '../../given.ts';

/** In C1, the first request got stuck in view 0. A later view finished it, so the run has too many messages. */
export const rescuedRequest: Explainer<Pbft> = (cluster, { kind }) => {
  const [left] = cluster.sent(({ message }) => message.kind === 'view-change');
  if (kind !== 'expectation' || left === undefined || left.atMs < VIEW_TIMEOUT_MS) return undefined;
  if (cluster.responses().some(({ event }) => event < left.event)) return undefined;
  const sentence = `The request got no answer in view 0, so ${left.node} asked for another view at #${left.event}`;
  const [at] = cluster.sent(({ message }) => message.kind === 'pre-prepare');
  if (at?.message.kind === 'pre-prepare' && at.message.sequence !== 1) {
    return {
      sentence: `${sentence}. ${at.node} gave the first request the sequence number ${at.message.sequence}, and 1 is due`,
      advice: 'Number the requests from 1. Nothing is executed behind a gap.',
    };
  }
  return {
    sentence,
    advice:
      'No replica is faulty here, so a step is missing in view 0. Turn off the view timer of part D, and run C1 again: the report then names that step.',
  };
};
