// Explains a result that has the last append, but not what another server of the group had before that append.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { answerPath, wronglyAnswered } from './answer-path.ts';
import { movesOf, valueOf } from './write-trail.ts';

/** For scenes with one command at a time. */
export const differingServers: Explainer<ShardedStore> = (cluster, violation) => {
  const wrong = wronglyAnswered(cluster, violation);
  const write = commandsOf(cluster).findLast(
    ({ request }) => request.kind !== 'get' && request.key === wrong?.request.key,
  );
  if (wrong?.request.kind !== 'get' || write?.request.kind !== 'append') return undefined;
  const [was, now] = [String(write.response?.result), String(wrong.response?.result)];
  if (now.length >= was.length || !now.endsWith(valueOf(write))) return undefined;
  const [one, other] = [answerPath(cluster, write)?.reply, answerPath(cluster, wrong)?.reply];
  if (one === undefined || other === undefined || one.from === other.from) return undefined;
  const group = groupOf(one.from);
  if (groupOf(other.from) !== group || movesOf(cluster, write, one.sentBy, other.sentBy).length > 0)
    return undefined;
  const [begin, otherBegin] = [one, other].map(({ from, sentBy }) =>
    cluster
      .outputs('serves')
      .findLast(
        ({ node, event, data }) =>
          node === from && event <= sentBy && data.shard === shardOf(write.request.key),
      ),
  );
  if (begin === undefined || otherBegin === undefined) return undefined;
  return {
    sentence: `The servers of ${group} have different data. ${one.from} answered '${was}' to ${told(write.request)} at #${one.sentBy}, and ${other.from} answered '${now}' at #${other.sentBy}, with no move in between. They began to serve the shard at #${begin.event} and #${otherBegin.event}`,
    advice:
      'Both servers read the same log, so one of them has used something that is not in it. Look for a field that onMessageFrom or onTick changes, and from which onEntry takes data.',
  };
};
