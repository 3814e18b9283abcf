// Part B, while it is half written: no replica stands for leader, or the leader answers only when it is asked again.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { replicasOf } from '../../given.ts';
import { told } from '../log-cluster.ts';

export const nobodyStands: Explainer<ReplicatedLog> = (cluster, violation) => {
  const replicas = replicasOf(cluster.nodes);
  const arrivals = cluster.delivered(({ node }) => replicas.includes(node));
  const own = cluster.sent(({ node, to }) => replicas.includes(node) && replicas.includes(to));
  if (violation.kind !== 'stalled' || replicas.length < 2) return undefined;
  if (arrivals.length === 0 || own.length > 0) return undefined;
  return {
    sentence: 'No replica has sent a message to another one, so none has asked for promises',
    advice:
      'Set a timer in Replica.onStart, for a random time between LEADER_TIMEOUT_MIN_MS and LEADER_TIMEOUT_MAX_MS. When it fires, begin a ballot, ask all replicas for a promise, and set the timer again.',
  };
};

/** Explains slow commands of B4 that were chosen in time. */
export const answersOnlyCopies: Explainer<ReplicatedLog> = (cluster, violation) => {
  const asked = cluster.operations.at(-1);
  if (asked === undefined || !violation.sentence.endsWith(' ms each')) return undefined;
  const applied = cluster
    .outputs('applied')
    .find(({ data }) => told(data.command) === told(asked.request));
  if (applied === undefined) return undefined;
  const next = cluster
    .sent(({ event }) => event >= applied.event)
    .find(({ node, to }) => node === asked.node || to === asked.node);
  if (next?.node !== asked.node) return undefined;
  return {
    sentence: `${applied.node} applied the last command at #${applied.event}, and no replica sent ${asked.node} anything until it asked again at #${next.event}`,
    at: next,
    advice:
      'Let the leader answer the client as soon as it applies the command. Keep the client and its number in the entry for that.',
  };
};

/** A single replica gets no messages from other replicas, so only its timer and its own votes can move it. */
export const aloneAndIdle: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  const [replica, ...others] = replicasOf(cluster.nodes);
  if (kind !== 'stalled' || others.length > 0 || cluster.outputs().length > 0) return undefined;
  const requests = cluster.delivered(({ node, from }) => node === replica && from !== replica);
  if (requests.length < 2 || cluster.faults.length > 0) return undefined;
  return {
    sentence: `${replica} is the only replica, and has had no output`,
    advice:
      'It has to lead by itself. Check that its wait for a leader ends: a request of a client must not set that timer anew. Its own promise and its own vote are a majority, so count them without waiting for a message.',
  };
};
