// Explains why a request has no answer. A report lists each event that is named as `#12`.

import type { Cluster, Operation, OutputAct, StallCause } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, LOG, MASTERS, shardOf } from '../../given.ts';
import { type Finding, forgetful, stuckMove } from './stuck-move.ts';
import {
  alone,
  arrivals,
  entries,
  group,
  isLost,
  isRecent,
  keepsToOne,
  messages,
  type Party,
  toldSince,
} from './traffic.ts';

type Store = Cluster<ShardedStore>;
type Asked = Operation<ShardedStore>;
type Cause = StallCause<ShardedStore> | undefined;

/** Explains a request of a scripted test. */
export function whyUnanswered(cluster: Store, asked: Asked): Cause {
  // The harness quotes the replies of a server that refuses at once.
  const found =
    whyOpen(cluster, asked) ??
    (isRefusedAtOnce(cluster, asked) ? undefined : withoutResult(cluster, asked));
  return withAdviceOfTest(found);
}

/** Explains why a scripted test waits for a shard. */
export function whyNotMoved(cluster: Store, shard: number): Cause {
  return withAdviceOfTest(stuckMove(cluster, shard));
}

/** A scripted test knows its scene, so its advice stays unless the run shows better. */
function withAdviceOfTest(found: Finding | undefined): Cause {
  return found?.isCertain === true ? found : found && { sentence: found.sentence, at: found.at };
}

/** Explains the first request of a long or random run that has no answer. */
export function firstUnanswered(cluster: Store): Cause {
  const asked = cluster.operations.find(({ answered, abandoned }) => !answered && !abandoned);
  return asked && (whyOpen(cluster, asked) ?? withoutResult(cluster, asked));
}

function whyOpen(cluster: Store, asked: Asked): Finding | undefined {
  const { request } = asked;
  if (!('key' in request)) return notAppendedAgain(cluster, asked);
  const shard = shardOf(request.key);
  return (
    droppedRequest(cluster, asked) ?? stuckMove(cluster, shard) ?? notAtOwner(cluster, asked, shard)
  );
}

/** Finds a master that has a request open, and appends nothing any more. */
function notAppendedAgain(cluster: Store, asked: Asked): Finding | undefined {
  const { node, id, invokedAtMs } = asked;
  const last = entries(cluster, alone(node)).at(-1);
  if (last === undefined || last.atMs < invokedAtMs) {
    return {
      sentence: `${node} has appended nothing since it got ${id}`,
      at: asked,
      advice:
        'Make the tests of part A pass in their order. A master appends each request to the log, and responds when it comes back in onEntry.',
      // In part A, the advice of the test says more.
      isCertain: cluster.nodesOf('server').length > 0,
    };
  }
  if (isRecent(cluster, last)) return undefined;
  const silence = `${node} has ${id} open, and has appended nothing${toldSince(cluster, last)}`;
  const again =
    'An entry may be lost. Keep every open request, queries too, and append it again in onTick until it comes out of the log.';
  const read = arrivals(cluster, alone(LOG), alone(node)).findLast(
    ({ event }) => event > last.event,
  );
  if (read === undefined) {
    return {
      sentence: `${silence}. No entry has reached it since`,
      at: last,
      advice: again,
      isCertain: true,
    };
  }
  return {
    sentence: `${silence}. It last got entries at #${read.event}`,
    at: read,
    advice: `If the request has come out of the log, find the way through onEntry that does not respond. ${again}`,
    isCertain: isLost(cluster, last),
  };
}

/** Finds a request that came while its client had others open, and that the client has passed over. */
function droppedRequest(cluster: Store, at: Asked): Finding | undefined {
  const { node, id, invokedAtMs } = at;
  const own = cluster.operations.filter((other) => other.node === node);
  const overlapping = own.filter((other) => (other.answeredAtMs ?? -1) > invokedAtMs);
  const answer = cluster.responses((act) => act.node === node).at(-1);
  const sent = cluster.sent((act) => act.node === node).at(-1);
  if (overlapping.length === 0 || answer === undefined || (sent?.event ?? 0) >= answer.event)
    return undefined;
  return {
    sentence: `${node} had ${id} and ${answer.id} open at once. It answered ${answer.id} at #${answer.event}, and has sent nothing since`,
    at: answer,
    advice:
      'A request may arrive before the last one is answered. Keep all open requests in a queue without a limit, and begin the next one after each answer.',
    isCertain: true,
  };
}

/** The group that has begun to serve a shard last, with that output. */
function ownerOf(
  cluster: Store,
  shard: number,
): { readonly act: OutputAct<ShardedStore, 'serves'>; readonly owner: Party } | undefined {
  const served = cluster.outputs('serves').filter(({ data }) => data.shard === shard);
  const latest = Math.max(...served.map(({ data }) => data.number));
  const act = served.find(({ data }) => data.number === latest);
  return act && { act, owner: group(cluster, groupOf(act.node)) };
}

/** Finds the reason why a command does not come to a server that has its shard. */
function notAtOwner(cluster: Store, { node }: Asked, shard: number): Finding | undefined {
  const found = ownerOf(cluster, shard);
  const attempt = cluster.sent((act) => act.node === node).at(-1);
  // The harness knows the timers, so it has more to say of a client that has stopped sending.
  if (found === undefined || !isRecent(cluster, attempt)) return undefined;
  const { act, owner } = found;
  const [client, masters] = [alone(node), group(cluster, MASTERS)];
  const serves = `${owner.name} began to serve shard ${shard} in configuration ${act.data.number} (#${act.event})`;
  const last = messages(cluster, client, owner).at(-1);
  if (isRecent(cluster, last) || isRecent(cluster, act)) {
    const step = forgetful(cluster, owner) ?? keepsToOne(cluster, client, owner);
    return step && { ...step, isCertain: true };
  }
  const silence = `${serves}, but ${node} has sent nothing to ${owner.name}${toldSince(cluster, last)}`;
  const stubborn = keepsToOne(cluster, client, masters);
  if (stubborn !== undefined)
    return { ...stubborn, sentence: `${silence}. ${stubborn.sentence}`, isCertain: true };
  const question = messages(cluster, client, masters).at(-1);
  if (!isRecent(cluster, question)) {
    return {
      sentence: `${silence}. It has not asked a master${toldSince(cluster, question)}`,
      at: attempt,
      advice:
        'When a client gets no answer or a refusal, it asks the masters for the latest configuration again.',
      isCertain: true,
    };
  }
  const reply = arrivals(cluster, masters, client).at(-1);
  if (!isRecent(cluster, reply)) {
    return {
      sentence: `${silence}. It asks the masters, and none answers`,
      at: question,
      advice: 'Let a master answer each question of a client with its latest configuration.',
    };
  }
  return {
    sentence: `${silence}. It still hears from ${reply?.from} (#${reply?.event})`,
    at: reply,
    advice:
      'Look at the configuration in that message. If it is an old one, ask the masters in turn, and let each answer with its latest. If not, the client has to take it (compare the numbers as numbers), and to look the group up in it for each try.',
    isCertain: true,
  };
}

/** Whether the last message of a server to a client was sent at once when a message of that client arrived. */
function isRefusedAtOnce(cluster: Store, { node }: Asked): boolean {
  const servers = cluster.nodesOf('server');
  const reply = cluster.sent((act) => act.to === node && servers.includes(act.node)).at(-1);
  return (
    isRecent(cluster, reply) &&
    cluster.delivered(({ event, from }) => event === reply?.event && from === node).length > 0
  );
}

/** Says whether the group of a shard replies to the client that keeps asking it. */
function withoutResult(cluster: Store, { node, request }: Asked): Finding | undefined {
  const owner = 'key' in request ? ownerOf(cluster, shardOf(request.key))?.owner : undefined;
  const command = owner && arrivals(cluster, alone(node), owner).at(-1);
  if (owner === undefined || !isRecent(cluster, command)) return undefined;
  const reaches = `${node} reaches ${owner.name}, which has output 'serves' for the shard`;
  const reply = arrivals(cluster, owner, alone(node)).at(-1);
  // A client that keeps to one server may have chosen one that is cut off from the log.
  const isCertain = owner.nodes.every((server) =>
    isRecent(cluster, arrivals(cluster, alone(node), alone(server)).at(-1)),
  );
  if (!isRecent(cluster, reply)) {
    return {
      sentence: `${reaches}. ${command?.node} got its last message at #${command?.event}, and nothing comes back`,
      at: command,
      advice:
        'Append a command each time that it arrives: its entry may have been lost. When it comes out of the log, answer it, also if it is a repeated one. Compare the numbers of commands as numbers. If the server takes this command for an old one, look at the client: its numbers have to keep rising, also in a new configuration.',
      isCertain,
    };
  }
  return {
    sentence: `${reaches}, and does not take its reply (#${reply?.event}) as the answer`,
    at: reply,
    advice: `Look at that reply. If it is a refusal, find out why ${reply?.from} does not serve this command. If it is a result, find the condition under which ${node} drops it: an empty result is an answer, too.`,
    isCertain,
  };
}
