// The checker names the first answer that has no place in any order. That answer may be right, if an overlapping write was answered wrongly later.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { adviceOnResult } from './wrong-result.ts';

const NOT_ITS_OWN =
  'The result of a write ends with its own value. Store the result when the command is performed, and answer a retry with it: the key may have changed since. The client accepts only an answer with the number of its command.';

/** Finds a write that was open at the answer that the test names, and whose own result is wrong in any order. */
export const laterWrongAnswer: Explainer<ShardedStore> = (cluster, { kind, event, atMs = 0 }) => {
  if (kind !== 'expectation') return undefined;
  const commands = commandsOf(cluster);
  const answers = cluster.responses();
  const named = commands.find(({ id }) => id === answers.find((act) => act.event === event)?.id);
  if (named === undefined || adviceOnResult(named, commands) !== undefined) return undefined;
  for (const write of commands) {
    const { id, node, request, response, invokedAtMs, answeredAtMs = 0 } = write;
    if (request.kind === 'get' || request.key !== named.request.key) continue;
    if (response === undefined || invokedAtMs > atMs || answeredAtMs <= atMs) continue;
    const advice = response.result.endsWith(request.value)
      ? adviceOnResult(write, commands)
      : NOT_ITS_OWN;
    const at = answers.find((act) => act.id === id);
    if (advice === undefined || at === undefined) continue;
    const sentence = `${node} was asked at ${Math.round(invokedAtMs)} ms for ${told(request)}, and answered '${response.result}' at ${Math.round(answeredAtMs)} ms. No order of the commands gives that`;
    return { sentence, isWhole: true, at, advice };
  }
  return undefined;
};
