import {
  clusterProperty,
  crashes,
  labTest,
  type LabTest,
  scene,
  type Subject,
} from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Transactions } from '../contract.ts';
import { THREE_PHASE, TWO_PHASE } from '../scenarios/clusters.ts';
import { unhelpedVoter } from './causes/unhelped-voter.ts';
import {
  agreement,
  ATOMIC_COMMITMENT as reading,
  begin,
  COMMIT_AT_MS,
  commitRequests,
  giveWork,
  settle,
  twoPhaseRules,
  untilPrepared,
  validity,
} from './commit-rules.ts';
import { crashAfter, crashPoints, ends, isolate, type Run, spread, WITHIN_MS } from './run.ts';
import { aMessageWasCut, networkFaults, unreliable } from './weather.ts';

const twoPhase = { nodes: TWO_PHASE, invariants: twoPhaseRules, network: { delayMs: 10 } };
const threePhase = {
  nodes: THREE_PHASE,
  invariants: [
    validity,
    agreement(
      'No node may commit while a running participant is uncertain, or abort while one could still commit. A new coordinator first brings all to one state, because it may crash too. Only one participant at a time takes that place: the next one waits until that turn must be over.',
    ),
  ],
};

/** The student's faults must not depend on the seed of a test run. */
const FIXED = { seed: 1, network: { delayMs: 10 } };

async function runUpTo(cluster: Run, afterMs: number): Promise<void> {
  const isValid = typeof afterMs === 'number' && afterMs >= 0 && afterMs <= 5000;
  cluster.expect(isValid, `afterMs is ${JSON.stringify(afterMs)}, and must be from 0 to 5000`);
  begin(cluster);
  await cluster.runFor(COMMIT_AT_MS + afterMs);
}

async function survive(
  subject: Subject<Transactions>,
  faults: readonly Fault[],
  without?: string,
): Promise<Run> {
  const cluster = subject.cluster({ ...threePhase, faults });
  begin(cluster, 't1', without);
  await settle(cluster);
  return cluster;
}

export const partB: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'B1',
    title: 'without the coordinator, a participant learns the outcome from another one',
    reading,
    guide:
      'An uncertain participant asks the others too. One that knows the outcome tells it. One that has not voted aborts, and tells that.',
    run: async (subject) => {
      const cluster = subject.cluster(twoPhase);
      begin(cluster);
      await untilPrepared(cluster, 'p1', 'p2', 'p3');
      cluster.cutOneWay('c1', 'p2');
      await settle(cluster);
      for (const without of [undefined, 'p3']) {
        const unasked = subject.cluster(twoPhase);
        unasked.cutOneWay('c1', 'p3');
        begin(unasked, 't1', without);
        await untilPrepared(unasked, 'p1', 'p2');
        unasked.crash('c1');
        await settle(unasked);
      }
    },
  }),
  labTest<Transactions>({
    id: 'B2',
    title: 'your blockingCrash leaves all participants waiting until the coordinator is back',
    reading,
    guide:
      'Write blockingCrash in adversary.ts. Each message takes 10 ms. Choose a time at which all participants vote yes and none can learn the outcome. If one still decides, it has guessed: first make part A pass.',
    run: async (subject) => {
      const cluster = subject.cluster({ ...twoPhase, ...FIXED });
      await runUpTo(cluster, subject.functions().call('blockingCrash')?.afterMs);
      cluster.crash('c1');
      await cluster.runFor(WITHIN_MS);
      const [decided] = cluster.outputs('decided');
      cluster.expect(
        decided === undefined,
        `${decided?.node} decided, so this crash does not block it`,
        decided,
      );
      await untilPrepared(cluster, 'p1', 'p2', 'p3');
      cluster.restart('c1');
      await cluster.runUntil(() => cluster.outputs('decided').length > 0, {
        withinMs: WITHIN_MS,
        what: 'a participant learns the outcome',
        cause: () => ({
          sentence: 'Your crash blocked all participants, and then c1 restarted',
          at: cluster.acts.findLast(({ kind }) => kind === 'started'),
          advice:
            'blockingCrash is right. A participant in doubt keeps asking the coordinator too, and a restarted coordinator without a record aborts.',
        }),
      });
      await settle(cluster);
    },
  }),
  labTest<Transactions>({
    id: 'B3',
    title: 'three-phase commit commits on all yes, and aborts on one no',
    reading,
    guide:
      'Begin in three-phase.ts. Between the votes and the commit, the coordinator tells all participants that all have voted yes.',
    run: async (subject) => {
      const cluster = subject.cluster(threePhase);
      const [whole, partial] = [begin(cluster), begin(cluster, 't2', 'p2')];
      await ends(
        cluster,
        whole,
        'committed',
        'all participants had their work',
        'After the last yes, the coordinator announces that all have voted yes, and then commits: no timeout aborts any more. Here t2 is open too, and has to abort. Keep the votes and timers of each transaction apart.',
      );
      await ends(cluster, partial, 'aborted', 'p2 had no work');
      await settle(cluster);
      const slow = subject.cluster({ ...threePhase, network: { delayMs: 10 } });
      await ends(
        slow,
        begin(slow),
        'committed',
        'all participants had their work, and each message took 10 ms',
        'A question and its reply may take 20 ms together. Take a node for crashed only after a longer silence.',
      );
      await settle(slow);
    },
  }),
  labTest<Transactions>({
    id: 'B4',
    title: 'with three phases, the survivors of any one crash decide',
    reading,
    guide:
      'When the coordinator is silent, the running participant with the lowest number takes its place. The coordinator must not wait for ever for a participant either.',
    run: async (subject) => {
      for (const without of [undefined, 'p1']) {
        const calm = await survive(subject, [], without);
        for (const crash of spread(crashPoints(calm, ['c1', 'p1']), 80))
          await survive(subject, [crash], without);
      }
    },
  }),
  labTest<Transactions>({
    id: 'B5',
    title: 'the survivors agree even if each node that decides crashes at once',
    reading,
    guide:
      'The next participant takes over when the new coordinator is silent too. The last one decides alone.',
    run: async (subject) => {
      for (const first of spread(crashPoints(await survive(subject, []), ['c1']), 30)) {
        const once = await survive(subject, [first]);
        const later = crashPoints(once, ['p1']).filter(({ atMs }) => atMs > first.atMs);
        for (const second of spread(later, 6)) await survive(subject, [first, second]);
        const faults: Fault[] = [first];
        // Each round repeats the run, and stops one more participant right after its output.
        for (let run = once; faults.length < 3; run = await survive(subject, faults)) {
          const { acts } = run;
          const decided = run
            .outputs('decided')
            .find(({ node }) => faults.every((one) => 'node' in one && one.node !== node));
          if (decided === undefined) break;
          const before = acts.filter((act) => act.event === decided.event).indexOf(decided);
          // Its first message after the output may still leave.
          await survive(subject, [...faults, crashAfter(before + 1, decided)]);
          faults.push(crashAfter(before, decided));
        }
        await survive(subject, [
          first,
          ...['p1', 'p2'].map((node): Fault => ({ kind: 'crash', node, atMs: first.atMs + 15 })),
        ]);
      }
    },
  }),
  labTest<Transactions>({
    id: 'B6',
    title: 'your splittingPartition makes three-phase commit decide both ways',
    reading: { work: 'paper-trail-3pc', section: 'the whole article' },
    guide:
      'Write splittingPartition in adversary.ts. Each message takes 10 ms, and a cut drops messages under way. Only one side should learn that all have voted yes.',
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: THREE_PHASE, invariants: [validity], ...FIXED });
      const { afterMs, side } = { ...subject.functions().call('splittingPartition') };
      const chosen = cluster.nodes.filter((node) => Array.isArray(side) && side.includes(node));
      cluster.expect(
        chosen.length > 0 && chosen.length < cluster.nodes.length,
        `side is ${JSON.stringify(side)}, and must name some of c1, p1, p2 and p3, but not all`,
      );
      await runUpTo(cluster, afterMs);
      isolate(cluster, ...chosen);
      await settle(cluster);
      const outcomes = new Set(cluster.outputs('decided').map(({ data }) => data?.outcome));
      cluster.expect(
        outcomes.size === 2,
        `all participants ${[...outcomes].join()} t1, so this partition does not split them`,
      );
    },
  }),
  clusterProperty<Transactions>({
    id: 'B7',
    title: 'with two phases and the coordinator gone, one decision unblocks all participants',
    reading,
    violates: 'a participant is blocked only while all participants are uncertain',
    guide:
      'First make B1 pass. An uncertain participant keeps asking all others, also after a restart. A participant that knows the outcome tells it, also if it has read it from its journal.',
    scene: scene<Transactions>({
      nodes: { coordinator: 1, participant: [2, 4] },
      network: unreliable,
      workload: commitRequests('coordinator'),
      operations: [1, 4],
      withinMs: 200,
      faults: [...networkFaults, crashes({ roles: ['participant'], forMs: [1, 100] })],
    }),
    invariants: twoPhaseRules,
    prepare: giveWork,
    check: async (cluster) => {
      cluster.crash('c1');
      cluster.heal();
      const isInformed = () => {
        const decisions = cluster.outputs('decided');
        return cluster.outputs('prepared').every(({ node, data }) => {
          const known = decisions.filter((act) => act.data?.transaction === data.transaction);
          return known.length === 0 || known.some((act) => act.node === node);
        });
      };
      await cluster.runUntil(isInformed, {
        withinMs: WITHIN_MS,
        what: 'every participant that voted yes learns the outcome that another one knows',
        cause: () => unhelpedVoter(cluster),
      });
    },
    needs: [
      aMessageWasCut,
      {
        mark: 'a participant committed',
        when: (cluster) =>
          cluster.outputs('decided').some(({ data }) => data?.outcome === 'committed'),
      },
    ],
  }),
];
