// Part B: a random run waits for all requests. The oldest open one shows where the log has stopped.

import type { Explainer, Finding } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ANSWER_WITHIN_MS, type Asked, type LogCluster, told } from '../log-cluster.ts';
import { whereItStops } from './log-stalls.ts';

function noMoreVotes(cluster: LogCluster, { node }: Asked): Finding<ReplicatedLog> | undefined {
  const sinceMs = cluster.nowMs - ANSWER_WITHIN_MS;
  const last = cluster.outputs('accepted').at(-1);
  const tries = cluster.sent((act) => act.node === node && act.atMs > sinceMs);
  if (last === undefined || last.atMs > sinceMs || tries.length === 0) return undefined;
  const { slot } = last.data;
  const isChosen = cluster.outputs('chosen').some(({ data }) => data.slot === slot);
  return {
    sentence: `${node} still asks, and no replica has output 'accepted' since ${Math.round(last.atMs)} ms. That vote was for slot ${slot}, which ${isChosen ? 'a' : 'no'} replica has called chosen`,
    advice:
      'Check that some replica leads. It finishes all open slots, answers the copy of an applied command, and proposes each other command. If it has led before, look for a queue, a proposal or a flag that is left from that time.',
  };
}

export const oldestRequest: Explainer<ReplicatedLog> = (cluster, violation) => {
  if (violation.kind !== 'stalled') return undefined;
  const { operations } = cluster;
  const [asked] = operations
    .filter(({ answered, abandoned }) => !answered && !abandoned)
    .toSorted((one, other) => one.invokedAtMs - other.invokedAtMs);
  if (asked === undefined) return undefined;
  const command = told(asked.request);
  // Outputs name no client, so they cannot tell equal commands apart.
  const hasATwin = operations.some((one) => one !== asked && told(one.request) === command);
  const isNamed = cluster
    .outputs()
    .some(
      ({ atMs, data }) =>
        atMs >= asked.invokedAtMs && data.command && told(data.command) === command,
    );
  if (hasATwin && isNamed) return noMoreVotes(cluster, asked);
  const goal = `${asked.node} waits for ${command}`;
  const found = whereItStops(cluster, { ...violation, goal });
  return found && { ...found, sentence: `${goal}. ${found.sentence ?? ''}` };
};
