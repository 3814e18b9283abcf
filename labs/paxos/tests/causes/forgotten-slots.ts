// Part B: a restart has made a replica forget a chosen slot.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { failedSlot } from './failed-slot.ts';
import { crashBetween } from './restarts.ts';
import { deletionsOf, gapOf, holdsSlot, writesOf } from './slot-deletions.ts';

/** The replica has applied nothing since a crash, and had saved only a vote for its last command. */
export const choiceNotSaved: Explainer<ReplicatedLog> = (cluster, violation) => {
  if (violation.kind !== 'stalled') return undefined;
  const { goal } = violation;
  const own = cluster.outputs('applied').filter(({ node }) => goal.startsWith(`${node} `));
  const last = Math.max(...own.map(({ data }) => data.slot));
  const at = own.findLast(({ data }) => data.slot === last);
  const crash = at && crashBetween(cluster, at.node, at.event, Infinity);
  if (at === undefined || crash === undefined) return undefined;
  const since =
    cluster.outputs('chosen').findLast(({ node, data }) => node === at.node && data.slot === last)
      ?.event ?? at.event;
  // A write of the same event may be a bare mark. A later one may be the store, or the number of the last chosen slot.
  const isSaved = writesOf(cluster, at.node).some(
    (write) =>
      write.value !== undefined &&
      write.event >= Math.min(since, at.event) &&
      write.event < crash.event &&
      ([since, at.event].includes(write.event) ||
        holdsSlot(write, at.data) ||
        JSON.stringify(write.value).includes(JSON.stringify(at.data.result))),
  );
  if (isSaved) return undefined;
  return {
    sentence: `${at.node} applied slot ${last} at #${at.event}, and wrote nothing in that event. No later write holds that command or its result. It crashed at #${crash.event}, and has not applied that slot again`,
    at,
    advice: `Save that a slot is chosen before you say that you have it, also if you learned that as the leader: a saved vote does not tell. Once all replicas have said so, they delete the slot, and nobody can send it again. If ${at.node} saves that in another way, check that onStart reads it.`,
  };
};

/** A replica has applied and deleted a slot. After a restart, it is the first to vote for another value there. */
export const placeForgotten: Explainer<ReplicatedLog> = (cluster, violation) => {
  const { said, votes } = failedSlot(cluster, violation);
  const first = said.find(({ output }) => output === 'applied');
  if (first === undefined) return undefined;
  const { slot, command } = first.data;
  const at = votes.find(
    ({ event, data }) => event > first.event && valueText(data.command) !== valueText(command),
  );
  // A follower votes for whatever its leader asks. The leader turns to several replicas.
  const asked = new Set(cluster.sent(({ event }) => event === at?.event).map(({ to }) => to));
  if (at === undefined || asked.size < 2) return undefined;
  const deletion = deletionsOf(cluster, at.node, first.data).find(({ isLast }) => isLast)?.at;
  const crash = deletion && crashBetween(cluster, at.node, deletion.event, at.event);
  const own = said.find(({ node, output }) => node === at.node && output === 'applied');
  if (!deletion || !crash || own === undefined || own.event > deletion.event) return undefined;
  return {
    sentence: `${at.node} applied slot ${slot} at #${own.event}, deleted it at #${deletion.event}, and crashed at #${crash.event}. At #${at.event} it proposed ${valueText(at.data.command)} there`,
    at,
    advice:
      'Save the store together with the last slot that it contains, before you delete slots, and read both in onStart. A new leader proposes only for later slots: no promise names a deleted one.',
  };
};

/** The others have the slot in their stores, and have not sent it since their restart. */
export const slotNotLoaded: Explainer<ReplicatedLog> = (cluster, violation) => {
  const gap = violation.kind === 'stalled' ? gapOf(cluster, violation) : undefined;
  if (gap === undefined) return undefined;
  const { behind, chosen } = gap;
  const applied = cluster.outputs('applied');
  const crashes = applied
    .filter(({ data }) => data.slot === chosen.data.slot)
    .map(({ node, event }) => crashBetween(cluster, node, event, Infinity));
  if (crashes.includes(undefined)) return undefined;
  const crash = crashes.find((one) =>
    applied.some(({ node, event }) => node === one?.node && event > one.event),
  );
  const arrivals = cluster.delivered(({ node }) => node === behind);
  const brings = (said: typeof chosen): boolean =>
    arrivals.some(({ message }) => partsAround(message, said.data).length > 0);
  // The code may send commands in another form.
  if (crash === undefined || brings(chosen) || !applied.some(brings)) return undefined;
  const { node, event } = crash;
  return {
    sentence: `${node} applied slot ${chosen.data.slot}, crashed at #${event}, and has applied later slots since. No message has brought ${behind} ${valueText(chosen.data.command)} of that slot`,
    at: cluster.acts.find(
      (act) => act.kind === 'started' && act.node === node && act.event > event,
    ),
    advice: `Check that onStart loads each chosen slot that is on the disk, also those that the saved store contains: ${behind} still needs them. If it does, check that a leader sends ${behind} the slots from the first one that it lacks, also those of an earlier leader.`,
  };
};
