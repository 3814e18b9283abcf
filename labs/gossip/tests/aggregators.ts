// Helpers for the tests of part D: nodes that compute an average, and the mass that they hold.

import type { Cluster, ClusterSpec, SentAct, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Aggregation, AggregatorOutputs } from '../contract.ts';
import { measurement, type Transfer } from '../given.ts';
import {
  estimatesAreOfTheMass,
  isClose,
  massIsConserved,
  oneAtATime,
  receiptsAreTrue,
} from './mass-rules.ts';
import { IN_STEP } from './sites.ts';

export type Aggregators = Cluster<Aggregation>;
export type Mass = AggregatorOutputs['holds'];
export type TransferAct = SentAct<Aggregation> & { readonly message: Transfer };

/** The invariants of part D, checked after every event. */
export const BOOKS = [massIsConserved, receiptsAreTrue, oneAtATime, estimatesAreOfTheMass];

/** A cluster of nodes `n1`, `n2` and so on. The default network is {@link IN_STEP}. */
export function aggregators(
  subject: Subject<Aggregation>,
  count: number,
  spec: Omit<ClusterSpec<Aggregation>, 'nodes'> = {},
): Aggregators {
  const names = Array.from({ length: count }, (_, index) => `n${index + 1}`);
  const nodes = Object.fromEntries(names.map((name) => [name, 'aggregator']));
  return subject.cluster({ nodes, network: IN_STEP, invariants: BOOKS, ...spec });
}

/** The average of all measurements. */
export function trueAverage(nodes: readonly NodeId[]): number {
  return nodes.reduce((sum, node) => sum + measurement(node), 0) / nodes.length;
}

/** The mass that a node last output. */
export function held(cluster: Aggregators, node: NodeId): Mass | undefined {
  const act = cluster.acts.findLast((one) => one.kind === 'output' && one.node === node);
  return act?.kind === 'output' ? act.data : undefined;
}

export function transfers(cluster: Aggregators): readonly TransferAct[] {
  return cluster.sent(({ message }) => message.kind === 'transfer') as readonly TransferAct[];
}

/** Each transfer as it was first sent, without its retries. */
export function newTransfers(cluster: Aggregators): readonly TransferAct[] {
  const first = new Map<string, TransferAct>();
  for (const act of transfers(cluster)) {
    const it = `${act.node} ${act.message.epoch} ${act.message.number}`;
    if (!first.has(it)) first.set(it, act);
  }
  return [...first.values()];
}

/** Whether all nodes are in one epoch, and each estimate differs from the average by at most `within`. */
export function allKnow(cluster: Aggregators, within: number): boolean {
  const average = trueAverage(cluster.nodes);
  const all = cluster.nodes.map((node) => held(cluster, node));
  return all.every(
    (mass) =>
      mass !== undefined &&
      mass.epoch === all[0]?.epoch &&
      Math.abs(mass.sum / mass.weight - average) <= within,
  );
}

/** Whether all nodes are in one epoch and hold all of its mass: no transfer is on its way or lost. */
export function allIsHome(cluster: Aggregators): boolean {
  const all = cluster.nodes.map((node) => held(cluster, node));
  if (all.some((mass) => mass?.epoch !== all[0]?.epoch)) return false;
  const weight = all.reduce((total, mass) => total + (mass?.weight ?? 0), 0);
  const sum = all.reduce((total, mass) => total + (mass?.sum ?? 0), 0);
  const { length } = cluster.nodes;
  return isClose(weight, length) && isClose(sum, trueAverage(cluster.nodes) * length);
}

/** Asks a node for its estimate. */
export async function estimate(cluster: Aggregators, node: NodeId): Promise<number> {
  const asked = cluster.request(node, { kind: 'estimate' });
  await cluster.runFor(1);
  const { response } = asked;
  return cluster.need(response, `${node} was asked for its estimate and has not answered`).average;
}
