// Explains a failure of D4 whose cause is not that a replica has forgotten the members.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { told } from '../log-cluster.ts';
import { crashBetween } from './restarts.ts';

/** A command waits in vain before any replica has crashed. */
export const stallBeforeTheRestart: Explainer<ReplicatedLog> = (cluster, { kind, advice = '' }) => {
  if (kind !== 'stalled' || cluster.acts.some((act) => act.kind === 'crashed')) return undefined;
  const [found] = advice.split('General advice for this test:');
  return {
    advice: `No replica has restarted yet, so first make D1 and D2 pass. ${found}`.trim(),
  };
};

/** A restarted replica appends to a text that lacks the result of the last command for that key. */
export const storeLostInARestart: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'expectation') return undefined;
  const applied = cluster.outputs('applied');
  for (const at of applied) {
    const { slot, command, result } = at.data;
    if (command.kind !== 'append' || result !== command.value) continue;
    const before = applied.findLast(
      ({ node, data }) =>
        node === at.node &&
        data.slot < slot &&
        'key' in data.command &&
        data.command.key === command.key,
    );
    const crash = before && crashBetween(cluster, at.node, before.event, at.event);
    if (before === undefined || crash === undefined || before.data.result === '') continue;
    return {
      sentence: `${at.node} had '${before.data.result}' in ${command.key} at #${before.event}. After its crash at #${crash.event}, it applied ${told(command)} to the empty text`,
      at,
      advice:
        'The store has to survive a restart, as in part B. Save it in one value with the last applied slot, the last result of each client, and the members. Read all of them in onStart.',
    };
  }
  return undefined;
};
