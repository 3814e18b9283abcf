import { clusterProperty, crashes, labTest, type LabTest, scene } from '@netsplit/harness';
import type { Outputs, Transactions } from '../contract.ts';
import { PATIENCE_MS, RETRY_MS } from '../given.ts';
import { nodesOf, TWO_PHASE } from '../scenarios/clusters.ts';
import { SHORT_SILENCE_MS, waitedAndRepeated } from './backoff.ts';
import {
  agreement,
  ATOMIC_COMMITMENT as reading,
  begin,
  commitRequests,
  giveWork,
  settle,
  termination,
  TO_AGREE,
  twoPhaseRules as invariants,
  untilPrepared,
  validity,
  work,
} from './commit-rules.ts';
import { A_DEADLINE_PASSES, answersOf, eventsOf, everyRun } from './every-run.ts';
import { decisionsNameTransactions, whyUndecided } from './causes/missing-decision.ts';
import { withCauses } from './causes/watched-search.ts';
import { bridgesALostYes } from './part-a/lost-yes.ts';
import { commitWithMany } from './part-a/many-participants.ts';
import { answered, type Asked, crashPoints, ends, isolate, type Run, spread } from './run.ts';
import { aMessageWasCut, networkFaults, someEnded, unreliable } from './weather.ts';

const spec = { nodes: TWO_PHASE, invariants };
const violates = 'a transaction commits at all participants or at none';

/** One more repetition and its reply still fit into PATIENCE_MS. */
const SILENCE_MS = PATIENCE_MS - 2 * RETRY_MS;

/** The longest patience, for a node that looks at its deadlines only when it repeats a message. */
const GIVEN_UP_MS = 2 * PATIENCE_MS + 2 * RETRY_MS;

const ONLY_ORDER =
  'This test knows no time, only order: a timer may fire while a message is still under way.';

function abortedAfterBackoff(cluster: Run, { response, invokedAtMs: fromMs }: Asked): boolean {
  const untilMs = cluster.outputs('decided')[0]?.atMs ?? cluster.nowMs;
  return response?.kind === 'aborted' && waitedAndRepeated(cluster, 'p2', { fromMs, untilMs });
}

export const partA: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'A1',
    title: 'a transaction commits when all participants vote yes',
    reading,
    guide:
      "Begin in two-phase.ts. The coordinator asks every participant to prepare. Each outputs 'prepared' and votes. The coordinator answers and tells all, and each outputs 'decided'.",
    run: async (subject) => {
      const cluster = subject.cluster(spec);
      for (const asked of [begin(cluster), begin(cluster, 't2')])
        await ends(cluster, asked, 'committed', 'all participants had their work');
      await settle(cluster);
      await commitWithMany(subject);
    },
  }),
  labTest<Transactions>({
    id: 'A2',
    title: 'one no aborts the transaction, and a no stays a no',
    reading,
    guide:
      'A participant without work for the transaction votes no. It keeps to that if the work comes later.',
    run: async (subject) => {
      const cluster = subject.cluster({ ...spec, network: { duplicateProbability: 1 } });
      const asked = begin(cluster, 't1', 'p3');
      await ends(cluster, asked, 'aborted', 'p3 had no work');
      cluster.expect(
        cluster.nowMs < PATIENCE_MS,
        `c1 aborted t1 only at ${Math.round(cluster.nowMs)} ms, although p3 had no work and no message was lost`,
        asked,
        'A participant without work sends a no, and the coordinator aborts on it without waiting for its timeout.',
      );
      await settle(cluster);
      // The no is lost, so the coordinator asks again after the work has come.
      const late = subject.cluster({
        ...spec,
        faults: [{ kind: 'cut', atMs: 0, links: [['p3', 'c1']], forMs: 150 }],
      });
      begin(late, 't1', 'p3');
      work(late, 'p3', 't1', 100);
      await late.runFor(150);
      await settle(late);
    },
  }),
  labTest<Transactions>({
    id: 'A3',
    title: 'a short silence is bridged, and a long one before the vote aborts',
    reading,
    guide:
      'Repeat the request for a vote every RETRY_MS. After PATIENCE_MS the coordinator aborts, and so does a participant that has not voted.',
    run: async (subject) => {
      for (const link of [
        ['c1', 'p2'],
        ['p2', 'c1'],
      ] as const) {
        for (const forMs of [SILENCE_MS, SHORT_SILENCE_MS]) {
          const cluster = subject.cluster({
            ...spec,
            faults: [{ kind: 'cut', atMs: 0, links: [[...link]], forMs }],
          });
          const asked = begin(cluster);
          await answered(cluster, asked);
          if (forMs === SILENCE_MS && abortedAfterBackoff(cluster, asked)) continue;
          await ends(
            cluster,
            asked,
            'committed',
            `p2 was silent for only ${forMs} ms`,
            'Repeat the request for a vote every RETRY_MS, and vote again on each copy. Only a no or the end of PATIENCE_MS aborts. The question of a participant in doubt does not.',
          );
          await settle(cluster);
          break;
        }
      }
      await bridgesALostYes(subject);
      const cluster = subject.cluster(spec);
      isolate(cluster, 'p2');
      await ends(cluster, begin(cluster), 'aborted', 'p2 never voted');
      await settle(cluster);
      for (const act of [
        cluster.acts.find(({ kind }) => kind === 'responded'),
        cluster.outputs('decided').find(({ node }) => node === 'p2'),
      ]) {
        const atMs = Math.round(act?.atMs ?? 0);
        cluster.expect(
          atMs <= GIVEN_UP_MS,
          `${act?.node} gave up on t1 only at ${atMs} ms, and may wait at most twice PATIENCE_MS`,
          act,
        );
      }
    },
  }),
  labTest<Transactions>({
    id: 'A4',
    title: 'a participant that voted yes waits for the decision, however long it takes',
    reading,
    guide:
      'The decision may be lost. Repeat it until it is acknowledged, or let the participant ask until it knows, also after a restart.',
    run: async (subject) => {
      for (const without of [undefined, 'p3']) {
        for (const restarted of [[], ['p1'], ['c1', 'p1', 'p2', 'p3']]) {
          const cluster = subject.cluster({ ...spec, network: { delayMs: 5 } });
          begin(cluster, 't1', without);
          await untilPrepared(cluster, 'p1');
          cluster.inject({
            kind: 'cut',
            atMs: cluster.nowMs,
            links: ['c1', 'p2', 'p3'].map((from) => [from, 'p1']),
          });
          await cluster.runFor((restarted.length === 0 ? 60 : 4) * PATIENCE_MS);
          for (const node of restarted)
            cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node, forMs: 10 });
          await cluster.runFor(PATIENCE_MS);
          cluster.heal();
          await settle(cluster);
        }
      }
    },
  }),
  ...[
    { id: 'A5', role: 'the coordinator', node: 'c1' },
    { id: 'A6', role: 'a participant', node: 'p2' },
  ].map(({ id, role, node }) =>
    labTest<Transactions>({
      id,
      title: `${role} may crash after each single effect`,
      reading,
      guide:
        "Write, sync, and only then send or output. In onStart, output 'prepared' and 'decided' again for the journal's records. A transaction that was open at the crash still needs a decision.",
      run: async (subject) => {
        for (const without of [undefined, 'p3']) {
          const calm = subject.cluster(spec);
          begin(calm, 't1', without);
          await settle(calm);
          for (const crash of spread(crashPoints(calm, [node]), 60)) {
            const cluster = subject.cluster({ ...spec, faults: [{ ...crash, forMs: 1 }] });
            begin(cluster, 't1', without);
            await cluster.runFor(crash.atMs);
            // p1 misses the decision, and has to learn it after the restart.
            if (node === 'c1') isolate(cluster, 'p1');
            await cluster.runFor(3 * PATIENCE_MS);
            cluster.resume(node);
            cluster.heal();
            await settle(cluster);
            await answered(cluster, cluster.request('c1', { kind: 'commit', transaction: 't1' }));
          }
        }
      },
    }),
  ),
  clusterProperty<Transactions>({
    id: 'A7',
    title: 'under losses, partitions and crashes, all nodes reach the same decision',
    reading,
    violates,
    invariants,
    guide:
      'First make A3 to A6 pass. If a participant never decides, look for the timer that should repeat its question or the decision.',
    scene: scene<Transactions>({
      nodes: { coordinator: 1, participant: [1, 4] },
      network: unreliable,
      workload: commitRequests('coordinator'),
      operations: [1, 6],
      withinMs: 1200,
      faults: [...networkFaults, crashes({ forMs: [1, 600], afterEffects: 5 })],
    }),
    prepare: giveWork,
    liveness: { ...termination, cause: whyUndecided },
    needs: [aMessageWasCut, someEnded('committed'), someEnded('aborted')],
  }),
  withCauses(
    [decisionsNameTransactions, validity, agreement(`${TO_AGREE} ${ONLY_ORDER}`)],
    everyRun({
      id: 'A8',
      title: 'in every run with two participants, a timeout and a crash, the decisions agree',
      reading,
      violates,
      guide: `${TO_AGREE} ${ONLY_ORDER}`,
      space: {
        nodes: nodesOf({ coordinator: 1, participant: 2 }),
        requests: [
          { node: 'p1', request: { kind: 'work', transaction: 't1', change: 'pay 5' } },
          { node: 'p2', request: { kind: 'work', transaction: 't1', change: 'get 5' } },
          { node: 'c1', request: { kind: 'commit', transaction: 't1' } },
        ],
        faults: { crashes: 1, insideHandlers: true, restarts: 'at once' },
        timers: 1,
        ...A_DEADLINE_PASSES,
        outputs: ['decided'],
      },
      wrong: (state) => {
        const deciders = new Map(answersOf(state).map((outcome) => [outcome, 'c1']));
        for (const { node, event } of eventsOf(state)) {
          if (event.kind === 'output')
            deciders.set((event.data as Outputs['decided'] | null)?.outcome, node);
        }
        return deciders.size > 1
          ? [...deciders].map(([outcome, node]) => `${node} ${String(outcome)} t1`).join(', but ')
          : undefined;
      },
    }),
  ),
];
