// Parts C, D and E: three processes, of which one has a name that begins with that of another.

import type { Cluster, Finding, Protocol, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { CausalBroadcast, Mutex } from '../../contract.ts';
import { contenders, everyoneIsServed } from '../part-c/contenders.ts';
import { causalOrder, everythingIsDelivered } from '../part-d.ts';

const NAMES = ['p1', 'p2', 'p11'];

/** Any two of the three processes, in both orders. */
export const SIMILAR_PAIRS = NAMES.flatMap((one) =>
  NAMES.filter((other) => other !== one).map((other) => [one, other] as const),
);

/** The three processes, all with one role. */
export function similarlyNamed(role: string): Record<NodeId, string> {
  return Object.fromEntries(NAMES.map((name) => [name, role]));
}

/** Two processes use the resource in turn while the third waits. It gets the release of the second before that of the first. */
export async function expectReleasesKeptApart(subject: Subject<Mutex>): Promise<void> {
  for (const [first, second] of SIMILAR_PAIRS) {
    const cluster = contenders(subject, { nodes: similarlyNamed('contender') });
    const last = third(first, second);
    for (const [at, node] of [first, second, last].entries()) {
      cluster.request(node, { kind: 'use', forMs: node === first ? 80 : 1 }, { atMs: 20 * at });
    }
    await cluster.runFor(70);
    cluster.cutOneWay(first, last);
    await cluster.runFor(70);
    cluster.heal();
    await everyoneIsServed(cluster, 2000);
  }
}

/** The answer reaches the third process before the question does. */
export async function expectEntriesKeptApart(subject: Subject<CausalBroadcast>): Promise<void> {
  for (const [asker, answerer] of SIMILAR_PAIRS) {
    const cluster = subject.cluster({
      nodes: similarlyNamed('causal'),
      network: { delayMs: 5 },
      invariants: [causalOrder],
    });
    cluster.cutOneWay(asker, third(asker, answerer));
    cluster.request(asker, { kind: 'broadcast', text: 'question' });
    cluster.request(answerer, { kind: 'broadcast', text: 'answer' }, { atMs: 10 });
    await cluster.runFor(30);
    cluster.heal();
    await everythingIsDelivered(cluster, 2000);
  }
}

/** Gives the advice about names only in a run of these three processes. */
export function aboutSimilarNames<P extends Protocol>(
  { nodes }: Cluster<P>,
  simplerTest: string,
): Finding<P> | undefined {
  if (nodes.length !== NAMES.length || !nodes.includes('p11')) return undefined;
  return {
    advice:
      `If ${simplerTest} passes, look at the names: here one process is p1 and another p11. Compare whole names with ` +
      "===, wherever you look for a process: on a text, startsWith('p1') and includes('p1') also find p11.",
  };
}

function third(...two: readonly NodeId[]): NodeId {
  return NAMES.find((name) => !two.includes(name)) ?? '';
}
