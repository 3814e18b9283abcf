// Explains an error in onEntry by a configuration that takes away a shard which the group does not have yet.

import type { StopExplainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, LOG } from '../../given.ts';
import { configurationsIn } from './move-steps.ts';
import { unfinishedMoves } from './moves.ts';
import { alone, arrivals, group } from './traffic.ts';

export const hastyConfiguration: StopExplainer<ShardedStore> = (cluster, violation) => {
  if (violation.kind !== 'code' || violation.handler !== 'onEntry' || violation.node === undefined)
    return undefined;
  const own = group(cluster, groupOf(violation.node));
  const open = unfinishedMoves(cluster);
  const stored = arrivals(cluster, own, alone(LOG));
  for (const awaited of open.filter(({ from, to }) => from !== null && to === own.name)) {
    const { shard, number } = awaited;
    const away = open.find((one) => one.shard === shard && one.number > number);
    const at =
      away && stored.findLast(({ message }) => configurationsIn(message).includes(away.number));
    if (at === undefined) continue;
    return {
      sentence: `configuration ${away?.number} reached the log of ${own.name}, and takes shard ${shard} from it. ${own.name} still waits for that shard, from configuration ${number}`,
      at,
      advice:
        'A group can give away only data that it has. Take the next configuration in onEntry only when all shards of the present one have come.',
    };
  }
  return undefined;
};
