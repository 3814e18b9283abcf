// Explains a command that never gets its answer, although later ones of its client have.

import type { StopExplainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { commandsOf } from '../history.ts';
import { ANSWER_WITHIN_MS } from '../store.ts';
import { told } from '../told.ts';
import { isRecent } from './traffic.ts';
import { carries, readingsOf } from './write-trail.ts';

/** For scenes with one client, one shard, and a key of its own for each command. */
export const overtakenCommand: StopExplainer<ShardedStore> = (cluster) => {
  const commands = commandsOf(cluster);
  const open = commands.find(({ answered }) => !answered);
  if (open === undefined || cluster.nowMs - open.invokedAtMs < ANSWER_WITHIN_MS) return undefined;
  if (isRecent(cluster, cluster.responses().at(-1))) return undefined;
  const later = commands.slice(commands.indexOf(open)).filter(({ answered }) => answered);
  if (later.length === 0) return undefined;
  const readings = readingsOf(cluster, open, Infinity);
  const own = readings.find(({ entry }) => carries(entry, open));
  const [at] = cluster.delivered(({ event }) => event === own?.event);
  for (const { event, entry } of readings.slice(0, own ? readings.indexOf(own) : 0)) {
    const ahead = later.find((one) => carries(entry, one));
    if (ahead === undefined || at === undefined) continue;
    return {
      sentence: `${told(open.request)} of ${open.node} first came out of the log at #${at.event}, after its later command ${told(ahead.request)} (#${event}). It has no answer`,
      at,
      advice:
        'A server that keeps only the last number of a client takes an overtaken command for an old copy. Let the client have one command under way for each shard, or keep each answer until the client has it.',
    };
  }
  return undefined;
};
