// Explains a server that wins the same term twice, because it led before the term was safe on its disk.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { actsOf } from './steps.ts';

export const unsyncedTerm: Explainer<Raft> = (cluster, { kind, event }) => {
  const elections = cluster.outputs('elected');
  const again = elections.find((election) => election.event === event);
  const first = elections.find(
    ({ node, data }) => node === again?.node && data.term === again.data.term,
  );
  if (kind !== 'invariant' || first === undefined || first === again) return undefined;
  const { node, data } = first;
  const { acts } = actsOf(cluster, node);
  const crash = acts.find((act) => act.kind === 'crashed' && act.event >= first.event);
  if (crash === undefined) return undefined;
  const start = acts.findLast((act) => act.kind === 'started' && act.event <= first.event);
  const life = acts.slice(start === undefined ? 0 : acts.indexOf(start), acts.indexOf(crash));
  const write = life.find((act) => act.kind === 'wrote');
  if (write === undefined) return undefined;
  if (life.slice(life.indexOf(write)).some((act) => act.kind === 'synced')) return undefined;
  return {
    sentence: `${node} began to lead term ${data.term} at #${first.event}. It wrote to its disk (#${write.event}), and synced nothing from then until its crash (#${crash.event})`,
    advice:
      'Sync the new term before you output elected. A server that is alone becomes candidate and leader in one handler, so that handler has to sync, too. It also syncs each entry before it counts its own copy.',
  };
};
