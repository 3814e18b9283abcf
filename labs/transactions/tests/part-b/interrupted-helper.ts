// Part B. A participant crashes while it answers an asker. Its work and the request for its vote come afterwards.

import { labTest, type Subject } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { lastCrash } from '../causes/last-crash.ts';
import {
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  twoPhaseRules,
  untilPrepared,
  work,
} from '../commit-rules.ts';
import { crashPoints, type Run, spread } from '../run.ts';

const LATE_MS = 6 * PATIENCE_MS;
const ASKERS = ['p1', 'p2'];

/** The askers are in doubt, c1 is down, and its message to p3 is still under way. */
async function inDoubt(subject: Subject<Transactions>, ...faults: readonly Fault[]): Promise<Run> {
  const cluster = subject.cluster({
    nodes: TWO_PHASE,
    invariants: twoPhaseRules,
    network: { delayMs: 5 },
    faults: [{ kind: 'link', atMs: 0, from: 'c1', to: 'p3', delayMs: LATE_MS }, ...faults],
  });
  begin(cluster, 't1', 'p3');
  await untilPrepared(cluster, ...ASKERS);
  cluster.crash('c1');
  return cluster;
}

export const interruptedHelper = labTest<Transactions>({
  id: 'B15',
  title: 'a participant that crashes while it tells an asker to abort never votes yes',
  reading,
  guide: 'First make B8 pass.',
  run: async (subject) => {
    const calm = await inDoubt(subject);
    await settle(calm);
    for (const crash of spread(crashPoints(calm, ['p3']), 20)) {
      // A further question would make p3 record the abort again.
      const links = ASKERS.map((from): [string, string] => [from, 'p3']);
      const cut: Fault = { kind: 'cut', atMs: crash.atMs + 0.5, links };
      const cluster = await inDoubt(subject, { ...crash, forMs: 1 }, cut);
      work(cluster, 'p3', 't1', LATE_MS);
      await cluster.runFor(LATE_MS + 100);
      const yes = cluster.outputs('prepared').find(({ node }) => node === 'p3');
      const abort = cluster.outputs('decided').at(0);
      cluster.expect(
        yes === undefined || abort === undefined || yes.event < abort.event,
        `p3 voted yes on t1 after ${abort?.node} had aborted it in #${abort?.event}. A slow coordinator would now commit${lastCrash(cluster, ['p3'])}`,
        yes,
        'First make B8 pass. A crash may strike between a message and the sync after it. Record the abort and sync, and only then output it or tell the asker.',
      );
    }
  },
});
