import {
  clusterProperty,
  crashes,
  labTest,
  type LabTest,
  requests,
  scene,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { Transactions } from '../contract.ts';
import { PATIENCE_MS } from '../given.ts';
import { SAGA } from '../scenarios/clusters.ts';
import { SHORT_SILENCE_MS, waitedAndRepeated } from './backoff.ts';
import { withCauses } from './causes/watched-search.ts';
import { A_DEADLINE_PASSES, answersOf, everyRun } from './every-run.ts';
import { answered, crashPoints, ends, type Run, spread, WITHIN_MS } from './run.ts';
import { noneIsHalfDone, sagaOrder } from './part-e/saga-rules.ts';
import { BACKWARD_RECOVERY, saga, SERVICES } from './part-e/sagas.ts';
import { aMessageWasCut, networkFaults, someEnded, unreliable } from './weather.ts';

const reading = BACKWARD_RECOVERY;
const spec = { nodes: SAGA, invariants: [sagaOrder] };
const EFFECTS = ['performed', 'compensated'];
/** One step may take this long. Three take more than twice PATIENCE_MS. */
const SILENCE_MS = 380;
const liveness = {
  goal: noneIsHalfDone,
  withinMs: WITHIN_MS,
  what: 'every saga ends with all of its steps in effect, or none',
};

/** Lets late messages arrive before it looks at the result. */
async function settle(cluster: Run): Promise<void> {
  await cluster.runFor(8 * PATIENCE_MS);
  await cluster.runUntil(() => noneIsHalfDone(cluster), liveness);
}

/** A goal that looks at each act once, so that it stays cheap in a flood of messages. */
function hasPerformed(cluster: Run, steps: number): () => boolean {
  let seen = 0;
  let count = 0;
  return () => {
    for (const act of cluster.acts.slice(seen))
      if (act.kind === 'output' && act.output === 'performed') count += 1;
    seen = cluster.acts.length;
    return count >= steps;
  };
}

function turnedBackAfterBackoff(cluster: Run): boolean {
  const step = cluster.outputs('performed').at(-1);
  const [undone] = cluster.outputs('compensated');
  if (step === undefined || undone === undefined) return false;
  return waitedAndRepeated(cluster, step.node, { fromMs: step.atMs, untilMs: undone.atMs });
}

export const partE: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'E1',
    title: 'the steps of a saga happen in order and once, despite lost and repeated messages',
    reading,
    guide:
      "Begin in saga.ts. The coordinator asks one service after the other, and repeats every RETRY_MS. A service outputs 'performed' once for each saga.",
    run: async (subject) => {
      const cluster = subject.cluster({
        ...spec,
        network: { duplicateProbability: 1 },
        faults: [{ kind: 'cut', atMs: 0, links: [['s2', 'c1']], forMs: 150 }],
      });
      const asked = [saga(), saga(undefined, ['s3', 's1'])].map((one) =>
        cluster.request('c1', one),
      );
      for (const one of asked) await ends(cluster, one, 'committed', 'all steps are possible');
      await settle(cluster);
      for (const eachMs of [SILENCE_MS, SHORT_SILENCE_MS]) {
        const slow = subject.cluster(spec);
        for (const [at, service] of SERVICES.entries())
          slow.inject({ kind: 'cut', atMs: 0, links: [[service, 'c1']], forMs: eachMs * (at + 1) });
        const delayed = slow.request('c1', saga());
        await answered(slow, delayed);
        if (eachMs === SILENCE_MS && turnedBackAfterBackoff(slow)) continue;
        await ends(
          slow,
          delayed,
          'committed',
          'no step was without a reply for PATIENCE_MS',
          'Each step has PATIENCE_MS of its own. Begin the wait anew when you go on to the next step.',
        );
        break;
      }
    },
  }),
  labTest<Transactions>({
    id: 'E2',
    title: 'after a refusal, the earlier steps are compensated in reverse order',
    reading,
    guide:
      'Only the service may refuse its step. The coordinator then compensates the steps before it, and never gives up on a compensation.',
    run: async (subject) => {
      for (const [before, refuser] of SERVICES.entries()) {
        const cluster = subject.cluster({ ...spec, network: { duplicateProbability: 1 } });
        const asked = cluster.request('c1', saga(refuser));
        await cluster.runUntil(hasPerformed(cluster, before), {
          withinMs: WITHIN_MS,
          what: `the steps before that of ${refuser} are performed`,
        });
        if (before > 0)
          cluster.inject({
            kind: 'crash',
            atMs: cluster.nowMs,
            node: 's1',
            forMs: 12 * PATIENCE_MS,
          });
        await ends(cluster, asked, 'aborted', `the step of ${refuser} is not possible`);
      }
    },
  }),
  labTest<Transactions>({
    id: 'E3',
    title: 'a step without a reply is compensated, even if the compensation overtakes it',
    reading,
    guide:
      'After PATIENCE_MS without a reply, turn back. The silent service may have performed its step, or may get it later.',
    run: async (subject) => {
      const forMs = 3 * PATIENCE_MS;
      const late = (from: string, to: string) =>
        ({ kind: 'link', atMs: 0, from, to, delayMs: 2 * forMs, forMs }) as const;
      const plans: Run['faults'][] = [
        [late('s2', 'c1')],
        [late('c1', 's2')],
        // The service restarts between the compensation and the step.
        [late('c1', 's2'), { kind: 'crash', atMs: 1.7 * forMs, node: 's2', forMs: 10 }],
        // The reply to the step arrives while the compensation cannot.
        [late('s2', 'c1'), { kind: 'cut', atMs: 300, links: [['c1', 's2']], forMs: 3 * forMs }],
      ];
      for (const faults of plans) {
        const cluster = subject.cluster({ ...spec, faults });
        await ends(
          cluster,
          cluster.request('c1', saga()),
          'aborted',
          `s2 was silent for ${forMs} ms`,
        );
        await settle(cluster);
      }
      // The silent step is the first one, the last one, or the only one.
      for (const [silent, services] of [
        ['s1', SERVICES],
        ['s3', SERVICES],
        ['s1', ['s1']],
      ] as const) {
        for (const fault of [late(silent, 'c1'), late('c1', silent)]) {
          const cluster = subject.cluster({ ...spec, faults: [fault] });
          await ends(
            cluster,
            cluster.request('c1', saga(undefined, [...services])),
            'aborted',
            `${silent} was silent for ${forMs} ms`,
          );
          await settle(cluster);
        }
      }
    },
  }),
  labTest<Transactions>({
    id: 'E4',
    title: 'the coordinator may crash after each single effect, and finishes the saga',
    reading,
    guide:
      'Sync the saga and its direction to the journal before each command. In onStart, go on with every saga of the journal.',
    run: async (subject) => {
      for (const request of [saga(), saga('s3')]) {
        const calm = subject.cluster(spec);
        await answered(calm, calm.request('c1', request));
        for (const crash of spread(crashPoints(calm, ['c1']), 60)) {
          const cluster = subject.cluster({ ...spec, faults: [{ ...crash, forMs: 20 }] });
          cluster.request('c1', request);
          await settle(cluster);
        }
      }
      // The saga has ended, and a silent service must not reopen it after a restart.
      const cluster = subject.cluster(spec);
      await answered(cluster, cluster.request('c1', saga()));
      cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'c1', forMs: 20 });
      cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 's3', forMs: 3 * PATIENCE_MS });
      await settle(cluster);
    },
  }),
  clusterProperty<Transactions>({
    id: 'E5',
    title: 'under losses, partitions and crashes, no saga stays half done',
    reading,
    violates: sagaOrder.rule,
    guide:
      'First make E3 and E4 pass. Every open saga needs a timer that repeats its command, also after a restart.',
    scene: scene<Transactions>({
      nodes: { 'coordinator-saga': 1, service: 3 },
      network: unreliable,
      operations: [1, 5],
      withinMs: 1500,
      workload: requests({
        to: 'coordinator-saga',
        request: fc
          .tuple(fc.constantFrom(undefined, 's3'), fc.shuffledSubarray(SERVICES, { minLength: 1 }))
          .map((drawn) => saga(...drawn)),
      }),
      faults: [
        ...networkFaults,
        crashes({ roles: ['service'], forMs: [1, 900] }),
        crashes({ roles: ['coordinator-saga'], forMs: [1, 300], afterEffects: 4 }),
      ],
    }),
    invariants: [sagaOrder],
    liveness,
    check: settle,
    needs: [aMessageWasCut, someEnded('committed'), someEnded('aborted')],
  }),
  withCauses(
    [sagaOrder],
    everyRun({
      id: 'E6',
      title: 'in every run with two timeouts and a crash, the effects fit the answer',
      reading,
      violates: sagaOrder.rule,
      guide:
        'This test knows no time, only order: a compensation may overtake its step, and a node may crash. The coordinator syncs its turn to compensation before it sends one, and a service syncs each change of a step. First make E3, E4 and E7 pass.',
      space: {
        nodes: SAGA,
        requests: [{ node: 'c1', request: saga(undefined, ['s1', 's2']) }],
        faults: { crashes: 1, restarts: 'at once' },
        timers: 2,
        ...A_DEADLINE_PASSES,
        outputs: EFFECTS,
      },
      wrong: (state) => {
        const [answer] = answersOf(state);
        const allowed = [
          ...(answer === 'aborted' ? [] : ['performed']),
          ...(answer === 'committed' ? [] : ['', EFFECTS.join(', ')]),
        ];
        for (const service of ['s1', 's2']) {
          const effects = (state.histories[service] ?? [])
            .flatMap((event) => (event.kind === 'output' ? [event.output] : []))
            .join(', ');
          if (!allowed.includes(effects))
            return `the outputs of ${service} are [${effects}], and the saga is ${String(answer ?? 'unanswered')}`;
        }
        return undefined;
      },
    }),
  ),
];
