// Part G. A group asks the master for one configuration after another, although a shard of an earlier one cannot have arrived.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { FIRST_CONFIGURATION, groupOf, MASTER, type WhichConfiguration } from '../../given.ts';

export const earlyConfiguration: Explainer<Transactions> = (cluster, { kind, advice }) => {
  if (kind !== 'stalled' || advice?.startsWith('Look whether the shard') !== true) return undefined;
  const made = cluster.acts.flatMap((act) =>
    act.kind === 'requested' && act.request.kind === 'assign'
      ? { event: act.event, shards: act.request.shards }
      : [],
  );
  const all = [{ event: 0, shards: FIRST_CONFIGURATION.shards }, ...made];
  const servers = cluster.nodesOf('server');
  const between = cluster.delivered(
    ({ from, node }) => servers.includes(from) && servers.includes(node),
  );
  for (const at of cluster.sent(({ node, to }) => to === MASTER && servers.includes(node))) {
    const group = groupOf(at.node);
    const taken = ((at.message as WhichConfiguration).number ?? 0) - 1;
    const [before, gained] = [all[taken - 2], all[taken - 1]];
    if (before === undefined || gained === undefined) continue;
    const hasHeard = (owner: string) => {
      const [told] = cluster.delivered(
        ({ from, node, event }) =>
          from === MASTER &&
          servers.includes(node) &&
          groupOf(node) === owner &&
          event > gained.event,
      );
      return between.some(
        ({ from, node, event, sentBy }) =>
          groupOf(from) === owner &&
          groupOf(node) === group &&
          sentBy >= (told?.event ?? Infinity) &&
          event < at.event,
      );
    };
    const shard = before.shards.findIndex(
      (owner, one) => owner !== group && gained.shards[one] === group && !hasHeard(owner),
    );
    if (shard < 0) continue;
    const owner = before.shards[shard];
    return {
      sentence: `${at.node} asked for configuration ${taken + 1} in #${at.event}, as if ${group} had taken number ${taken}. But number ${taken - 1} gives it shard ${shard} of ${owner}, and that shard cannot have arrived by then`,
      at,
      advice:
        'A group takes the next configuration only when all shards of the present one have arrived. Check that in onEntry. Otherwise it may have to hand over a shard that it does not have.',
    };
  }
  return undefined;
};
