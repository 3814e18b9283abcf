// Part B: after a restart, a replica names a vote with a higher ballot than it has saved.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { isSame, type Part, partsAround } from './contents.ts';
import { crashBetween } from './restarts.ts';

/** The only field in which two records differ, if it is a number that has grown. */
function raisedField(saved: Part, named: Part): string | undefined {
  const [key, ...more] = Object.keys({ ...saved, ...named }).filter(
    (one) => !isSame(saved[one], named[one]),
  );
  if (key === undefined || more.length > 0) return undefined;
  const [was, now] = [saved[key], named[key]];
  return typeof was === 'number' && typeof now === 'number' && now > was ? key : undefined;
}

export const raisedVote: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  if (kind !== 'invariant') return undefined;
  const slot = cluster.outputs().find((act) => act.event === event)?.data.slot;
  const inSlot = cluster.outputs().filter(({ data }) => data.slot === slot);
  for (const asked of cluster.delivered()) {
    const { node } = asked;
    const vote = inSlot.findLast((act) => act.node === node && act.event <= asked.event);
    if (vote?.output !== 'accepted') continue;
    const crash = crashBetween(cluster, node, vote.event, asked.event);
    if (crash === undefined) continue;
    const sent = cluster.sent((act) => act.event === asked.event);
    // A replica that turns to others is a leader, and proposes an old value in its own ballot by right.
    if (sent.some(({ to }) => to !== asked.from)) continue;
    const saved = cluster.acts.flatMap((act) =>
      act.kind === 'wrote' && act.node === node && act.event <= asked.event
        ? partsAround(act.value, vote.data).map((part) => ({ part, event: act.event }))
        : [],
    );
    for (const at of sent) {
      for (const named of partsAround(at.message, vote.data)) {
        if (saved.some(({ part }) => isSame(part, named))) continue;
        for (const { part } of saved.filter((one) => one.event === vote.event)) {
          const key = raisedField(part, named);
          if (key === undefined) continue;
          const field = Array.isArray(part) ? 'the number' : key;
          return {
            sentence: `${node} saved its vote for ${valueText(vote.data.command)} with ${field} ${String(part[key])} at #${vote.event}, and crashed at #${crash.event}. After its restart it named that vote with ${field} ${String(named[key])} at #${at.event}, though it had not voted in that slot again`,
            advice:
              'A vote keeps the ballot in which it was cast. Load each vote with its saved ballot in onStart, and name that ballot in a promise. With the promised ballot in its place, an old vote can win against the chosen value.',
          };
        }
      }
    }
  }
  return undefined;
};
