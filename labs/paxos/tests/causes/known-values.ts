// Part B: a replica knew the chosen value of a slot, and then lost it or proposed another one.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { crashBetween } from './restarts.ts';

/** The test waits for a replica that has applied nothing since a crash, and never saved its last command. */
export const appliedNotSaved: Explainer<ReplicatedLog> = (cluster, violation) => {
  if (violation.kind !== 'stalled') return undefined;
  const { goal } = violation;
  const last = cluster.outputs('applied').findLast(({ node }) => goal.startsWith(`${node} `));
  if (last === undefined) return undefined;
  const { slot, command } = last.data;
  const crash = crashBetween(cluster, last.node, last.event, Infinity);
  if (crash === undefined || !('value' in command)) return undefined;
  const writes = cluster.acts.filter(
    (act) => act.kind === 'wrote' && JSON.stringify(act.value ?? null).includes(command.value),
  );
  // If no disk shows the value, the code may save it in another form.
  if (writes.length === 0 || writes.some(({ node }) => node === last.node)) return undefined;
  return {
    sentence: `${last.node} applied slot ${slot} at #${last.event}, and none of its writes holds '${command.value}'. It crashed at #${crash.event}, and has applied nothing since`,
    at: last,
    advice:
      'Save a chosen command before you say that you have applied it, also if you never voted for it. Once all replicas have said so, they delete the slot, and nobody can send it again.',
  };
};

/** A replica got a vote for its old proposal, with a message that it sent when it knew another value to be chosen. */
export const proposedAgainstChosen: Explainer<ReplicatedLog> = (cluster, { kind, event = 0 }) => {
  if (kind !== 'invariant') return undefined;
  const slot = cluster.outputs().find((act) => act.event === event)?.data.slot;
  const votes = cluster
    .outputs('accepted')
    .filter((act) => act.data.slot === slot && act.event <= event);
  const claims = cluster.outputs('chosen').filter(({ data }) => data.slot === slot);
  for (const vote of votes) {
    const value = valueText(vote.data.command);
    const first = votes.find(({ data }) => valueText(data.command) === value);
    const [asked] = cluster.delivered((act) => act.event === vote.event);
    if (asked === undefined || first === undefined || asked.from !== first.node) continue;
    const known = claims.find(({ node }) => node === asked.from);
    if (known === undefined || valueText(known.data.command) === value) continue;
    if (known.event < first.event || known.event >= asked.sentBy) continue;
    if (crashBetween(cluster, known.node, known.event, asked.sentBy) !== undefined) continue;
    // A voter that turns to others has got a promise, and is the leader itself.
    if (cluster.sent((act) => act.event === vote.event && act.to !== asked.from).length > 0)
      continue;
    return {
      sentence: `${known.node} accepted ${value} at #${first.event}, and had taken ${valueText(known.data.command)} for chosen since #${known.event}. Still its message of #${asked.sentBy} made ${vote.node} accept ${value} at #${vote.event}`,
      at: vote,
      rule: 'only a single value is chosen for a slot',
      advice:
        'A replica that knows the chosen value of a slot must propose no other value for it. Check whether it has kept a proposal of an earlier ballot.',
    };
  }
  return undefined;
};
