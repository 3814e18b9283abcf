// Part B: a leader has learned the value that a higher ballot chose, and a follower still takes its proposal for chosen.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';

export const vouchedAfterAnotherValue: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  const [arrival] = cluster.delivered((act) => act.event === event);
  if (kind !== 'invariant' || arrival === undefined) return undefined;
  const { from, sentBy } = arrival;
  const claims = [...cluster.outputs('chosen'), ...cluster.outputs('applied')];
  for (const at of claims.filter((act) => act.event === event)) {
    const { slot, command } = at.data;
    const known = claims.find(
      (act) => act.node === from && act.data.slot === slot && act.event <= sentBy,
    );
    if (known === undefined || valueText(known.data.command) === valueText(command)) continue;
    return {
      sentence: `${from} had learned at #${known.event} that slot ${slot} holds ${valueText(known.data.command)}. It went on, and its message of #${sentBy} made ${at.node} take ${valueText(command)} for chosen`,
      at,
      advice:
        'A message that says "chosen up to this slot" vouches for the votes of its ballot, also if it is a request to accept. So a leader gives up when it learns a value that it has not proposed for that slot, also if it has only collected a command for the slot or has not used it yet. Or it sends the chosen values themselves.',
    };
  }
  return undefined;
};
