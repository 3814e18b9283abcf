// Adds to the report of a wrong answer how a write came to be performed again.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { wronglyAnswered } from './answer-path.ts';
import { changedRetry, ofDoubled, valueOf } from './write-trail.ts';

/** For long scenes in which each append has a value of its own. */
export const appendAgain: Explainer<ShardedStore> = (cluster, violation) => {
  const wrong = wronglyAnswered(cluster, violation);
  const result = String(wrong?.response?.result);
  const write = commandsOf(cluster).find(
    (one) =>
      one.request.kind === 'append' &&
      one.request.key === wrong?.request.key &&
      result.indexOf(valueOf(one)) !== result.lastIndexOf(valueOf(one)),
  );
  const trail = write && ofDoubled(cluster, write, violation.event ?? 0);
  if (write === undefined || trail?.advice === undefined) return undefined;
  return {
    sentence: `The result has '${valueOf(write)}' more often than it was written. ${trail.facts.join('. ')}`,
    advice: trail.advice,
  };
};

/** A key has the value of an old put again, whose client has changed a number between its tries. */
export const renumberedPut: Explainer<ShardedStore> = (cluster, violation, { guide }) => {
  const wrong = wronglyAnswered(cluster, violation);
  if (wrong?.request.kind !== 'get') return undefined;
  const write = commandsOf(cluster).findLast(
    ({ request }) =>
      request.kind === 'put' &&
      request.key === wrong.request.key &&
      request.value === wrong.response?.result,
  );
  const changed = write && changedRetry(cluster, write, violation.event ?? 0);
  if (write === undefined || changed === undefined) return undefined;
  return {
    sentence: `That is the value of ${told(write.request)}. ${changed}`,
    advice: `If that field is the number of the command: a retry has to keep it, also for a put and at another group. Otherwise the mistake is the server’s. ${String(guide)}`,
  };
};
