// Explains a stall of part D: a member has lost slots in a crash, or a change waits for more members than it needs.

import type { Explainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import { told } from '../log-cluster.ts';
import { partsAround } from './contents.ts';
import { crashBetween, mayLackEffects } from './restarts.ts';
import { changeBefore, membersOf } from './slot-members.ts';

const saveFirst = (member: NodeId): string =>
  `Save a chosen value, and that it is chosen, before you say that you have its slot. The others rely on that: they delete the slot, or answer a change. If ${member} has not said so, check that it gets the slot again.`;

/** A running member has applied a command, never saved it, and has applied nothing since its restart. */
export const unsavedSlots: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'stalled' || mayLackEffects(cluster)) return undefined;
  const applied = cluster.outputs('applied');
  const writes = cluster.acts.filter((act) => act.kind === 'wrote');
  for (const member of membersOf(cluster, Infinity).filter((one) => cluster.isUp(one))) {
    const own = applied.filter(({ node }) => node === member);
    const crash = crashBetween(cluster, member, own.at(-1)?.event ?? Infinity, Infinity);
    // A replica votes for a change, and saves it for that reason. So look at the last other command.
    const at = own.findLast(({ data }) => data.command.kind !== 'members');
    if (crash === undefined || at === undefined) continue;
    const holders = writes.filter(({ value }) => partsAround(value, at.data).length > 0);
    // Without any such write, the code saves commands in another form.
    if (holders.length === 0 || holders.some(({ node }) => node === member)) continue;
    const result = JSON.stringify(at.data.result);
    const isInAStore = writes.some(
      ({ node, value }) => node === member && JSON.stringify(value ?? null).includes(result),
    );
    if (isInAStore) continue;
    return {
      sentence: `${member} applied slot ${at.data.slot} at #${at.event}, and saved neither its command nor its result. It crashed at #${crash.event}, and has applied nothing since`,
      at,
      advice: saveFirst(member),
    };
  }
  return undefined;
};

/** A running member has applied the last change, and has neither saved its members since nor applied it again after a crash. */
export const unsavedChange: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'stalled' || mayLackEffects(cluster)) return undefined;
  const members = membersOf(cluster, Infinity);
  const slot = changeBefore(cluster, Infinity)?.data.slot ?? Infinity;
  const names = JSON.stringify(members);
  const writes = cluster.acts.filter(
    (act) => act.kind === 'wrote' && JSON.stringify(act.value ?? null).includes(names),
  );
  // Without any such write, the code saves the members in another form.
  if (writes.length === 0) return undefined;
  for (const member of members.filter((one) => cluster.isUp(one))) {
    const said = cluster
      .outputs()
      .filter((act) => act.node === member && act.output !== 'accepted');
    const at = said.findLast(({ output, data }) => output === 'applied' && data.slot >= slot);
    const learned = said.find(({ data }) => data.slot === slot);
    if (at === undefined || learned === undefined || at.data.slot !== slot) continue;
    const crash = crashBetween(cluster, member, at.event, Infinity);
    const isSaved = writes.some(({ node, event }) => node === member && event >= learned.event);
    if (crash === undefined || isSaved) continue;
    return {
      sentence: `${member} applied the change in slot ${slot} at #${at.event}, and crashed at #${crash.event}. It had not saved the members since it learned of them, and has not applied that slot again`,
      at,
      advice: saveFirst(member),
    };
  }
  return undefined;
};

/** The test waits for the last change. A majority of its members has applied it, and the others have not. */
export const waitsForAll: Explainer<ReplicatedLog> = (cluster, violation) => {
  const change = changeBefore(cluster, Infinity);
  if (violation.kind !== 'stalled' || change === undefined) return undefined;
  const { slot, command } = change.data;
  if (!violation.goal.endsWith(`result } to ${told(command)}`)) return undefined;
  const asked = cluster.operations.findLast(({ request }) => told(request) === told(command));
  if (asked === undefined || asked.invokedAtMs > change.atMs) return undefined;
  const members = membersOf(cluster, Infinity);
  const applied = cluster.outputs('applied').filter(({ data }) => data.slot >= slot);
  const holders = members.filter(
    (member) => cluster.isUp(member) && applied.some(({ node }) => node === member),
  );
  const others = members.filter((member) => !holders.includes(member));
  if (holders.length < majority(members.length) || others.length === 0) return undefined;
  return {
    sentence: `That change is in slot ${slot}. ${holders.join(' and ')} have applied it, and are a majority of the new members`,
    at: change,
    advice: `The answer must not wait for ${others.join(' or ')}. Answer the change, and each copy of it, once a majority of the new members has the log up to its slot. Check that the members say how far they are, that the leader counts itself if it is one of them, and that some replica leads after the change.`,
  };
};
