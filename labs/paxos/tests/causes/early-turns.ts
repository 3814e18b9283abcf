// Explains a failure of part E by a command that was applied or answered too early.

import type { Finding, Violation } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import { type LogCluster, told } from '../log-cluster.ts';
import { mayLackEffects } from './restarts.ts';

export function appliedTooEarly(
  cluster: LogCluster,
  { kind, event = 0 }: Violation,
): Finding<ReplicatedLog> | undefined {
  if (kind === 'stalled') return undefined;
  const needed = majority(cluster.nodes.length);
  for (const applied of cluster.outputs('applied').filter((act) => act.event <= event)) {
    const name = told(applied.data.command);
    const asked = cluster.acts.find(
      (act) => act.kind === 'requested' && told(act.request) === name,
    );
    if (asked === undefined) continue;
    // A vote needs a chain of messages from the request to the voter, and from there to this replica.
    const between = cluster.delivered(
      (act) =>
        asked.event < act.event &&
        act.event <= applied.event &&
        cluster.happenedBefore(asked, act) &&
        cluster.happenedBefore(act, applied),
    );
    const voters = new Set([asked, ...between].map(({ node }) => node));
    if (voters.size >= needed) continue;
    return {
      sentence: `${applied.node} applied ${name} at #${applied.event}. That needs the votes of ${needed} replicas, and it can have had only ${voters.size === 1 ? 'that' : 'those'} of ${[...voters].join(' and ')}`,
      at: applied,
      advice:
        'A command is chosen when a majority of all replicas has accepted it, also in your own slot. Count the replicas that have answered for this slot and ballot. Only a skip needs no majority. If a message has told you that the slot is chosen, your own vote may be of a ballot that has lost: let that message name the value.',
    };
  }
  return undefined;
}

/** Finds a replica that has answered a write before it applied that write. */
export function answeredTooEarly(
  cluster: LogCluster,
  { kind }: Violation,
): Finding<ReplicatedLog> | undefined {
  const applied = cluster.outputs('applied');
  if (kind !== 'expectation' || applied.length === 0 || mayLackEffects(cluster)) return undefined;
  for (const answer of cluster.responses()) {
    const asked = cluster.operations.find(({ id }) => id === answer.id);
    if (asked === undefined || asked.request.kind === 'get') continue;
    const name = told(asked.request);
    const isApplied = applied.some(
      ({ node, data, event }) =>
        node === answer.node && event <= answer.event && told(data.command) === name,
    );
    if (isApplied) continue;
    return {
      sentence: `${answer.node} answered ${name} at #${answer.event}, before it had applied that command`,
      at: answer,
      advice:
        'Answer a command when you apply it, and not when it is chosen. An earlier slot may still get a command that was asked later.',
    };
  }
  return undefined;
}
