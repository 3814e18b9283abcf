// Explains a stall by a group that has gone back to an old configuration. It need not output anything on the way back.

import type { Explainer, Finding } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import type { Store } from '../store.ts';
import { fieldsIn, valuesIn } from './contents.ts';
import { stopOf, unfinishedMoves } from './moves.ts';
import { alone, arrivals, group, isRecent, type Party } from './traffic.ts';

export const repeatedConfiguration: Explainer<ShardedStore> = (cluster, { kind }) => {
  const [move] = unfinishedMoves(cluster);
  if (kind !== 'stalled' || move === undefined) return undefined;
  const due = stopOf(cluster, move) === undefined ? (move.from ?? move.to) : move.to;
  return wayBack(cluster, group(cluster, due));
};

/** The log of right code has old copies, too. So the group also has to name the old number, with no move to account for it. */
function wayBack(cluster: Store, party: Party): Finding<ShardedStore> | undefined {
  const { name, nodes } = party;
  const log = arrivals(cluster, party, alone(LOG)).flatMap((act) =>
    configurationsIn(act.message).map((number) => ({ act, number })),
  );
  const others = cluster.nodesOf('server').filter((server) => !nodes.includes(server));
  const recent = cluster.sent(
    (act) => nodes.includes(act.node) && others.includes(act.to) && isRecent(cluster, act),
  );
  const stops = cluster.outputs('stops');
  for (const [place, { act, number }] of log.entries()) {
    const later = log.slice(0, place).find((one) => one.number > number);
    const isCopy = log.some(
      (one) => one.number === number && one.act.event < (later?.act.event ?? 0),
    );
    if (later === undefined || !isCopy || stops.some(({ data }) => data.number === number))
      continue;
    const sign = recent.findLast(({ message }) =>
      fieldsIn(message).some(
        ([field, value]) => value === number && /num|conf/i.test(field) && !/shard/i.test(field),
      ),
    );
    if (sign === undefined) continue;
    return {
      sentence: `The log of ${name} got configuration ${number} again at #${act.event}, behind configuration ${later.number} (#${later.act.event}). ${sign.node} still sends the number ${number} to ${sign.to}, although no group has given a shard away in that configuration`,
      at: sign,
      advice: `An old entry may come out of the log again. If ${name} goes back to it, it waits for shards that no group will send. Take a configuration in onEntry only if it is the next one: a check before append is not enough.`,
    };
  }
  return undefined;
}

/** The numbers of the configurations in a message. */
function configurationsIn(message: unknown): readonly number[] {
  return valuesIn(message).flatMap((value) =>
    typeof value === 'object' &&
    value !== null &&
    'groups' in value &&
    'number' in value &&
    typeof value.number === 'number'
      ? [value.number]
      : [],
  );
}
