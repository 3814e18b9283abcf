// Part B: a replica gives a request the slot in which it has accepted the chosen value of another leader.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { failedSlot } from './failed-slot.ts';
import { crashBetween } from './restarts.ts';

const STEP_DOWN =
  'A leader that promises or accepts a higher ballot gives up its own, and proposes nothing until it has new promises.';
const OWN_VOTES =
  'A candidate that counts its own promise also counts its own votes: it proposes them again, and puts new commands behind them.';

export const foreignVoteReplaced: Explainer<ReplicatedLog> = (cluster, violation) => {
  const { votes, claims } = failedSlot(cluster, violation);
  const [claim] = claims;
  if (claim === undefined) return undefined;
  const value = valueText(claim.data.command);
  const [first] = votes.filter(({ data }) => valueText(data.command) === value);
  for (const at of votes.filter(({ data }) => valueText(data.command) !== value)) {
    const own = votes.findLast((act) => act.node === at.node && act.event < at.event);
    if (own === undefined || valueText(own.data.command) !== value) continue;
    const [request] = cluster.delivered((act) => act.event === at.event);
    if (request === undefined || !cluster.nodesOf('client').includes(request.from)) continue;
    if (first?.node === at.node) continue;
    const crash = crashBetween(cluster, at.node, own.event - 1, at.event);
    const crashed = crash === undefined ? '' : ` and its crash at #${crash.event}`;
    return {
      sentence: `At #${at.event}, ${at.node} gave that slot to a request of ${request.from}, after its vote of #${own.event}${crashed}`,
      at,
      advice:
        crash === undefined
          ? `${STEP_DOWN} ${OWN_VOTES}`
          : `${OWN_VOTES} After a restart it needs them from the disk: look at the writes of #${own.event}, and at onStart.`,
    };
  }
  return undefined;
};
