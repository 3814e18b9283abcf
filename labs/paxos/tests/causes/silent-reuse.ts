// Part B: a leader sends a new command for a slot that it knows to be chosen. It does not vote there, so only a follower shows it.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { failedSlot } from './failed-slot.ts';
import { crashBetween } from './restarts.ts';

export const chosenSlotSentAgain: Explainer<ReplicatedLog> = (cluster, violation) => {
  const { votes, claims } = failedSlot(cluster, violation);
  // The votes that the run seems to lack would lead away from the cause.
  const [failure] = violation.sentence.split('. ');
  for (const vote of votes) {
    const [asked] = cluster.delivered(({ event }) => event === vote.event);
    const [at] = cluster.delivered(({ event }) => event === asked?.sentBy);
    if (at === undefined || !cluster.nodesOf('client').includes(at.from)) continue;
    if (partsAround(at.message, vote.data).length === 0) continue;
    const known = claims.findLast(({ node, event }) => node === at.node && event < at.event);
    if (known === undefined || valueText(known.data.command) === valueText(vote.data.command))
      continue;
    if (crashBetween(cluster, at.node, known.event, at.event) !== undefined) continue;
    return {
      isWhole: true,
      sentence: `${failure}. ${at.node} had learned at #${known.event} that slot ${vote.data.slot} is chosen, and put the request of ${at.from} into it at #${at.event}. ${vote.node} accepted that at #${vote.event}`,
      at,
      advice:
        'Check the slot that a new leader takes for its first command. It comes after every slot that the promises name, and after every slot that the leader has applied: those may be deleted already.',
    };
  }
  return undefined;
};
