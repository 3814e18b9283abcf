// Explains a failure by a server that took a shard or a configuration over without its log, or a second time.

import type { Explainer, OutputAct } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import type { Store } from '../store.ts';

type Change = OutputAct<ShardedStore, 'serves' | 'stops'>;

/** The shard of the command that a client answered in an event. */
function shardAnswered(cluster: Store, event: number | undefined): number | undefined {
  const [answer] = cluster.responses((act) => act.event === event);
  const command = commandsOf(cluster).find(({ id }) => id === answer?.id);
  return command && shardOf(command.request.key);
}

/** Each output of a server, after its previous one for the same shard since its start. */
function* successiveChanges(cluster: Store): Generator<readonly [Change, Change]> {
  const latest = new Map<string, Map<number, Change>>();
  for (const act of cluster.acts) {
    if (act.kind === 'started') latest.set(act.node, new Map());
    if (act.kind !== 'output' || act.output === 'configuration') continue;
    const previous = latest.get(act.node)?.get(act.data.shard);
    if (previous !== undefined) yield [previous, act];
    latest.get(act.node)?.set(act.data.shard, act);
  }
}

/** Finds a server that began to serve the shard of a wrong answer on a message that is not from its log. */
export const servedWithoutLog: Explainer<ShardedStore> = (cluster, { kind, event }) => {
  if (kind !== 'expectation') return undefined;
  const shard = shardAnswered(cluster, event);
  for (const at of cluster.outputs('serves').filter(({ data }) => data.shard === shard)) {
    const [message] = cluster.delivered((act) => act.event === at.event);
    if (message === undefined || message.from === LOG) continue;
    return {
      sentence: `At #${at.event}, ${at.node} began to serve shard ${shard} on a message of ${message.from}, and not on an entry of its log`,
      at,
      advice:
        'Append a configuration or the data of a shard, and take them over in onEntry only. Otherwise a server begins at another place in the log than its partner, or than it did before a restart.',
    };
  }
  return undefined;
};

/** Finds a server that began to serve the shard of a wrong answer twice in one move, with a write under way in between. */
export const servedTwice: Explainer<ShardedStore> = (cluster, { kind, event }) => {
  if (kind !== 'expectation') return undefined;
  const shard = shardAnswered(cluster, event);
  const writes = commandsOf(cluster).filter(
    ({ request }) => request.kind !== 'get' && shardOf(request.key) === shard,
  );
  for (const [first, at] of successiveChanges(cluster)) {
    const { number } = at.data;
    if (at.data.shard !== shard || at.output !== 'serves' || first.data.number !== number) continue;
    if (
      !writes.some(
        ({ invokedAtMs, answeredAtMs = Infinity }) =>
          invokedAtMs <= at.atMs && answeredAtMs >= first.atMs,
      )
    )
      continue;
    return {
      sentence: `${at.node} output 'serves' for shard ${shard} in configuration ${number} at #${first.event}, and again ${at.event === first.event ? 'in the same event' : `at #${at.event}`}`,
      at,
      advice:
        'An entry may come out of the log twice. If the server takes the shard over again, it undoes the writes in between. Check in onEntry that the group still waits for the shard, and that a configuration is the next one.',
    };
  }
  return undefined;
};
