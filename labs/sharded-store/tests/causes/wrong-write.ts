// Explains a wrong answer by the first write to its key whose result lacks its own value. A test may notice only a later read.

import type { Explainer, Finding } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { type AnswerPath, answerPath, wronglyAnswered } from './answer-path.ts';
import { valuesIn } from './contents.ts';
import type { Commanded } from './wrong-result.ts';

type Found = Finding<ShardedStore> | undefined;

const STORE_NO_REFUSAL =
  'Store nothing in the table of clients when you refuse a command. Otherwise its retry counts as a copy, and gets the refusal as its result.';

export const wrongWrite: Explainer<ShardedStore> = (cluster, violation) => {
  const noticed = wronglyAnswered(cluster, violation);
  if (noticed === undefined) return undefined;
  const write = commandsOf(cluster).find(
    (one) =>
      one.request.key === noticed.request.key &&
      (one.answeredAtMs ?? Infinity) <= (noticed.answeredAtMs ?? 0) &&
      lacksItsValue(one),
  );
  const path = write && answerPath(cluster, write);
  if (write === undefined || path === undefined) return undefined;
  const found = takenRefusal(write, path) ?? lostInAMove(write, path) ?? storedRefusal(write, path);
  if (found === undefined || write === noticed) return found;
  return {
    ...found,
    sentence: `It goes wrong earlier: ${write.node} answered '${write.response?.result}' to ${told(write.request)} at #${path.reply.event}. ${found.sentence}`,
    at: path.reply,
  };
};

function lacksItsValue({ request, response }: Commanded): boolean {
  return request.kind !== 'get' && !String(response?.result).includes(request.value);
}

/** The messages of servers with a text that ends with the value of a write. */
function resultsIn({ request }: Commanded, { sent }: AnswerPath): AnswerPath['sent'] {
  if (request.kind === 'get') return [];
  return sent.filter(({ message }) =>
    valuesIn(message).some((value) => typeof value === 'string' && value.endsWith(request.value)),
  );
}

function takenRefusal({ node, response }: Commanded, { reply, refusals }: AnswerPath): Found {
  if (response?.result || refusals.at(-1)?.event !== reply.sentBy) return undefined;
  return {
    sentence: `${node} took that answer from a message that ${reply.from} sent at #${reply.sentBy}, when it did not serve the shard`,
    advice:
      'A refusal is no result. The server has to mark it, so that it differs from an empty text. The client then asks for the latest configuration, and repeats its command.',
  };
}

function lostInAMove(write: Commanded, path: AnswerPath): Found {
  const { reply, refusals } = path;
  const next = groupOf(reply.from);
  const first = resultsIn(write, path).find((act) => !refusals.includes(act));
  if (
    first === undefined ||
    groupOf(first.node) === next ||
    refusals.at(-1)?.event === reply.sentBy
  )
    return undefined;
  const wasRefused = refusals.some(({ node }) => groupOf(node) === next);
  return {
    sentence: `${first.node} of ${groupOf(first.node)} had replied to that write at #${first.event}. Then the shard moved, and the wrong result came from ${reply.from} of ${next} (#${reply.sentBy})`,
    advice: `The new group answers a retry with the result that the old group has stored. Move a client’s number and its result together. If you merge two tables, take both from the entry with the higher number.${wasRefused ? ` If you do, check that ${next} stored nothing for the client when it refused the command.` : ''}`,
  };
}

function storedRefusal(write: Commanded, path: AnswerPath): Found {
  const { reply, refusals } = path;
  const refusal = refusals.find(({ node }) => groupOf(node) === groupOf(reply.from));
  const wasPerformed = resultsIn(write, path).some((act) => !refusals.includes(act));
  if (refusal === undefined || write.response?.result || wasPerformed) return undefined;
  return {
    sentence: `${refusal.node} had replied to ${write.node} at #${refusal.event}, when it did not serve the shard. The same group gave that result at #${reply.sentBy}, when it served the shard`,
    advice: `Look whether the retry was performed. ${STORE_NO_REFUSAL} If it was performed, answer with the result of perform.`,
  };
}
