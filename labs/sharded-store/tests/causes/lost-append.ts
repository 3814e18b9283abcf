// Tells an append that was never performed from one that a move has lost. For scenes with one client.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { answerPath, wronglyAnswered } from './answer-path.ts';
import { movesOf, valueOf } from './write-trail.ts';

export const lostAppend: Explainer<ShardedStore> = (cluster, violation) => {
  const read = wronglyAnswered(cluster, violation);
  const write = commandsOf(cluster).findLast(
    ({ request }) => request.kind === 'append' && request.key === read?.request.key,
  );
  const reply = write && answerPath(cluster, write)?.reply;
  if (
    write === undefined ||
    reply === undefined ||
    String(read?.response?.result).endsWith(valueOf(write))
  )
    return undefined;
  const result = String(write.response?.result);
  const answered = `${write.node} answered '${result}' to ${told(write.request)}, on a message that ${reply.from} sent at #${reply.sentBy}`;
  if (!result.endsWith(valueOf(write)))
    return {
      sentence: `It goes wrong earlier: ${answered}`,
      at: reply,
      advice:
        'If that message answers an earlier command, the client has to ignore it: compare the numbers. Otherwise look whether the server took the append for a copy. Each new command needs a greater number, and onEntry performs it then.',
    };
  const moves = movesOf(cluster, write, reply.sentBy, violation.event ?? 0);
  if (moves.length === 0) return undefined;
  return {
    sentence: [answered, ...moves].join('. '),
    advice:
      'The append was performed. Find the first of these events after which the shard lacks it. The old group keeps the data as they are when it stops. Both groups compare the number of the move, so that no older copy is taken. If the data are right, the get has the result of another command.',
  };
};
