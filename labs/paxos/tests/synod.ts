// Steps that the scenes of part A share.

import type { Cluster, ClusterSpec, Operation, Subject } from '@netsplit/harness';
import type { Fault, NodeId } from '@netsplit/simulator';
import type { Synod } from '../contract.ts';
import type { SynodMessage } from '../given.ts';

export type SynodCluster = Cluster<Synod>;
export type Asked = Operation<Synod>;

/** Time limit for a value to be chosen in a healthy cluster. It leaves room for several ballots that fail. */
export const CHOSEN_WITHIN_MS = 5000;

/** Creates a cluster of acceptors `a1` … and proposers `p1` …. By default, a message takes 5 ms. */
export function synod(
  subject: Subject<Synod>,
  options: { acceptors?: number; proposers?: number } & Omit<ClusterSpec<Synod>, 'nodes'> = {},
): SynodCluster {
  const { acceptors = 3, proposers = 2, network, ...spec } = options;
  const named = (letter: string, count: number, role: string): [NodeId, string][] =>
    Array.from({ length: count }, (_, index) => [`${letter}${index + 1}`, role]);
  const nodes = Object.fromEntries([
    ...named('a', acceptors, 'acceptor'),
    ...named('p', proposers, 'proposer'),
  ]);
  return subject.cluster({ ...spec, nodes, network: { delayMs: 5, ...network } });
}

/** Asks a proposer to propose a value, and goes on without waiting. */
export function propose(cluster: SynodCluster, proposer: NodeId, value: string): Asked {
  return cluster.request(proposer, { kind: 'propose', value });
}

/** Lets time pass until a proposer has answered, and returns the value in its answer. */
export async function chosenFor(
  cluster: SynodCluster,
  asked: Asked,
  what = `${asked.node} answers { kind: 'chosen', value }`,
  withinMs = CHOSEN_WITHIN_MS,
): Promise<string> {
  await cluster.runUntil(() => asked.answered, { withinMs, what });
  return asked.response?.value ?? '';
}

/** Drops all messages of this kind on the given links, until the network heals. */
export function lose(
  cluster: SynodCluster,
  message: SynodMessage['kind'],
  link: { readonly from?: NodeId; readonly to?: NodeId },
): void {
  const rule: Fault = { kind: 'rule', atMs: cluster.nowMs, message, ...link, verdict: 'drop' };
  cluster.inject(rule);
}

/** Cuts nodes off from all others, both ways, until the network heals. */
export function cutOff(cluster: SynodCluster, ...nodes: readonly NodeId[]): void {
  cluster.partition(
    nodes,
    cluster.nodes.filter((node) => !nodes.includes(node)),
  );
}

/** Lets time pass until these acceptors have accepted this value. */
export async function acceptedBy(
  cluster: SynodCluster,
  value: string,
  ...acceptors: readonly NodeId[]
): Promise<void> {
  const accepted = (acceptor: NodeId): boolean =>
    cluster.sent(
      ({ node, message }) =>
        node === acceptor && message.kind === 'Accepted' && message.value === value,
    ).length > 0;
  const [accept, say] = acceptors.length === 1 ? ['accepts', 'says'] : ['accept', 'say'];
  await cluster.runUntil(() => acceptors.every(accepted), {
    withinMs: CHOSEN_WITHIN_MS,
    what: `${acceptors.join(' and ')} ${accept} '${value}', and ${say} so with Accepted`,
  });
}

/** Crashes nodes that are up, and starts all of them from their disks. */
export async function restart(cluster: SynodCluster, ...nodes: readonly NodeId[]): Promise<void> {
  for (const node of nodes) {
    if (cluster.isUp(node)) cluster.crash(node);
    cluster.restart(node);
  }
  await cluster.runFor(1);
}
