// Part G. A group may stop asking the master while it waits for a shard. Its last question is then about a configuration that it has taken.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { FIRST_CONFIGURATION, groupOf, MASTER } from '../../given.ts';
import { groupTraffic } from './group-traffic.ts';

const RECENT_MS = 2000;

export const awaitedShard: Explainer<Transactions> = (cluster, violation) => {
  const [, group, event, wanted] =
    /(g\d) last asked \w+ in #(\d+), for number (\d+)$/.exec(violation.sentence) ?? [];
  const [question] = cluster.sent((act) => act.event === Number(event));
  if (violation.kind !== 'stalled' || question === undefined) return undefined;
  if (question.atMs > cluster.nowMs - RECENT_MS) return undefined;
  const all = [
    FIRST_CONFIGURATION.shards,
    ...cluster.operations.flatMap(({ request }) =>
      request.kind === 'assign' ? [request.shards] : [],
    ),
  ];
  const [before = [], shards = []] = all.slice(Number(wanted) - 1);
  const at = cluster
    .delivered(({ node, from }) => node === 'l1' && groupOf(from) === group)
    .find(({ message }) => JSON.stringify(message).includes(JSON.stringify(shards)));
  const gains = shards.flatMap((owner, shard) =>
    owner === group && before[shard] !== group ? [`shard ${shard} from ${before[shard]}`] : [],
  );
  if (at === undefined || gains.length === 0) return undefined;
  return {
    sentence: `That configuration came into its log in #${at.event}, and gives it ${gains.join(', ')}. ${groupTraffic(cluster, RECENT_MS).sentence}`,
    at,
    advice: `${group} may still wait for a shard. The old group keeps each shard, and the messages of its move are repeated, until that shard is in the log of the new group. Neither the acknowledgement of another shard nor a further entry ends that. If all shards have arrived, ${group} has to ask ${MASTER} for the next configuration.`,
  };
};
