// Makes clusters of replicas, updates them, and reads the values that they show.

import type { Act, Cluster, Invariant, Operation, OutputAct, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../given.ts';
import { told } from './specifications.ts';
import { unheardBy } from './causes/unheard.ts';

export type Replicas = Cluster<Crdts>;
export type Request = Crdts['request'];

/** A reason why a cluster has not reached its right final state. */
export interface Objection {
  readonly sentence: string;
  readonly at: Act<Crdts> | Operation<Crdts> | undefined;
  /** Default: the guide of the test. */
  readonly advice?: string | undefined;
}

/** Names nodes as random scenes do: `{ set: 2 }` gives s1 and s2. */
export function named(roles: Readonly<Record<string, number>>): Record<NodeId, string> {
  return Object.fromEntries(
    Object.entries(roles).flatMap(([role, length]) =>
      Array.from({ length }, (_, index) => [`${role.charAt(0)}${index + 1}`, role]),
    ),
  );
}

export function replicas(
  subject: Subject<Crdts>,
  roles: Readonly<Record<string, number>>,
  invariants: readonly Invariant<Crdts>[],
): Replicas {
  return subject.cluster({ nodes: named(roles), network: { delayMs: 5 }, invariants });
}

/** Expects an answer at once. So a label in the request must be from the same node. */
export async function ask(
  cluster: Replicas,
  node: NodeId,
  request: Request,
): Promise<Operation<Crdts>> {
  const operation = cluster.request(node, request);
  await cluster.runUntil(() => operation.answered, {
    withinMs: GOSSIP_MS,
    what: `${node} answers without waiting for another replica`,
    cause: () =>
      'after' in request
        ? {
            sentence: `The label of the request is from an earlier answer of ${node} itself`,
            at: operation,
            advice:
              'Look at the label in onRequest, and answer at once if the log has all its writes. The log may have more writes than the label.',
          }
        : undefined,
  });
  return operation;
}

export async function reboot(cluster: Replicas, node: NodeId): Promise<void> {
  if (cluster.isUp(node)) cluster.crash(node);
  await cluster.runFor(1);
  cluster.restart(node);
  await cluster.runFor(1);
}

/** Cuts both directions of each link, until the network heals. */
export function cut(cluster: Replicas, ...pairs: readonly (readonly [NodeId, NodeId])[]): void {
  const links = pairs.flatMap(([one, other]): [NodeId, NodeId][] => [
    [one, other],
    [other, one],
  ]);
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links });
}

/** The output with which a node began to show its present value. */
export function shownBy(cluster: Replicas, node: NodeId): OutputAct<Crdts, 'shows'> | undefined {
  const own = cluster.outputs('shows').filter((act) => act.node === node);
  const present = told(own.at(-1)?.data?.value);
  return own[own.findLastIndex(({ data }) => told(data?.value) !== present) + 1];
}

/**
 * A report ends at its evidence, so an old output would hide the later requests and faults. In that case, the report ends at the
 * last message that left the output as it was.
 */
export function fail(cluster: Replicas, { sentence, at, advice }: Objection): void {
  const step = cluster.acts.findLast(
    ({ kind }) => kind === 'requested' || kind === 'fault-began' || kind === 'fault-ended',
  );
  if (at === undefined || !('output' in at) || step === undefined || step.event <= at.event) {
    cluster.expect(false, sentence, at, advice);
    return;
  }
  const later = cluster.acts.filter(({ node, event }) => node === at.node && event > step.event);
  const message = later.findLast(({ kind }) => kind === 'delivered');
  const silence =
    message === undefined && cluster.nowMs - step.atMs > GOSSIP_MS
      ? `, and it got no message after ${Math.round(step.atMs)} ms`
      : '';
  cluster.expect(
    false,
    `${sentence}. The output of ${at.node} has been the same since #${at.event}${silence}`,
    message ?? later.at(-1) ?? step,
    advice,
  );
}

/** For a cluster whose running nodes have been connected for long enough. Says so if the node has not even heard of an update. */
function failAfterGossip(cluster: Replicas, objection: Objection): void {
  const unheard = objection.at && unheardBy(cluster, objection.at.node);
  fail(
    cluster,
    unheard === undefined
      ? objection
      : { ...objection, ...unheard, sentence: `${objection.sentence}. ${unheard.sentence}` },
  );
}

function otherValue(
  cluster: Replicas,
  nodes: readonly NodeId[],
  value: unknown,
  why: string,
): Objection | undefined {
  for (const node of nodes) {
    const at = shownBy(cluster, node);
    const shown = told(at?.data?.value);
    if (shown !== told(value))
      return { sentence: `${node} shows ${shown} instead of ${told(value)}: ${why}`, at };
  }
  return undefined;
}

export function expectShown(
  cluster: Replicas,
  nodes: readonly NodeId[],
  value: unknown,
  why: string,
): void {
  const objection = otherValue(cluster, nodes, value, why);
  if (objection !== undefined) fail(cluster, objection);
}

/** Gives gossip all its time, and expects the value at each running node. */
export async function expectSettled(cluster: Replicas, value: unknown, why: string): Promise<void> {
  await cluster.runFor(SETTLE_MS);
  const running = cluster.nodes.filter((node) => cluster.isUp(node));
  const objection = otherValue(cluster, running, value, why);
  if (objection !== undefined) failAfterGossip(cluster, objection);
}

/** Runs until the judge has had no objection twice in a row, or fails with its objection when the time is over. */
export async function settle(
  cluster: Replicas,
  judge: (cluster: Replicas) => Objection | undefined,
  withinMs = SETTLE_MS,
): Promise<void> {
  const endMs = cluster.nowMs + withinMs;
  for (let quiet = 0; quiet < 2;) {
    await cluster.runFor(1.5 * GOSSIP_MS);
    const objection = judge(cluster);
    quiet = objection === undefined ? quiet + 1 : 0;
    if (objection !== undefined && cluster.nowMs >= endMs) {
      failAfterGossip(cluster, {
        ...objection,
        sentence: `after ${withinMs} ms of gossip, ${objection.sentence}`,
      });
    }
  }
}

export function divergence(cluster: Replicas): Objection | undefined {
  const [first, ...others] = cluster.nodes
    .filter((node) => cluster.isUp(node))
    .map((node) => {
      const at = shownBy(cluster, node);
      return { node, at, value: told(at?.data?.value) };
    });
  const other = others.find(({ value }) => value !== first?.value);
  return (
    other && {
      sentence: `${first?.node} shows ${first?.value}, but ${other.node} shows ${other.value}`,
      at: other.at,
    }
  );
}
