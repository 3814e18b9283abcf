// Parts B and E, while they are half written: commands are applied, but the others are not told, or nothing is saved.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { whoIsBehind } from './log-stalls.ts';

/** A replica is behind in a run without any fault. Repeated messages are not the cure for that. */
export const behindWithoutLoss: Explainer<ReplicatedLog> = (cluster, violation) => {
  const isDisturbed =
    cluster.faults.length > 0 || cluster.acts.some(({ kind }) => kind === 'dropped');
  if (isDisturbed || cluster.outputs('applied').length === 0) return undefined;
  const sentence = whoIsBehind(cluster, violation)?.sentence;
  if (sentence === undefined) return undefined;
  const skips =
    cluster.nodesOf('rotating-replica').length > 0
      ? ' A replica that skips a slot tells all others, and learns that no-op itself.'
      : '';
  return {
    sentence: `${sentence}. No message was lost`,
    advice: `The replica that has counted a majority tells all others the slot and its value. Each keeps that value, and applies all chosen slots that follow its last applied one.${skips}`,
  };
};

export const nothingSaved: Explainer<ReplicatedLog> = (cluster, { kind, event = Infinity }) => {
  if (kind !== 'invariant' || cluster.acts.some((act) => act.kind === 'wrote')) return undefined;
  const crash = cluster.acts.findLast(
    (act) =>
      act.kind === 'crashed' &&
      act.event < event &&
      cluster.isUp(act.node) &&
      cluster.delivered((got) => got.node === act.node && got.event < act.event).length > 0,
  );
  return (
    crash && {
      sentence: `${crash.node} crashed at #${crash.event} and came back with an empty disk: no replica has saved anything`,
      advice:
        'A replica that forgets its promises and votes lets a slot get a second value. Do step 6 before you look for another cause: save before you send, and load in onStart.',
    }
  );
};
