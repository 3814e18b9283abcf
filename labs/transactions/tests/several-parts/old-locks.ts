// Parts D, F and G. Scenes of D31, F25 and G39, in which a writer is stuck for minutes while others want its keys.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { isReadOnly, ORACLE, PATIENCE_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { longWait } from '../long-wait.ts';
import { afterEachSend, ends, isolate, type Run, spread } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { audit, commits } from '../workloads.ts';
import { IN_D, IN_F, IN_G, type Part } from './designs.ts';

const WRITER = 'append x, append y';
const MOST_STEPS = 4;
const KEEP_TRYING =
  'Repeat each message until it has its reply, with no limit on the tries or on the time. This holds for a decision and for the release of a lock too.';

interface OldLocks {
  readonly part: Part;
  /** The times at which the cut may begin, from a run of the writer without faults. */
  readonly steps: (calm: Run) => number[];
  readonly cut: (cluster: Run) => void;
  /** The client of the transactions that begin when the locks are old. */
  readonly latecomer: string;
  readonly situation: string;
  readonly rule: string;
}

function oldLocks({ part, steps, cut, latecomer, situation, rule }: OldLocks) {
  const advice = `${situation}. ${rule}`;
  return async (subject: Subject<Transactions>): Promise<void> => {
    const calm = longCluster(subject, part, advice);
    await commits(calm, 'c1', WRITER);
    await calm.runFor(1);
    for (const atMs of spread([...new Set(steps(calm))], MOST_STEPS)) {
      const cluster = longCluster(subject, part, advice);
      cluster.request('c1', transact(WRITER));
      await cluster.runFor(atMs);
      cut(cluster);
      cluster.request('c2', transact('read y'));
      await longWait(cluster);
      for (const text of ['read x, read y', 'read y, append y']) {
        cluster.request(latecomer, transact(text));
        await cluster.runFor(PATIENCE_MS / 2);
      }
      cluster.heal();
      for (const asked of cluster.operations) {
        await answeredIn(cluster, asked, situation, KEEP_TRYING);
        if (part === IN_G)
          await ends(cluster, asked, 'committed', 'every transaction of part G commits', advice);
        else if (asked.request.kind === 'transact' && isReadOnly(asked.request.steps))
          await ends(cluster, asked, 'committed', 'it only reads', advice);
      }
      await audit(cluster);
    }
  };
}

export const oldLocksOfD = oldLocks({
  part: IN_D,
  // A row has changed, and the reply is lost.
  steps: ({ acts }) =>
    acts
      .filter(({ kind, node }) => kind === 'wrote' && node !== ORACLE)
      .map(({ atMs }) => atMs + 0.5),
  cut: (cluster) => {
    isolate(cluster, 'c1');
    cluster.cutOneWay('c2', 's1');
  },
  latecomer: 'c3',
  situation: 'For two minutes, c1 was cut off in the middle of r1, and c2 could not reach s1',
  rule: 'Only the primary row tells whether a lock has committed, however old that lock is. A reader waits for that row without a limit: until then it does not pass the lock, remove it or abort.',
});

export const oldLocksOfF = oldLocks({
  part: IN_F,
  steps: (calm) => afterEachSend(calm, calm.nodes, Infinity),
  cut: (cluster) => cluster.partition(['c1'], ['s1'], ['s2']),
  latecomer: 'c3',
  situation: 'For two minutes in the middle of r1, c1, s1 and s2 could not reach each other',
  rule: 'A lock never expires, because its writer may have committed. No other writer takes it over, and a read waits for it without a limit.',
});

export const oldLocksOfG = oldLocks({
  part: IN_G,
  steps: (calm) =>
    calm
      .sent(({ node, to }) => node !== to && node.startsWith('s') && to.startsWith('s'))
      .map(({ atMs }) => atMs + 0.5),
  cut: (cluster) => cluster.partition(['s1'], ['s2']),
  latecomer: 'c2',
  situation: 'For two minutes in the middle of r1, g1 and g2 could not reach each other',
  rule: 'A group that has voted keeps its locks until it learns the decision, however long that takes. Other transactions wait for them, or are tried again.',
});
