// Follows the answer of a client back to the servers.

import type { DeliveredAct, SentAct, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import type { Store } from '../store.ts';
import type { Commanded } from './wrong-result.ts';

export interface AnswerPath {
  /** The message of a server on which the client answered. */
  readonly reply: DeliveredAct<ShardedStore>;
  /** All that servers sent to the client from its request up to that reply, lost messages too. */
  readonly sent: readonly SentAct<ShardedStore>[];
  /** Those of them whose sender did not serve the shard. */
  readonly refusals: readonly SentAct<ShardedStore>[];
}

/** The command whose answer has failed the test. */
export function wronglyAnswered(cluster: Store, { kind, event }: Violation): Commanded | undefined {
  const [answer] = cluster.responses((act) => act.event === event);
  return kind === 'expectation'
    ? commandsOf(cluster).find(({ id }) => id === answer?.id)
    : undefined;
}

export function answerPath(
  cluster: Store,
  { id, node, request, invokedAtMs }: Commanded,
): AnswerPath | undefined {
  const servers = cluster.nodesOf('server');
  const [answer] = cluster.responses((act) => act.id === id);
  const [reply] = cluster.delivered(({ event }) => event === answer?.event);
  if (reply === undefined || !servers.includes(reply.from)) return undefined;
  const sent = cluster.sent(
    (act) =>
      servers.includes(act.node) &&
      act.to === node &&
      act.atMs > invokedAtMs &&
      act.event <= reply.sentBy,
  );
  const refusals = sent.filter(
    (act) => !servesIn(cluster, act.node, shardOf(request.key), act.event),
  );
  return { reply, sent, refusals };
}

/** Whether a server serves a shard at any moment of an event, by its own outputs. */
export function servesIn(cluster: Store, server: NodeId, shard: number, event: number): boolean {
  const last = cluster.acts.findLast(
    (act) =>
      act.node === server &&
      act.event <= event &&
      (act.kind === 'started' ||
        (act.kind === 'output' && act.output !== 'configuration' && act.data.shard === shard)),
  );
  return last?.kind === 'output' && (last.output === 'serves' || last.event === event);
}
