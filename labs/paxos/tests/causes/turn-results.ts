// Explains a wrong result of part E: by the slot that an answer came from, or by a slot that a replica left out.

import type { Finding, Violation } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ownerOf, replicasOf } from '../../given.ts';
import { type LogCluster, told } from '../log-cluster.ts';
import { crashBetween } from './restarts.ts';

/** Finds an answer that is not the result of its command in a slot of the replica that was asked. */
export function answerWithoutItsSlot(
  cluster: LogCluster,
  { kind, event }: Violation,
): Finding<ReplicatedLog> | undefined {
  const applied = cluster.outputs('applied');
  if (kind !== 'expectation' || applied.length === 0) return undefined;
  const replicas = replicasOf(cluster.nodes);
  for (const answer of cluster.responses()) {
    const { node, response } = answer;
    const asked = cluster.operations.find(({ id }) => id === answer.id);
    if (asked === undefined || hasCrashedIn(cluster, answer.event)) continue;
    const name = told(asked.request);
    const sources = applied.filter(
      (act) =>
        act.node === node &&
        act.atMs >= asked.invokedAtMs &&
        act.event <= answer.event &&
        act.data.result === response.result,
    );
    if (
      sources.some(
        ({ data }) => told(data.command) === name && ownerOf(data.slot, replicas) === node,
      )
    )
      continue;
    const source = sources.findLast((act) => act.event === answer.event)?.data;
    if (source !== undefined) {
      return {
        sentence: `At #${answer.event}, ${node} answered ${name} with the result of slot ${source.slot}. That slot holds another request: ${told(source.command)} of ${ownerOf(source.slot, replicas)}`,
        at: answer,
        advice:
          'Keep each request under the slot of its command, also a get, and answer it when you apply that slot. Two commands may be equal, and a command whose slot was revoked takes effect after later ones.',
      };
    }
    const isApplied = applied.some(
      (act) =>
        act.node === node &&
        act.atMs >= asked.invokedAtMs &&
        act.event <= answer.event &&
        told(act.data.command) === name,
    );
    if (asked.request.kind !== 'get' || answer.event !== event || isApplied) continue;
    return {
      sentence: `${node} answered ${name} at #${answer.event}, and had applied it in no slot`,
      at: answer,
      advice:
        'Let a get take a slot, and answer it when you apply that slot. Your store may lack a command that another replica has answered, even if you know of no open slot.',
    };
  }
  return undefined;
}

/** The laws let a restarted replica go on from a saved store. So they notice a slot that it has left out only by a result. */
export function leftOutAfterARestart(
  cluster: LogCluster,
  { kind, event = 0, advice = '' }: Violation,
): Finding<ReplicatedLog> | undefined {
  if (kind !== 'invariant') return undefined;
  const applied = cluster.outputs('applied').filter((act) => act.event <= event);
  for (const { node, data, event: at } of applied) {
    const crash = crashBetween(cluster, node, 0, at);
    const other = applied.find(
      (act) => act.data.slot === data.slot && act.data.result !== data.result,
    );
    if (crash === undefined || other === undefined) continue;
    const own = new Set(applied.filter((act) => act.node === node).map((act) => act.data.slot));
    const missing = applied.find((act) => act.data.slot < data.slot && !own.has(act.data.slot));
    if (missing === undefined) continue;
    // If another replica passed that slot first, this one may only have learned the no-op.
    const first = applied.find(
      (act) => act.data.slot === data.slot && act.data.result === data.result,
    );
    if (first?.node !== node) continue;
    return {
      sentence: `${node} crashed at #${crash.event}, and applied slot ${data.slot} at #${at}. It never applied ${told(missing.data.command)} in slot ${missing.data.slot}`,
      advice: `Find out why ${node} took slot ${missing.data.slot} for a no-op. A slot without a command on your disk may have one at another replica, also if it is your own. ${advice}`,
    };
  }
  return undefined;
}

/** A crash inside a handler may swallow its outputs. */
function hasCrashedIn(cluster: LogCluster, event: number): boolean {
  return cluster.acts.some((act) => act.kind === 'crashed' && act.event === event);
}
