// Part A. A scene of A3, in which the coordinator may get a question of a participant before its vote.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { SHORT_SILENCE_MS } from '../backoff.ts';
import { begin, twoPhaseRules } from '../commit-rules.ts';
import { ends } from '../run.ts';

/** By then p2 has voted, and no node has repeated a message. */
const VOTED_MS = 30;

export async function bridgesALostYes(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster({
    nodes: TWO_PHASE,
    invariants: twoPhaseRules,
    network: { delayMs: 5 },
    faults: [
      { kind: 'cut', atMs: 0, links: [['p2', 'c1']], forMs: VOTED_MS },
      { kind: 'cut', atMs: VOTED_MS, links: [['c1', 'p2']], forMs: SHORT_SILENCE_MS - VOTED_MS },
    ],
  });
  await ends(
    cluster,
    begin(cluster),
    'committed',
    `all participants had their work. The messages of p2 to c1 were lost until ${VOTED_MS} ms, and those of c1 to p2 only until ${SHORT_SILENCE_MS} ms`,
    'The question of a participant in doubt is not a no, also if its vote is still missing. Ask for that vote again. Only a no or the end of PATIENCE_MS aborts.',
  );
}
