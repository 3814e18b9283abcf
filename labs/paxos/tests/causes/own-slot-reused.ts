// Part B: a leader gives a request the slot in which it has accepted another value.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { failedSlot } from './failed-slot.ts';
import { crashBetween } from './restarts.ts';

export const ownSlotReused: Explainer<ReplicatedLog> = (cluster, violation) => {
  const { votes } = failedSlot(cluster, violation);
  for (const at of votes) {
    const [request] = cluster.delivered((act) => act.event === at.event);
    if (request === undefined || !cluster.nodesOf('client').includes(request.from)) continue;
    const own = votes.findLast((act) => act.node === at.node && act.event < at.event);
    if (own === undefined || valueText(own.data.command) === valueText(at.data.command)) continue;
    if (crashBetween(cluster, at.node, own.event - 1, at.event) !== undefined) continue;
    return {
      sentence: `${at.node} had accepted ${valueText(own.data.command)} for slot ${at.data.slot} at #${own.event}, and gave that slot to a request of ${request.from} at #${at.event}`,
      at,
      advice:
        'Each new command takes a slot behind all that are in use. A new leader first finds its next slot from the promises, its own too. Only then does it propose the commands that have waited.',
    };
  }
  return undefined;
};
