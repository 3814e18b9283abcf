// Explains a second value for a slot of part D: a leader went on with the promises of the old members.

import type { Finding, Violation } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { crashBetween } from './restarts.ts';
import { changeBefore, membersOf } from './slot-members.ts';

export function ledOnOldPromises(
  cluster: LogCluster,
  { kind }: Violation,
): Finding<ReplicatedLog> | undefined {
  if (kind !== 'invariant') return undefined;
  const claims = new Map(
    cluster
      .outputs('chosen')
      .toReversed()
      .map((act) => [act.data.slot, act]),
  );
  const votes = cluster.outputs('accepted');
  for (const rival of cluster.outputs('chosen')) {
    const { slot, command } = rival.data;
    const [claim, value] = [claims.get(slot), valueText(command)];
    if (claim === undefined || valueText(claim.data.command) === value) continue;
    const proposal = votes.find(
      ({ data }) => data.slot === slot && valueText(data.command) === value,
    );
    if (proposal?.node !== rival.node || cluster.happenedBefore(claim, proposal)) return undefined;
    const { node, event } = proposal;
    const changed = changeBefore(cluster, slot)?.data.slot;
    const change = cluster
      .outputs('applied')
      .find((act) => act.node === node && act.data.slot === changed && act.event <= event);
    if (change === undefined || crashBetween(cluster, node, change.event, event) !== undefined)
      return undefined;
    const heard = cluster
      .delivered((act) => act.node === node && act.event >= change.event && act.event <= event)
      .map(({ from }) => from);
    const members = membersOf(cluster, slot);
    const reached = members.filter((member) => member === node || heard.includes(member));
    if (reached.length >= majority(members.length)) return undefined;
    return {
      sentence: `${node} applied the change to ${members.join(' ')} at #${change.event}, and proposed ${value} at #${event}. In between it heard no majority of these members`,
      at: proposal,
      rule: 'only a single value is chosen for a slot',
      advice:
        'Behind a change, a leader needs the promises of a majority of the new members: they may have chosen the next slot already. Stop proposing in the handler that applies the change, because a request can arrive before any timer fires. That also holds if another replica tells you of the change, or if you apply it while you collect promises. Then ask the new members for promises, and count those of members against a majority of their present number. An earlier promise counts only with all the votes that it named.',
    };
  }
  return undefined;
}
