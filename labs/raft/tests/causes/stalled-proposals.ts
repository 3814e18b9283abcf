// Explains a stall by a proposal that a server has ignored.

import type { Explainer, Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { carries, told } from '../commands.ts';
import { type RaftCluster, serversOf } from '../raft-cluster.ts';
import { actsOf, sentIn } from './steps.ts';

const LONG_MS = 3 * ELECTION_TIMEOUT_MAX_MS;

/** Leaves a stall alone whose report names an event already. */
export const stalledProposal: Explainer<Raft> = (cluster, { kind, sentence }) => {
  if (kind !== 'stalled' || sentence.includes('#')) return undefined;
  // A single server sends nothing, so its messages do not show what became of a command.
  if (serversOf(cluster).length === 1) return undefined;
  return ignoredProposal(cluster);
};

function ignoredProposal(cluster: RaftCluster): Finding<Raft> | undefined {
  const last = cluster.operations.at(-1);
  if (last?.request.kind !== 'propose' || last.answered || last.abandoned) return undefined;
  const { command } = last.request;
  const at = cluster.acts.find((act) => act.kind === 'requested' && act.id === last.id);
  if (at === undefined || at.atMs > cluster.nowMs - LONG_MS) return undefined;
  const sent = sentIn(actsOf(cluster, at.node, at.event), 'AppendEntries');
  if (sent.some(({ message }) => carries(message, command))) return undefined;
  return {
    sentence: `${at.node} was asked to propose ${told(command)} (#${at.event}), and has neither answered nor sent that command to a follower`,
    at,
    advice:
      "A follower and a candidate answer a proposal at once with { kind: 'not-leader', leader }. A leader appends it and sends it, and answers { kind: 'deposed' } if it steps down.",
  };
}
