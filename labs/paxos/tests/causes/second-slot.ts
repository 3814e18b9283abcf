// Part E: explains a flood of messages by a command that takes ever more slots.

import type { StopExplainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';

/** A replica sent its only command for two slots before it had heard anybody. Silent unless the messages have a field `slot`. */
export const secondSlot: StopExplainer<ReplicatedLog> = (cluster) => {
  for (const replica of cluster.nodes) {
    const heard = cluster.delivered(({ node, from }) => node === replica && from !== replica);
    const acts = cluster.acts.filter(
      ({ node, event }) => node === replica && event < (heard[0]?.event ?? Infinity),
    );
    const [asked, ...more] = acts.filter((act) => act.kind === 'requested');
    if (asked === undefined || more.length > 0) continue;
    const command = JSON.stringify(asked.request);
    const proposals = acts.flatMap((at) => {
      if (at.kind !== 'sent' || !JSON.stringify(at.message).includes(command)) return [];
      const { slot } = at.message as { slot?: unknown };
      return typeof slot === 'number' ? [{ at, slot }] : [];
    });
    const [first] = proposals;
    const second = proposals.find(({ slot }) => slot !== first?.slot);
    if (first === undefined || second === undefined) continue;
    return {
      sentence: `${replica} sent its command for slot ${second.slot}, after it had sent it for slot ${first.slot} (#${first.at.event}). It had heard no other replica, so it could not know the value of slot ${first.slot}`,
      at: second.at,
      advice:
        'Give a command another slot only when you learn that its slot holds a no-op. After a time-out, the old slot may still get the command, and each new slot is one more to revoke.',
    };
  }
  return undefined;
};
