import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../contract.ts';
import type { Nodes } from '../scenarios/clusters.ts';
import { isolation } from './history.ts';
import type { Run } from './run.ts';

interface Design {
  readonly nodes: Nodes;
  readonly level: Parameters<typeof isolation>[0];
}

/** A cluster for a long run: it has a fast network and room for many events. */
export function longCluster(
  subject: Subject<Transactions>,
  { nodes, level }: Design,
  advice: string,
): Run {
  return subject.cluster({
    nodes,
    invariants: [isolation(level, advice)],
    network: { delayMs: 1 },
    maxEvents: 1_000_000,
  });
}
