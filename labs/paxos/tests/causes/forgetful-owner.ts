// Part E: an owner restarts, and gives a command a slot that it has used or skipped.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MIN_MS, ownerOf, replicasOf } from '../../given.ts';
import { told } from '../log-cluster.ts';
import { crashBetween } from './restarts.ts';

const SAVE_THE_SLOT =
  'Save your next unused slot before you send a command or a skip, and read it in onStart.';

export const slotUsedAgain: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  const applied = cluster.outputs('applied');
  if (kind !== 'invariant') return undefined;
  for (const { data, event } of applied) {
    const { slot, command } = data;
    const owner = ownerOf(slot, replicasOf(cluster.nodes));
    const askedFor = (text: string) =>
      cluster.operations.find(({ node, request }) => node === owner && told(request) === text);
    const asked = askedFor(told(command));
    const crash = crashBetween(cluster, owner, 0, event);
    if (asked === undefined || crash === undefined || asked.invokedAtMs < crash.atMs) continue;
    const again = `${owner} crashed at #${crash.event}, and then gave slot ${slot} to ${told(command)}`;
    const rival = applied.find(
      (act) => act.data.slot === slot && told(act.data.command) !== told(command),
    );
    const earlier = rival && askedFor(told(rival.data.command));
    if (earlier !== undefined && earlier.invokedAtMs <= crash.atMs) {
      const sentence = `${again}. It had used that slot for ${told(earlier.request)}`;
      return { sentence, advice: SAVE_THE_SLOT };
    }
    // Before the first time-out ends, only a skip can have put a no-op there.
    const passed = applied.find(
      (act) => act.data.slot > slot && act.atMs < LEADER_TIMEOUT_MIN_MS && act.node !== owner,
    );
    const isMissing = applied.every((act) => act.node !== passed?.node || act.data.slot !== slot);
    if (passed === undefined || !isMissing) continue;
    // A crash may have swallowed its output for that slot.
    if (crashBetween(cluster, passed.node, 0, passed.event) !== undefined) continue;
    return {
      sentence: `${again}. ${passed.node} passed that slot at #${passed.event}, before any time-out could end`,
      advice: `${SAVE_THE_SLOT} If ${owner} has sent no skip, ${passed.node} must not take the slot for skipped.`,
    };
  }
  return undefined;
};
