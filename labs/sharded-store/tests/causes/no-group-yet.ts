// Explains an open command whose client has stopped sending after it heard of configuration 0.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, MASTERS } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { isRecent } from './traffic.ts';

export function stoppedWithoutGroup(
  cluster: Cluster<ShardedStore>,
): StallCause<ShardedStore> | undefined {
  const asked = commandsOf(cluster).find(({ answered }) => !answered);
  if (asked === undefined) return undefined;
  const { node, id } = asked;
  const sent = cluster.sent((act) => act.node === node).at(-1);
  if (sent === undefined || isRecent(cluster, sent)) return undefined;
  const heard = cluster.delivered((act) => act.node === node).at(-1);
  const [made] = cluster.outputs('configuration');
  const silence = `${node} has ${id} open, and has sent nothing since #${sent.event}`;
  if (
    heard === undefined ||
    groupOf(heard.from) !== MASTERS ||
    heard.sentBy >= (made?.event ?? Infinity)
  )
    return undefined;
  return {
    sentence: `${silence}. The last message that it got (#${heard.event}) is from ${heard.from}, which knew of no group yet`,
    at: heard.event > sent.event ? heard : sent,
    advice:
      'A client may get a request before any group has joined. In configuration 0, no shard has a group. Let the client ask the masters again, until its shard has one.',
  };
}
