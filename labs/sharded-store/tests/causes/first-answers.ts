// Explains the wrong and missing answers of a store that is only just written. For scenes without faults.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { answerPath, wronglyAnswered } from './answer-path.ts';
import { valuesIn } from './contents.ts';
import { isRecent } from './traffic.ts';
import { carries } from './write-trail.ts';

export const answerWithoutResult: Explainer<ShardedStore> = (cluster, violation) => {
  const wrong = wronglyAnswered(cluster, violation);
  if (wrong === undefined || typeof wrong.response?.result === 'string') return undefined;
  return {
    sentence: `${wrong.node} answers ${JSON.stringify(wrong.response)} to ${told(wrong.request)}. That answer has no field 'result' with a text`,
    isWhole: true,
    advice:
      "A client answers with this.respond(id, { kind: 'done', result }). The result is the text that perform has returned.",
  };
};

/** A get misses the last write of another client, although that write had the right result. */
export const outdatedRead: Explainer<ShardedStore> = (cluster, violation) => {
  const read = wronglyAnswered(cluster, violation);
  const earlier = commandsOf(cluster).filter(
    ({ id, request }) => id !== read?.id && request.key === read?.request.key,
  );
  const write = earlier.at(-1);
  if (read?.request.kind !== 'get' || write === undefined || write.request.kind === 'get')
    return undefined;
  const own = earlier.findLast(({ node }) => node === read.node);
  const [written, at] = [write, read].map((one) => answerPath(cluster, one)?.reply);
  const result = String(write.response?.result);
  if (own === undefined || own.response?.result !== read.response?.result) return undefined;
  if (written === undefined || at === undefined || !result.endsWith(write.request.value))
    return undefined;
  const stored = `Look whether ${at.from} took the get for a copy at #${at.sentBy}. The client gives each new command a greater number, also if it equals the last one, and the server compares these numbers.`;
  const unshared = `Check that ${at.from} performs every command in onEntry, also one that ${written.from} was asked for.`;
  // If the write has missed the earlier value, too, the two servers have different data.
  const both = result.startsWith(String(own.response?.result))
    ? [stored, unshared]
    : [unshared, stored];
  return {
    sentence: `${written.from} had answered '${result}' to ${write.node} at #${written.sentBy}. At #${at.sentBy}, ${at.from} sent ${read.node} the same result as for its earlier command ${told(own.request)}`,
    advice: written.from === at.from ? stored : both.join(' '),
  };
};

/** A command keeps coming out of the log, and no server replies to its client. */
export const unansweredEntry: Explainer<ShardedStore> = (cluster, violation) => {
  const open = commandsOf(cluster).find(({ answered }) => !answered);
  if (violation.kind !== 'stalled' || open === undefined) return undefined;
  if (!violation.sentence.includes('got its last message')) return undefined;
  // The entry of the last try may still be under way.
  const asked = cluster
    .delivered(({ from, message }) => from === open.node && carries(message, open))
    .at(-2);
  const at = cluster
    .delivered(({ from, node }) => from === LOG && node === asked?.node)
    .find(({ event, message }) => event > (asked?.event ?? 0) && carries(message, open));
  if (at === undefined || !isRecent(cluster, at)) return undefined;
  const advice = valuesIn(at.message).includes(open.node)
    ? `Find the way through onEntry at #${at.event} that sends no result. The server that was asked has to remember that it was. A command is new if its number is greater than the stored one: it may be much greater, because the commands in between went to other shards.`
    : `That entry does not name ${open.node}. Put the sender of the command into it, so that onEntry knows whom to answer.`;
  return {
    sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. The command comes out of the log, as at #${at.event}, but ${at.node} sends ${open.node} nothing`,
    isWhole: true,
    at,
    advice,
  };
};
