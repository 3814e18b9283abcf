// Explains a retry that takes effect again, if a server has left the sessions out of its snapshot.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { actsOf, sentIn } from './steps.ts';

/**
 * Looks for the name of c1's session on a server's disk, right after a snapshot that covers a command of c1. If the name
 * is there, the run does not show whether the snapshot or an entry has it. Only for scenes in which c1 does not restart.
 */
export const unsavedSession: Explainer<Raft> = (cluster, { kind }) => {
  const [command] = sentIn(actsOf(cluster, 'c1'), 'ClientCommand');
  const reply = sentIn(cluster, 'ClientReply').find(({ to }) => to === 'c1');
  if (kind === 'stalled' || command === undefined || reply === undefined) return undefined;
  const name = JSON.stringify(command.message.session.client).slice(1, -1);
  const taken = cluster
    .outputs('snapshot-taken')
    .find(({ node, event }) => node === reply.node && event > reply.event);
  if (taken === undefined) return undefined;
  const disk = new Map<string, unknown>();
  for (const act of actsOf(cluster, taken.node).acts) {
    if (act.kind === 'wrote' && act.event <= taken.event) disk.set(act.key, act.value);
  }
  if (disk.size === 0 || JSON.stringify([...disk]).includes(name)) return undefined;
  return {
    sentence: `After ${taken.node} took its snapshot (#${taken.event}), its disk did not have the name of the session`,
    advice:
      'Put the sessions into the snapshot when you take it, beside the store: for each client, the last sequence number and its result, also an empty one.',
  };
};
