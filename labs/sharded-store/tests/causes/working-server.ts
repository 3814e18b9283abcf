// Explains a stall while one server of each group is cut off. Such a server keeps sending in vain, so only the other one counts.

import type { Explainer, Finding, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, LOG, MASTERS } from '../../given.ts';
import type { Store } from '../store.ts';
import { blamedMove, configurationsIn } from './move-steps.ts';
import { type Move, stopOf } from './moves.ts';
import {
  alone,
  arrivals,
  entries,
  group,
  isRecent,
  keepsToOne,
  messages,
  toldSince,
} from './traffic.ts';

type Found = (Finding<ShardedStore> & { readonly sentence: string }) | undefined;

const EACH_WORKS = 'Any one server may be away, so each server has to do the work of its group.';

/** The server of a group that reaches the log, if the other one does not. */
function workerOf(cluster: Store, name: string): NodeId | undefined {
  const { nodes } = group(cluster, name);
  const working = nodes.filter((node) =>
    isRecent(cluster, arrivals(cluster, alone(node), alone(LOG)).at(-1)),
  );
  return working.length === 1 && nodes.length > 1 ? working[0] : undefined;
}

/** Follows a stuck move through the servers that reach the log. */
export const stuckWorker: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (violation.kind !== 'stalled' || !move?.from) return undefined;
  const isStopped = stopOf(cluster, move) !== undefined;
  const due = isStopped ? move.to : move.from;
  const worker = workerOf(cluster, due);
  if (worker === undefined) return undefined;
  const read = arrivals(cluster, alone(LOG), alone(worker)).flatMap(({ message }) =>
    configurationsIn(message),
  );
  // Without any number, the entries have configurations in a form of their own.
  if (read.length === 0) return undefined;
  const latest = Math.max(...read);
  const found =
    latest < move.number
      ? withoutConfiguration(cluster, worker, latest + 1)
      : isStopped && read.includes(move.number)
        ? withoutData(cluster, worker, workerOf(cluster, move.from), move)
        : undefined;
  return (
    found && {
      ...found,
      sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${due} has not output '${isStopped ? 'serves' : 'stops'}' for shard ${move.shard} of configuration ${move.number}. Of its servers, only ${worker} reaches the log. ${found.sentence}`,
      isWhole: true,
    }
  );
};

function asFinding(cause: StallCause<ShardedStore> | undefined): Found {
  if (cause?.advice === undefined) return undefined;
  const { sentence, advice, at } = cause;
  return { sentence, advice, ...(at !== undefined && 'event' in at && { at }) };
}

/** Follows configuration `next` from the master that reaches the log to the entries of a server. */
function withoutConfiguration(cluster: Store, worker: NodeId, next: number): Found {
  const [server, masters] = [alone(worker), group(cluster, MASTERS)];
  const stubborn = asFinding(keepsToOne(cluster, server, masters));
  const master = workerOf(cluster, MASTERS);
  if (stubborn !== undefined || master === undefined) return stubborn;
  const heard = arrivals(cluster, masters, server).at(-1);
  if (heard !== undefined && isRecent(cluster, heard)) {
    const hasNext = ({ message }: { readonly message: unknown }): boolean =>
      configurationsIn(message).includes(next);
    if (!hasNext(heard) || entries(cluster, server).some(hasNext)) return undefined;
    return {
      sentence: `${worker} gets configuration ${next} from ${heard.from} (#${heard.event}), and has never appended it`,
      at: heard,
      advice: `${EACH_WORKS} Find the condition in #${heard.event} that keeps ${worker} from appending the configuration.`,
    };
  }
  const question = arrivals(cluster, server, alone(master)).at(-1);
  if (question !== undefined && isRecent(cluster, question)) {
    return {
      sentence: `${worker} reaches ${master} (#${question.event}), which has sent it nothing${toldSince(cluster, messages(cluster, alone(master), server).at(-1))}`,
      at: question,
      advice: `Any one master may be away, so each master has to answer. Look whether ${worker} asks for configuration ${next} at #${question.event}. If it does, find the condition under which ${master} does not answer.`,
    };
  }
  const last = messages(cluster, server, masters).at(-1);
  if (isRecent(cluster, last)) return undefined;
  return {
    sentence: `${worker} has sent nothing to a master${toldSince(cluster, last)}`,
    ...(last !== undefined && { at: last }),
    advice: `${EACH_WORKS} Find the condition that keeps ${worker} from asking for the next configuration. If it waits for a confirmation first, it has to get that from either server of the other group.`,
  };
}

/** Follows the data of a shard from the working server of the old group to that of the new one. */
function withoutData(
  cluster: Store,
  taker: NodeId,
  giver: NodeId | undefined,
  { shard, made }: Move,
): Found {
  if (giver === undefined) return undefined;
  const stubborn =
    keepsToOne(cluster, alone(taker), group(cluster, groupOf(giver))) ??
    keepsToOne(cluster, alone(giver), group(cluster, groupOf(taker)));
  if (stubborn !== undefined) return asFinding(stubborn);
  const heard = arrivals(cluster, alone(giver), alone(taker)).filter(
    ({ event }) => event > made.event,
  );
  const at = heard.at(-1);
  if (at === undefined || !isRecent(cluster, at)) return undefined;
  const appended = new Set(entries(cluster, alone(taker)).map(({ event }) => event));
  if (heard.some((act) => isRecent(cluster, act) && appended.has(act.event))) return undefined;
  return {
    sentence: `${taker} still hears from ${giver} (#${at.event}), and appends no entry when such a message comes`,
    at,
    advice: `${EACH_WORKS} Look whether a message of ${giver} has the data of shard ${shard}. If so, find the condition that keeps ${taker} from appending them. If not, find the one that keeps ${giver} from sending them.`,
  };
}

/** The commands of a client reach the working server of a group, which never replies to any client. */
export const silentWorker: Explainer<ShardedStore> = (cluster, { kind, sentence, event }) => {
  const [at] = cluster.delivered((act) => act.event === event);
  if (kind !== 'stalled' || at === undefined || !sentence.includes('nothing comes back'))
    return undefined;
  const clients = cluster.nodesOf('client');
  if (!clients.includes(at.from) || workerOf(cluster, groupOf(at.node)) !== at.node)
    return undefined;
  if (cluster.sent(({ node, to }) => node === at.node && clients.includes(to)).length > 0)
    return undefined;
  return {
    sentence: `Of the servers of ${groupOf(at.node)}, only ${at.node} reaches the log, and it has never sent anything to a client`,
    advice: `${EACH_WORKS} Find the condition that keeps ${at.node} from appending a command, or from answering it when it comes out of the log.`,
  };
};
