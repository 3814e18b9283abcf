// Part G. One group passes a configuration over, and another one waits for ever for a shard of that move.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groupOf, MASTER, type WhichConfiguration } from '../../given.ts';

export const skippedConfiguration: Explainer<Transactions> = (cluster, violation) => {
  if (violation.kind !== 'stalled') return undefined;
  const assigned = cluster.operations.flatMap(({ request }) =>
    request.kind === 'assign' ? [JSON.stringify(request.shards)] : [],
  );
  for (const server of cluster.nodesOf('server')) {
    const group = groupOf(server);
    const log = cluster.delivered(({ node, from }) => node === 'l1' && groupOf(from) === group);
    const entries = assigned.map((shards) =>
      log.find(({ message }) => JSON.stringify(message).includes(shards)),
    );
    for (const [before, entry] of entries.entries()) {
      if (before === 0 || entry === undefined) continue;
      const untilEvent = entries[before - 1]?.event ?? Infinity;
      const at = cluster
        .sent(
          ({ node, to, event }) =>
            node === server && to === MASTER && event > entry.event && event < untilEvent,
        )
        .find(({ message }) => (message as WhichConfiguration).number === before + 2);
      if (at === undefined) continue;
      return {
        sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. Configuration ${before + 1} came into the log of ${group} in #${entry.event}. ${server} asked for number ${before + 2} in #${at.event}, while that log lacked configuration ${before}`,
        isWhole: true,
        at,
        advice:
          'Take a configuration only in onEntry, and only if it is the next one: skip none, and never go back. Ask for the number after the present one.',
      };
    }
  }
  return undefined;
};
