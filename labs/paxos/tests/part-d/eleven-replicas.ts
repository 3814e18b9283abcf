// Part D: the members of a large cluster, whose names begin like those of other replicas.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { ANSWER_WITHIN_MS, doneWith, type LogCluster, put, told } from '../log-cluster.ts';
import { logLaws as invariants } from '../log-laws.ts';
import { ALONE_MS } from '../steering.ts';

const REPLICAS = Array.from({ length: 11 }, (_, at) => `r${at + 1}`);

const guide =
  'First make D22 pass. The first members are the first FIRST_MEMBERS of replicasOf(…), however many replicas there are. Compare whole names: r10 begins with r1, and sort() puts it before r2.';

function withOnly(subject: Subject<ReplicatedLog>, up: readonly NodeId[]): LogCluster {
  const replicas = Object.fromEntries(REPLICAS.map((replica) => [replica, 'replica-with-members']));
  const cluster = subject.cluster({
    nodes: { ...replicas, c1: 'client' },
    invariants,
    network: { delayMs: 5 },
  });
  for (const replica of REPLICAS) if (!up.includes(replica)) cluster.crash(replica);
  return cluster;
}

/** r10 and r11 become the members. Their names begin with that of r1, which is none. */
async function expectWholeNames(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = withOnly(subject, ['r1', 'r2', 'r10', 'r11']);
  await doneWith(cluster, cluster.request('c1', { kind: 'members', replicas: ['r10', 'r11'] }));
  cluster.crash('r11');
  const command = put('x', 'a');
  cluster.request('c1', command);
  await cluster.runFor(3 * ALONE_MS);
  const applied = cluster.outputs('applied').find(({ data }) => data.command.kind === 'put');
  cluster.expect(
    applied === undefined,
    `${applied?.node} applied ${told(command)}. The members are r10 and r11, and only r1, r2 and r10 are up`,
    applied,
    'A majority of two members is both. Keep the members as a list, and compare whole names: the text "r10 r11" contains r1.',
  );
}

export const elevenReplicas: LabTest = labTest<ReplicatedLog>({
  id: 'D31',
  title: 'among eleven replicas, only r1, r2 and r3 are members at first',
  reading: { work: 'lamport-2001', section: '§3' },
  guide,
  run: async (subject) => {
    const two = withOnly(subject, ['r2', 'r3']);
    const asked = two.request('c1', put('x', 'a'));
    await two.runUntil(() => asked.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'c1 is answered: of eleven replicas, r2 and r3 are up, two of the three members',
      cause: () => ({
        sentence: 'The others are down, and must not be needed',
        at: two.sent(({ node }) => node === 'c1').at(-1),
        advice: guide,
      }),
    });
    const one = withOnly(subject, ['r2', 'r10', 'r11']);
    one.request('c1', put('x', 'a'));
    // The client tries each replica in this time.
    await one.runFor(3 * ALONE_MS);
    const [applied] = one.outputs('applied');
    one.expect(
      applied === undefined,
      `${applied?.node} applied a command, and only r2, r10 and r11 are up: one of the three members`,
      applied,
    );
    await expectWholeNames(subject);
  },
});
