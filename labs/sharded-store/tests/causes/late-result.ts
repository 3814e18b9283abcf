// Explains a command that was answered too late: says whether the move of its shard or its client took the time.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { isLost } from './traffic.ts';

export const lateResult: Explainer<ShardedStore> = (cluster, { sentence }) => {
  const asked = commandsOf(cluster).find(({ node, invokedAtMs, answeredAtMs }) =>
    sentence.startsWith(`${node} waited ${Math.round((answeredAtMs ?? 0) - invokedAtMs)} ms`),
  );
  if (asked?.answeredAtMs === undefined) return undefined;
  const { node, invokedAtMs, answeredAtMs } = asked;
  const isDuring = ({ atMs }: { readonly atMs: number }): boolean =>
    atMs >= invokedAtMs && atMs <= answeredAtMs;
  const waitedMs = answeredAtMs - invokedAtMs;

  const shard = shardOf(asked.request.key);
  const served = cluster.outputs('serves').filter(({ data }) => data.shard === shard);
  // A server that catches up repeats an output of its group.
  const arrival = served.findLast(
    (act) => isDuring(act) && act === served.find(({ data }) => data.number === act.data.number),
  );
  if (arrival !== undefined && arrival.atMs - invokedAtMs > waitedMs / 2) {
    return {
      sentence: `Shard ${shard} was on its way for ${Math.round(arrival.atMs - invokedAtMs)} ms of that time: ${groupOf(arrival.node)} began to serve it at #${arrival.event}`,
      at: arrival,
      advice:
        'The servers are slow to move a shard while one server of each group is away. Let them repeat their messages about a configuration or a shard in each tick, and turn to the other master or server each time.',
    };
  }

  const sent = cluster.sent((act) => act.node === node && isDuring(act));
  const [pause] = sent
    .map((at, place) => ({ at, ms: at.atMs - (sent[place - 1]?.atMs ?? invokedAtMs) }))
    .toSorted((one, other) => other.ms - one.ms);
  if (pause !== undefined && pause.ms > waitedMs / 5) {
    return {
      sentence: `${node} sent nothing for ${Math.round(pause.ms)} ms before #${pause.at.event}`,
      at: pause.at,
      advice:
        'Retry sooner, say every 100 ms. A command may need several tries: the first master and the first server that the client asks may be away, and the shard may move. If the pause grows, begin each command with the shortest one again.',
    };
  }

  const servers = cluster.nodesOf('server');
  const toServers = sent.filter(({ to }) => servers.includes(to));
  const toMasters = sent.filter(({ to }) => !servers.includes(to));
  for (const tries of [toServers, toMasters]) {
    const turn = tries.findIndex(({ to }) => to !== tries[0]?.to);
    const [first, at] = [tries[0], tries[turn]];
    if (first === undefined || at === undefined || at.atMs - first.atMs <= waitedMs / 3) continue;
    if (!isLost(cluster, first)) continue;
    return {
      sentence: `${node} kept to ${first.to}, which it did not reach, for ${Math.round(at.atMs - first.atMs)} ms. It turned to ${at.to} at #${at.event}`,
      at,
      advice: 'Turn to the other server or master with each retry, or ask all of them.',
    };
  }
  return undefined;
};
