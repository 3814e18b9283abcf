import {
  clusterProperty,
  labTest,
  type LabTest,
  requests,
  scene,
  type Subject,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { Transactions } from '../contract.ts';
import { transact } from '../scenarios/clusters.ts';
import { anomalyUnder, everyRun } from './every-run.ts';
import { ends } from './run.ts';
import { idleHolder } from './part-c/idle-client.ts';
import { locksAfterAWait } from './part-c/locks-after-a-wait.ts';
import { overtakenReads } from './part-c/overtaken-reads.ts';
import { statementsEnd } from './part-c/statement-rules.ts';
import { aMessageWasCut, networkFaults, someEnded, transactions, unreliable } from './weather.ts';
import { audit, everyAnswer, oneByOne, sideBySide } from './workloads.ts';
import {
  LOCKS,
  SNAPSHOTS,
  type Design,
  specOf,
  type Planned,
  play,
  TEMPTATIONS,
} from './part-c/schedules.ts';

const WAITS =
  'A statement that cannot have its lock waits, without a timeout. Abort it only if the waits form a cycle.';

/** The four tests that both designs have, numbered from `first`. */
function testsOf(design: Design, first: number): LabTest[] {
  const { name, role, level, reading, rule, guide } = design;
  const violates = rule.rule;
  const request = fc
    .tuple(transactions, fc.constantFrom(0, 20, 70), fc.nat(7))
    .map(([drawn, thinkMs, die]) => ({ ...drawn, thinkMs, ...(die === 7 && { rollsBack: true }) }));
  return [
    labTest<Transactions>({
      id: `C${first}`,
      title: `${name}: transactions without a conflict commit, and read their own appends`,
      reading,
      guide: `Begin in ${name}.ts. End each statement with this.finish. A read passes its list, with the transaction's own append at the end.`,
      run: async (subject) => {
        await oneByOne(subject.cluster(specOf(design)));
        await sideBySide(subject.cluster(specOf(design)));
      },
    }),
    labTest<Transactions>({
      id: `C${first + 1}`,
      title: `${name}: the schedules of the classic anomalies keep the level ${level}`,
      reading,
      guide,
      run: async (subject) => {
        for (const plan of Object.values(TEMPTATIONS)) await play(subject, design, ...plan);
        if (design === LOCKS) await locksAfterAWait(subject);
      },
    }),
    clusterProperty<Transactions>({
      id: `C${first + 4}`,
      title: `${name}: random transactions end, and keep the level ${level}`,
      reading,
      guide,
      violates,
      scene: scene<Transactions>({
        nodes: { client: [1, 3], [role]: 1 },
        network: unreliable,
        workload: requests({ to: 'client', request }),
        operations: [2, 8],
        withinMs: 300,
        faults: networkFaults,
      }),
      invariants: [rule, statementsEnd],
      liveness: everyAnswer,
      check: (cluster) => audit(cluster),
      needs: [aMessageWasCut, someEnded('aborted')],
    }),
    everyRun({
      id: `C${first + 5}`,
      title: `${name}: every order of three transactions keeps the level ${level}`,
      reading,
      guide: `${rule.advice} In this test this.now() stands still, so order transactions by a counter.`,
      violates,
      space: {
        nodes: specOf(design).nodes,
        requests: ['read x, append x, append y', 'read y, append x', 'read y, read x'].map(
          (text) => ({ node: 'c1', request: transact(text) }),
        ),
        // The search has no ticks. With this, its run is repeated in few milliseconds.
        tickMs: 1,
        // The given client only passes results on, so the order in which it gets them changes nothing.
        allows: (step, { messages }) =>
          step.kind !== 'deliver' || step.to === 'c1' || messages.every(({ to }) => to !== 'c1'),
      },
      wrong: anomalyUnder(level),
    }),
  ];
}

/** Expects that both commit, and that the quick transaction does not wait for the slow one. */
async function overtakes(
  subject: Subject<Transactions>,
  design: Design,
  slow: string,
  quick: string,
): Promise<void> {
  const { cluster, asked } = await play(subject, design, [slow, 0, 2000], [quick, 20, 0]);
  for (const one of asked) await ends(cluster, one, 'committed', 'it has no conflict');
  cluster.expect(
    (asked[1]?.answeredAtMs ?? 0) < 2000,
    `r2 (${quick}) waited for r1 (${slow})`,
    asked[1],
  );
}

/** Expects that at most one of the `rivals` is aborted, and no other transaction. */
async function oneLoses(
  subject: Subject<Transactions>,
  design: Design,
  rivals: readonly Planned[],
  others: readonly Planned[] = [],
): Promise<void> {
  const { cluster, asked } = await play(subject, design, ...rivals, ...others);
  for (const one of asked.slice(rivals.length))
    await ends(cluster, one, 'committed', 'it is not on the cycle of waits');
  const aborted = asked.filter(({ response }) => response?.kind === 'aborted');
  cluster.expect(
    aborted.length <= 1,
    `${aborted.map(({ id }) => id).join(' and ')} were aborted, but one abort ends their conflict`,
    aborted.at(-1),
  );
}

export const partC: readonly LabTest[] = [
  ...testsOf(LOCKS, 1),
  labTest<Transactions>({
    id: 'C3',
    title: 'locks: readers share a key, and a long wait is no deadlock',
    reading: LOCKS.reading,
    guide: `Only an exclusive lock conflicts with another lock on its key. ${WAITS}`,
    run: async (subject) => {
      await overtakes(subject, LOCKS, 'read x, append y', 'read x, append z');
      const plans: [advice: string, ...Planned[]][] = [
        [
          'r1, r3 and r4 all wait for r2. A waiter has no edge to a later waiter for its key.',
          ['read z, append x', 0, 100],
          ['append x', 20, 4000],
          ['read x', 40, 0],
          ['read x', 60, 0],
        ],
        [
          'r4 waits for r2 and r3, which share the lock on y and both wait for r1. A search may reach one transaction on two paths, and that is no cycle.',
          ['append x', 0, 500],
          ['read y, read x', 10, 20],
          ['read y, read x', 20, 20],
          ['append y', 100, 0],
        ],
        [
          'The append of r2 waits for the shared lock of r1, but not for its own.',
          ['read x', 0, 500],
          ['read x, append x', 20, 0],
        ],
      ];
      for (const [advice, ...plan] of plans) {
        const { cluster, asked } = await play(subject, LOCKS, ...plan);
        for (const one of asked)
          await ends(cluster, one, 'committed', 'there was no deadlock', `${WAITS} ${advice}`);
      }
      for (const again of ['read x', 'append x']) {
        const { cluster, asked } = await play(
          subject,
          LOCKS,
          [`read x, ${again}`, 0, 100],
          ['append x', 20, 0],
        );
        for (const one of asked)
          await ends(
            cluster,
            one,
            'committed',
            'r1 was the only holder of the lock on x',
            'A transaction that holds a lock on a key does not queue behind the waiters for that key. It waits only for other holders.',
          );
      }
      await idleHolder(subject);
    },
  }),
  labTest<Transactions>({
    id: 'C4',
    title: 'locks: a deadlock costs one transaction of its cycle',
    reading: LOCKS.reading,
    guide:
      'A waiting transaction waits for all other holders of a conflicting lock. Follow these edges as far as they go. If they lead back, abort one transaction on the cycle and free its locks.',
    run: async (subject) => {
      await oneLoses(subject, LOCKS, [
        ['read x, append x', 0, 100],
        ['read x, append x', 20, 100],
      ]);
      await oneLoses(subject, LOCKS, [
        ['append x, read y', 0, 100],
        ['append y, read z', 20, 100],
        ['append z, read x', 40, 100],
      ]);
      await oneLoses(
        subject,
        LOCKS,
        [
          ['append x2, append x, read y', 0, 50],
          ['append y, read x', 20, 100],
        ],
        [['read x2', 30, 0]],
      );
      // The cycle runs through the second of three holders of a shared lock.
      await oneLoses(
        subject,
        LOCKS,
        [
          ['read x, append y', 10, 100],
          ['append y, append x', 30, 100],
        ],
        [
          ['read x', 0, 500],
          ['read x', 20, 500],
        ],
      );
    },
  }),
  ...testsOf(SNAPSHOTS, 7),
  labTest<Transactions>({
    id: 'C9',
    title: 'snapshots: readers and writers neither wait for nor abort each other',
    reading: SNAPSHOTS.reading,
    guide:
      'A read takes the latest version that is not after its snapshot. Only two appends to one key conflict.',
    run: async (subject) => {
      await overtakes(subject, SNAPSHOTS, 'append x', 'read x');
      await overtakes(subject, SNAPSHOTS, 'read x, read y', 'append x, append y');
      await overtakes(subject, SNAPSHOTS, 'read x, append y', 'append x');
      await overtakenReads(subject);
    },
  }),
  labTest<Transactions>({
    id: 'C10',
    title: 'snapshots: of two concurrent updates of a key, one commits',
    reading: SNAPSHOTS.reading,
    guide:
      'The first committer wins. An append of a transaction that never commits is no conflict.',
    run: async (subject) => {
      await oneLoses(subject, SNAPSHOTS, [
        ['read x, append x', 0, 100],
        ['read x, append x', 20, 100],
      ]);
      const { cluster, asked } = await play(
        subject,
        SNAPSHOTS,
        ['append x', 0, 50, 'rollback'],
        ['read x, append x', 20, 100],
      );
      for (const one of asked.slice(1)) await ends(cluster, one, 'committed', 'r1 had rolled back');
    },
  }),
].toSorted((one, other) => Number(one.id.slice(1)) - Number(other.id.slice(1)));
