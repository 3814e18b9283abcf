// Explains an error in a handler by an earlier step.

import type { StopExplainer } from '@netsplit/harness';
import type { CausalBroadcast, Mutex } from '../../contract.ts';
import { wrongVector } from './not-delivered.ts';

/** Part C: finds that a process failed in the timer that ends the stay of its last user. */
export const failedAsItLeft: StopExplainer<Mutex> = (cluster, violation) => {
  if (violation.kind !== 'code' || violation.handler !== 'onAlarm') return undefined;
  // The simulator's own sentence says all about an answer that it refuses.
  if (violation.sentence.includes('respond(')) return undefined;
  const at = cluster.outputs('entered')[cluster.outputs('left').length];
  if (at === undefined || at.node !== violation.node) return undefined;
  const { node } = at;
  const entries = cluster.outputs('entered').filter((act) => act.node === node);
  const users = cluster.acts.filter((act) => act.kind === 'requested' && act.node === node);
  if (users.length > entries.length) return undefined;
  return {
    sentence: `${node} entered there, and no other user of ${node} waits`,
    at,
    advice:
      'When you leave, read what you need of the user and the request. Then take the user out of its list, and the request out of the queue. Look at rule 5 last: the list is empty by then, and the queue may be.',
  };
};

/** Part D: finds a wrong vector. Its receiver may fail on an entry that is missing. */
export const failedAfterAWrongVector: StopExplainer<CausalBroadcast> = (cluster) => {
  const wrong = wrongVector(cluster);
  return wrong && { ...wrong, sentence: wrong.sentence.replace(/^The/, 'the') };
};
