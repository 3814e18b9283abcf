// Explains a failure of part D: the wrong replicas were counted, or a replica lacks a change of the members.

import type { Finding, OutputAct, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import { type LogCluster, told } from '../log-cluster.ts';
import { crashBetween } from './restarts.ts';
import { changeBefore, membersOf } from './slot-members.ts';
import { valueText } from '../vote-count.ts';

type Cause = Finding<ReplicatedLog>;

/** Finds the first slot that was taken for chosen without a majority of its members. */
export function chosenByOthers(cluster: LogCluster): Cause | undefined {
  const votes = cluster.outputs('accepted');
  if (votes.length === 0) return undefined;
  const known = new Set<number>();
  for (const claim of cluster.outputs('chosen')) {
    const { slot, command } = claim.data;
    if (known.has(slot)) continue;
    known.add(slot);
    const value = valueText(command);
    const voters = votes
      .filter(
        ({ event, data }) =>
          event <= claim.event && data.slot === slot && valueText(data.command) === value,
      )
      .map(({ node }) => node);
    const members = membersOf(cluster, slot);
    const counted = members.filter((member) => member === claim.node || voters.includes(member));
    if (counted.length >= majority(members.length)) continue;
    return {
      sentence: `${claim.node} took ${value} for chosen in slot ${slot} at #${claim.event}. The members for that slot are ${members.join(' ')}, and ${counted.length === 0 ? 'none' : `only ${counted.join(' and ')}`} of them had accepted it`,
      at: claim,
      rule: 'a command is chosen by a majority of the members of its slot',
      advice: whyMiscounted(cluster, claim),
    };
  }
  return undefined;
}

function whyMiscounted(
  cluster: LogCluster,
  { node, event, data }: OutputAct<ReplicatedLog, 'chosen'>,
): string {
  const count =
    'Count only the votes of members, also where the vote is your own, and compare with a majority of their number.';
  const slot = changeBefore(cluster, data.slot)?.data.slot;
  if (slot === undefined)
    return `${count} The first members are replicasOf(…).slice(0, FIRST_MEMBERS).`;
  // A restart may apply the change again, so the first output counts.
  const applied = cluster
    .outputs('applied')
    .find((act) => act.node === node && act.data.slot === slot && act.event <= event);
  if (applied === undefined) {
    return `${node} had not output 'applied' for the change in slot ${slot}. Any open slot may get a change. So propose for a slot, and repeat a proposal, only when you have applied all slots before it.`;
  }
  const crash = crashBetween(cluster, node, applied.event, event);
  const saved =
    crash === undefined
      ? ''
      : `${node} has restarted since the change in slot ${slot}: save the members with the store, and read them in onStart. Whatever follows from them, such as the size of a majority, has to follow again, and a change that onStart applies counts like any other. `;
  return `${saved}A change sets the members from the next slot on, and a copy of an earlier change sets nothing. ${count}`;
}

/** Explains a second value for a slot, if its replica did not yet know the members of that slot. */
export function countedTooSoon(cluster: LogCluster, { kind }: Violation): Cause | undefined {
  if (kind !== 'invariant') return undefined;
  const claims = cluster.outputs('chosen');
  const first = new Map(
    claims.toReversed().map(({ data }) => [data.slot, valueText(data.command)]),
  );
  const claim = claims.find(({ data }) => first.get(data.slot) !== valueText(data.command));
  const slot = claim && changeBefore(cluster, claim.data.slot)?.data.slot;
  if (claim === undefined || slot === undefined) return undefined;
  const { node, event, data } = claim;
  const applied = cluster
    .outputs('applied')
    .find((act) => act.node === node && act.data.slot === slot);
  // A replica without this output may have got the members with a whole store.
  if (applied === undefined || applied.event <= event) return undefined;
  return {
    sentence: `${node} took ${valueText(data.command)} for chosen at #${event}, before it had applied the change of the members in slot ${slot}`,
    at: claim,
    advice: `${node} did not yet know the members for slot ${data.slot}. Propose for a slot only when you have applied all slots before it. That also holds for a value that a promise names.`,
  };
}

/** Explains a stall by the last change, if it was answered before a majority of its members had it. */
export function answeredEarly(cluster: LogCluster, { kind }: Violation): Cause | undefined {
  const change = changeBefore(cluster, Infinity);
  if (kind !== 'stalled' || change === undefined) return undefined;
  const { slot, command } = change.data;
  const asked = cluster.operations.findLast(({ request }) => told(request) === told(command));
  const [answer] = cluster.responses(({ id }) => id === asked?.id);
  if (answer === undefined) return undefined;
  const members = membersOf(cluster, Infinity);
  const holders = members.filter((member) => hasChange(cluster, member, answer.event));
  if (holders.length >= majority(members.length)) return undefined;
  return {
    sentence: `${answer.node} answered ${told(command)} at #${answer.event}. The change is in slot ${slot}, and ${members.filter((member) => !holders.includes(member)).join(' and ')} did not have the log up to there`,
    at: answer,
    advice:
      'The old members may be switched off after the answer. So answer a change, and each copy of it, only when a majority of the new members has the log up to and including its slot. That also holds after a restart: save the slot of the change with the store and the members.',
  };
}

/** Whether a replica had the log up to the last change by an event. One that is sent a whole store says nothing, and saves the members. */
function hasChange(cluster: LogCluster, replica: NodeId, until: number): boolean {
  const slot = changeBefore(cluster, Infinity)?.data.slot ?? 0;
  const names = JSON.stringify(membersOf(cluster, Infinity));
  const own = cluster.acts.filter(({ node, event }) => node === replica && event <= until);
  const said = own.filter((act) => act.kind === 'output');
  if (said.some(({ output, data }) => output === 'applied' && data.slot >= slot)) return true;
  // A vote is not enough: without the old members, nobody can tell whether its value is chosen.
  const known = new Set(
    said.filter(({ output }) => output !== 'accepted').map(({ data }) => data.slot),
  );
  if (cluster.outputs('applied').every(({ data }) => data.slot > slot || known.has(data.slot)))
    return true;
  const withOutput = new Set(said.map(({ event }) => event));
  return own.some(
    (act) =>
      act.kind === 'wrote' &&
      !withOutput.has(act.event) &&
      JSON.stringify(act.value ?? null).includes(names),
  );
}

/** Explains a stall by a running replica that has voted since the last change, and has not learned of it. */
export function missedChange(cluster: LogCluster, { kind }: Violation): Cause | undefined {
  const change = changeBefore(cluster, Infinity);
  if (kind !== 'stalled' || change === undefined) return undefined;
  const { slot, command } = change.data;
  const knowing = cluster
    .outputs()
    .filter(({ output, data }) => output !== 'accepted' && data.slot >= slot);
  const aware = knowing.find(({ node }) => cluster.isUp(node));
  const vote = cluster
    .outputs('accepted')
    .findLast(
      ({ node, event }) =>
        event > change.event && cluster.isUp(node) && knowing.every((act) => act.node !== node),
    );
  if (vote === undefined || aware === undefined) return undefined;
  const unaware = vote.node;
  return {
    sentence: `${told(command)} is chosen for slot ${slot}, and ${aware.node} has learned that. ${unaware} accepted a value for slot ${vote.data.slot} at #${vote.event}, and has never learned of the change`,
    at: vote,
    advice: `${unaware} still counts the old members. If it leads, it may wait for them for ever. So a replica that knows a chosen slot tells every replica that is behind, also a leader or a candidate. It needs the chosen slots on its disk, so that it can do so after a restart too.`,
  };
}
