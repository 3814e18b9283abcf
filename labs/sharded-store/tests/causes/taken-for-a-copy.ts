// Explains mistakes in the table of clients. For scenes without moves, in which no two writes are equal.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { valuesIn } from './contents.ts';
import { isRecent } from './traffic.ts';
import { carries, readingsOf, valueOf } from './write-trail.ts';

/** The first command of a client keeps coming out of the log without a reply, at a shard that has answered another client. */
export const sharedNumbers: Explainer<ShardedStore> = (cluster, violation) => {
  const commands = commandsOf(cluster);
  const open = commands.find(({ answered }) => !answered);
  if (open === undefined || !violation.sentence.includes('comes out of the log')) return undefined;
  const other = commands.findLast(
    ({ answered, request }) => answered && shardOf(request.key) === shardOf(open.request.key),
  );
  if (other === undefined || commands.find(({ node }) => node === open.node) !== open)
    return undefined;
  return {
    sentence: `It is the first command of ${open.node}, and ${other.node} has had its answers from that shard`,
    advice: `Look whether onEntry takes the command for an old one, because ${other.node} has a greater number. Each client counts for itself, so store the last number and result for each client by its name. Otherwise find the way through onEntry that sends no result.`,
  };
};

/** A write was performed and answered, the reply was lost, and its copies come out of the log without a reply. */
export const unansweredCopy: Explainer<ShardedStore> = (cluster, violation) => {
  const open = commandsOf(cluster).find(({ answered }) => !answered);
  if (violation.kind !== 'stalled' || open === undefined || open.request.kind === 'get')
    return undefined;
  const servers = cluster.nodesOf('server');
  const reply = cluster.sent(({ node, to }) => servers.includes(node) && to === open.node).at(-1);
  const isResult = (value: unknown): boolean =>
    typeof value === 'string' && value.endsWith(valueOf(open));
  if (reply === undefined || isRecent(cluster, reply) || !valuesIn(reply.message).some(isResult))
    return undefined;
  const copy = readingsOf(cluster, open, Infinity).findLast(({ entry }) => carries(entry, open));
  const [at] = cluster.delivered(({ event }) => event === copy?.event);
  if (at === undefined || !isRecent(cluster, at)) return undefined;
  return {
    sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${reply.node} sent the result at #${reply.event}, and ${open.node} still repeats the command. Its copies come out of the log, as at #${at.event}, and no server replies`,
    isWhole: true,
    at,
    advice:
      'A reply may be lost. A command with the stored number of its client is not performed again, but it gets the stored result. Only a smaller number needs no reply.',
  };
};

/** Both entries of a doubled append came out in one event, so no server had performed the command when it appended them. */
export const copiesUnderWay: Explainer<ShardedStore> = (cluster, violation) => {
  const write = commandsOf(cluster).find((one) =>
    violation.sentence.includes(`By then, ${told(one.request)} of ${one.node} had`),
  );
  // A retry with another number is the better explanation.
  if (write === undefined || violation.sentence.includes('sent the command with')) return undefined;
  const [first, ...others] = readingsOf(cluster, write, violation.event ?? 0).filter(({ entry }) =>
    carries(entry, write),
  );
  if (others.length === 0 || others.some(({ event }) => event !== first?.event)) return undefined;
  return {
    sentence: `That event had ${others.length + 1} entries with the command`,
    advice:
      'The client repeated its command before the first entry came out, so no server could know the copy when it arrived. Compare the number in onEntry, and store it there before the next entry.',
  };
};
