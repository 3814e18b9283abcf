// Part E: a replica agrees to a new ballot, saves nothing, and crashes. This needs no names of messages, only a field `ballot`.

import type { Explainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import type { Part } from './contents.ts';
import { mayLackEffects } from './restarts.ts';

const ballotOf = (message: unknown): number => Number((message as Part | null)?.ballot ?? 0);

export const unsavedPromise: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'invariant' || mayLackEffects(cluster)) return undefined;
  const highest = new Map<NodeId, number>();
  for (const act of cluster.acts) {
    if (act.kind !== 'sent' && act.kind !== 'delivered') continue;
    const { node, event } = act;
    const ballot = ballotOf(act.message);
    // A replica has no reason to refuse the highest ballot that it has seen.
    if (!(ballot > (highest.get(node) ?? 0))) continue;
    highest.set(node, ballot);
    if (act.kind !== 'delivered') continue;
    const [at] = cluster.sent(
      (one) => one.event === event && one.to === act.from && ballotOf(one.message) === ballot,
    );
    const next = cluster.acts.find(
      (one) => one.node === node && one.event >= event && ['wrote', 'crashed'].includes(one.kind),
    );
    if (at === undefined || next?.kind !== 'crashed') continue;
    return {
      sentence: `${node} got ballot ${ballot} at #${event}, the highest that it had seen, and replied without a write. It crashed at #${next.event}`,
      at,
      advice:
        'Save a promise or a vote before you answer, and load it in onStart. Otherwise a lower ballot can get your vote after a restart.',
    };
  }
  return undefined;
};
