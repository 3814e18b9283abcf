// Part B: a value was saved, and then left a disk too early or did not reach a new leader.

import type { Act, Explainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog, SlotValue } from '../../contract.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';

/** So many right slots in a row show that the leader reads promises. */
const MANY_SLOTS = 8;

/** The write that took the last copy of a command off a disk. Undefined if the disk still shows it, or never has. */
export function removalOf(
  cluster: LogCluster,
  node: NodeId,
  { command }: SlotValue,
): Act<ReplicatedLog> | undefined {
  if (command === null || !('value' in command)) return undefined;
  const words = [command.kind, command.key, command.value].map((word) => JSON.stringify(word));
  const keys = new Set<string>();
  let removal: Act<ReplicatedLog> | undefined;
  for (const act of cluster.acts) {
    if (act.kind !== 'wrote' || act.node !== node) continue;
    const text = JSON.stringify(act.value ?? null);
    if (words.every((word) => text.includes(word))) keys.add(act.key);
    else if (keys.delete(act.key)) removal = act;
  }
  return keys.size === 0 ? removal : undefined;
}

/** A replica removed its vote for the contested slot while it voted for an earlier one. */
export const erasedVote: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  if (kind !== 'invariant') return undefined;
  const slot = cluster.outputs().findLast((act) => act.event === event)?.data.slot;
  const votes = cluster.outputs('accepted');
  for (const vote of votes.filter(({ data }) => data.slot === slot)) {
    const at = removalOf(cluster, vote.node, vote.data);
    const cast = votes.filter((act) => act.event === at?.event).map(({ data }) => data.slot);
    if (at === undefined || cast.length === 0 || Math.max(...cast) >= vote.data.slot) continue;
    return {
      sentence: `${vote.node} accepted ${valueText(vote.data.command)} at #${vote.event}. It took that vote off its disk at #${at.event}, when it voted for slot ${cast[0]}`,
      at,
      advice:
        'Unlike a follower of Raft, an acceptor never cuts off the end of its log. A new vote replaces only the vote of its own slot.',
    };
  }
  return undefined;
};

/** The test waits for a replica, and the others have deleted the first slot that it lacks. */
export const deletedTooEarly: Explainer<ReplicatedLog> = (cluster, violation) => {
  if (violation.kind !== 'stalled') return undefined;
  const behind = cluster.nodesOf('replica').find((node) => violation.goal.startsWith(`${node} `));
  if (behind === undefined) return undefined;
  const applied = cluster.outputs('applied');
  const own = applied.filter(({ node }) => node === behind);
  const last = own.reduce((most, { data }) => Math.max(most, data.slot), -Infinity);
  // A replica that has lost applied slots in a crash has another mistake.
  if (own.length > 0 && own.at(-1)?.data.slot !== last) return undefined;
  const missed = applied.find(({ data }) => data.slot > last);
  if (missed === undefined) return undefined;
  const at = removalOf(cluster, missed.node, missed.data);
  if (at === undefined) return undefined;
  return {
    sentence: `${behind} has never applied slot ${missed.data.slot}, and ${missed.node} took it off its disk at #${at.event}`,
    at,
    advice: `Delete a slot only when every replica has said that it has applied it, without a gap. Your own saved store is no reason, also in onStart. If you delete it sooner, ${behind} needs your whole store, and has to save it.`,
  };
};

/** A new leader took over many slots in one event, and then gave the next chosen slot another value. */
export const shortPromise: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  if (kind !== 'invariant') return undefined;
  const said = cluster.outputs();
  const slot = said.findLast((act) => act.event === event)?.data.slot;
  const inSlot = said.filter(({ data }) => data.slot === slot);
  const chosen = inSlot.find(({ output }) => output === 'chosen');
  if (chosen === undefined) return undefined;
  const at = inSlot.find(({ data }) => valueText(data.command) !== valueText(chosen.data.command));
  if (at === undefined || at.event < chosen.event) return undefined;
  const own = said.filter(({ node }) => node === at.node);
  if (own.find(({ data }) => data.slot === slot) !== at) return undefined;
  const previous = own.find(({ data }) => data.slot === at.data.slot - 1);
  const { size } = new Set(
    own
      .filter((act) => act.event === previous?.event && act.data.slot < at.data.slot)
      .map(({ data }) => data.slot),
  );
  if (size < MANY_SLOTS) return undefined;
  return {
    sentence: `At #${previous?.event}, ${at.node} took over ${size} slots, up to slot ${at.data.slot - 1}. At #${at.event} it gave another value to the next slot, which was chosen at #${chosen.event}`,
    at,
    advice:
      'Look for a limit on the slots that a promise names, or that a new leader takes over. A slot is free only if a majority has named all its votes and chosen values, and none is in that slot. A promise cannot name a deleted slot. If you delete slots that a replica lacks, say in each promise how far you have deleted, also after a restart.',
  };
};
