import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Crdts } from '../contract.ts';
import { SETTLE_MS } from '../given.ts';
import { convergence, everyRun } from './convergence.ts';
import { SAVE_FIRST } from './causes/excess-count.ts';
import { grownField } from './causes/growth.ts';
import {
  CHAIN,
  expectHandedOff,
  expectRetired,
  invariants,
  lostByLateMessage,
  neverTooMuch,
  runToMessage,
} from './handoff-rules.ts';
import { expectLastHandoffToSurvive } from './part-d/last-handoff.ts';
import {
  expectCountToStay,
  expectLaterCountToStay,
  expectSafeWithOtherGateway,
} from './part-d/retirement.ts';
import { expectSingleDelaysToBeHarmless } from './part-d/single-delays.ts';
import { HANDOFF } from './readings.ts';
import { ask, cut, type Objection, reboot, replicas, type Replicas, settle } from './replicas.ts';
import { wrongCount } from './rules.ts';
import { jsonLength, storedBy } from './sizes.ts';
import { count, increments, told } from './specifications.ts';
import { stuckCount } from './causes/stuck-count.ts';

/** A handoff takes four messages. Tests disturb it after each of them, and after two more. */
const MOMENTS = [1, 2, 3, 4, 5, 6];

const LATE_LOSSES =
  'A slot that a late message has opened must go when the source clock has passed it (step 2), or it blocks every later handoff. A late message can also lose a count in four ways: a reply from before a slot makes the source drop its token, an old slot makes it create a token that fits nowhere, an old token uses up a new slot, or an old state makes the destination drop or replace an open slot. Compare the clocks in each of these steps.';

/** Each phone counts 1 over a link that delays and repeats, and retires. Returns the size of each hub and gateway afterwards. */
export async function sizesAfter(
  subject: Subject<Crdts>,
  phones: number,
  gateways = 1,
): Promise<{ cluster: Replicas; sizes: readonly number[] }> {
  const cluster = replicas(subject, { ...CHAIN, gateway: gateways, phone: phones }, invariants);
  for (const from of cluster.nodesOf('phone')) {
    cluster.inject({
      kind: 'link',
      atMs: 0,
      from,
      to: 'g1',
      delayMs: 600,
      duplicateProbability: 1,
      forMs: 150,
    });
    await ask(cluster, from, count(1));
  }
  await cluster.runFor(SETTLE_MS / 2);
  await settle(cluster, wrongCount);
  const retirements = cluster
    .nodesOf('phone')
    .map((phone) => cluster.request(phone, { kind: 'retire' }));
  await expectRetired(cluster, retirements);
  for (const { node } of retirements) cluster.crash(node);
  await cluster.runFor(SETTLE_MS);
  return {
    cluster,
    sizes: ['h1', ...cluster.nodesOf('gateway')].map((node) => storedBy(cluster, node)),
  };
}

/** Advice for a node that is larger in the cluster of many phones than in that of few. */
function adviceOnGrowth(node: string, few: Replicas, many: Replicas): string {
  const [before, after] = [few.inspect(node), many.inspect(node)];
  const inFields = jsonLength(after) - jsonLength(before);
  // A saved field counts twice, so the disk is to blame only if it has grown far more.
  const isOnDisk = storedBy(many, node) - storedBy(few, node) > 3 * inFields;
  const path = grownField(before, after).join('.');
  const field = path === '' ? 'fields' : `field \`${path}\``;
  return `Look at the ${isOnDisk ? 'disk' : field} of ${node} at the end of the run: most of the growth is there. Keep nothing for each phone or each handoff but open slots and tokens. A slot goes when the source clock has passed it, and a cached token when its destination has used the slot.`;
}

/** The judge of D7. A shrunk run has a crash only if the failure needs it. */
function lostCount(cluster: Replicas): Objection | undefined {
  const objection = wrongCount(cluster);
  const crash = cluster.acts.findLast(({ kind }) => kind === 'crashed');
  if (objection === undefined || objection.advice !== undefined || crash === undefined)
    return objection;
  return {
    ...objection,
    sentence: `${objection.sentence}. ${crash.node} crashed in #${crash.event}`,
    advice: `Compare the state of ${crash.node} before its crash and after its restart. ${SAVE_FIRST} If the crash lost nothing, look for a late message. ${LATE_LOSSES}`,
  };
}

export const partD: readonly LabTest[] = [
  labTest<Crdts>({
    id: 'D1',
    title: 'the counts of the phones reach every node',
    reading: HANDOFF,
    guide:
      'In handoff-counter.ts, hand a count to the next lower tier in four steps: announce it, open a slot, make a token, fill the slot. The replies carry the total back.',
    run: async (subject) => {
      const cluster = replicas(subject, { hub: 2, gateway: 2, phone: 2 }, invariants);
      // Each phone has its own way to its own hub, so the hubs have to merge their counts.
      cut(cluster, ['p1', 'g2'], ['p2', 'g1'], ['g1', 'h2'], ['g2', 'h1']);
      for (const by of [1, 10]) {
        await ask(cluster, 'p1', count(by));
        await ask(cluster, 'p2', count(2 * by));
        await settle(cluster, by === 1 ? stuckCount : wrongCount, 5 * SETTLE_MS);
      }
    },
  }),
  labTest<Crdts>({
    id: 'D2',
    title: 'late messages neither repeat nor lose a handoff',
    reading: HANDOFF,
    guide: `First make D1 pass. ${LATE_LOSSES}`,
    run: async (subject) => {
      await expectSingleDelaysToBeHarmless(subject);
      for (const [from, to] of [
        ['p1', 'g1'],
        ['g1', 'p1'],
        ['g1', 'g2'],
      ] as const) {
        for (const atMs of [0, 150, 250]) {
          const cluster = replicas(subject, { ...CHAIN, gateway: to === 'g2' ? 2 : 1 }, invariants);
          cluster.inject({
            kind: 'link',
            atMs,
            from,
            to,
            delayMs: to === 'g2' ? 900 : 230,
            duplicateProbability: 1,
            forMs: 160,
          });
          for (const by of [1, 10, 100, 1000]) {
            await cluster.runFor(130);
            await ask(cluster, 'p1', count(by));
          }
          await cluster.runFor(800);
          await settle(cluster, lostByLateMessage);
        }
      }
    },
  }),
  labTest<Crdts>({
    id: 'D3',
    title: 'the count stays exact when a node crashes at any step of a handoff',
    reading: HANDOFF,
    guide:
      'Save the whole state, with its clocks, slots and tokens, before you send it or show its value. Read all of it in onStart: a token may still come for a slot from before the crash.',
    run: async (subject) => {
      for (const node of ['p1', 'g1', 'h1']) {
        for (const moment of MOMENTS) {
          for (const afterEffects of [undefined, 1]) {
            const cluster = replicas(subject, CHAIN, invariants);
            await ask(cluster, 'p1', count(1));
            await runToMessage(cluster, node, moment);
            if (afterEffects === undefined) await reboot(cluster, node);
            else
              cluster.inject({
                kind: 'crash',
                atMs: cluster.nowMs,
                node,
                afterEffects,
                ignoreTimers: true,
                forMs: 1,
              });
            cluster.request('p1', count(10), { atMs: cluster.nowMs + 120 });
            await settle(cluster, wrongCount);
          }
        }
      }
      await expectLastHandoffToSurvive(subject);
    },
  }),
  labTest<Crdts>({
    id: 'D4',
    title: 'a phone retires only when its count is safe elsewhere',
    reading: HANDOFF,
    guide:
      'Answer retire when the phone holds no count and no token. A token that was sent may not have arrived.',
    run: async (subject) => {
      for (const moment of [0, ...MOMENTS]) {
        const cluster = replicas(subject, CHAIN, invariants);
        await ask(cluster, 'p1', count(1));
        const retirement = cluster.request('p1', { kind: 'retire' });
        await runToMessage(cluster, 'p1', moment, () => retirement.answered);
        cluster.inject({
          kind: 'partition',
          atMs: cluster.nowMs,
          groups: [['p1'], ['g1', 'h1']],
          forMs: 500,
        });
        await expectRetired(cluster, [retirement], 500 + SETTLE_MS);
        await expectCountToStay(cluster, retirement);
      }
      await expectSafeWithOtherGateway(subject);
      await expectLaterCountToStay(subject);
    },
  }),
  labTest<Crdts>({
    id: 'D5',
    title: 'a handoff ends through the other gateway when a link fails for ever',
    reading: HANDOFF,
    guide:
      'A token belongs to one gateway. Let the other gateway keep a copy of it, and let the gateways exchange their states. A token fills its slot whichever node brings it.',
    run: async (subject) => {
      for (const gateway of ['g1', 'g2']) {
        // With two gateways, messages come in pairs. D10 cuts a single link after each message.
        for (const moment of [2, 4, 6]) {
          const cluster = replicas(subject, { ...CHAIN, gateway: 2 }, invariants);
          await ask(cluster, 'p1', count(7));
          await runToMessage(cluster, 'p1', moment);
          cut(cluster, ['p1', gateway]);
          await expectHandedOff(cluster);
        }
      }
    },
  }),
  labTest<Crdts>({
    id: 'D6',
    title: 'hubs and gateways keep nothing about phones that have retired',
    reading: HANDOFF,
    guide:
      'First make D1, D2 and D4 pass: this test measures the nodes only after every count has arrived and every phone has retired.',
    run: async (subject) => {
      const few = await sizesAfter(subject, 2, 2);
      const { cluster, sizes } = await sizesAfter(subject, 30, 2);
      for (const [index, node] of ['h1', 'g1', 'g2'].entries()) {
        const growth = (sizes[index] ?? 0) - (few.sizes[index] ?? 0);
        cluster.expect(
          growth <= 100,
          `${node} keeps ${growth} characters more after 30 phones have retired than after 2; 100 are allowed`,
          undefined,
          adviceOnGrowth(node, few.cluster, cluster),
        );
      }
    },
  }),
  convergence({
    id: 'D7',
    title: 'the handoff counter is exact after loss, copies, partitions and crashes',
    reading: HANDOFF,
    guide: `At every moment, a count is either held by one node, or in a token whose slot is open. Find the event after which the missing count is in neither place. ${LATE_LOSSES}`,
    nodes: { hub: [1, 2], gateway: [1, 2], phone: [1, 2] },
    to: 'phone',
    request: increments,
    invariants,
    judge: lostCount,
  }),
  everyRun({
    id: 'D8',
    title: 'in every short run, a handoff counts at most once',
    reading: HANDOFF,
    guide:
      'First make D1 pass. A copy of an old message can open a second slot, and the old token must not fit into it. So compare both clocks of a token with those of the slot, and advance the destination clock with each slot. That clock never goes back, even in a restart.',
    violates: neverTooMuch.rule,
    roles: CHAIN,
    updates: [['p1', count(1)]],
    timers: 2,
    duplicates: 2,
    objection: (outputs) => {
      const wrong = outputs.find(({ data }) => data?.value !== 0 && data?.value !== 1);
      return wrong && `${wrong.node} shows ${told(wrong.data?.value)}, but p1 counts only 1`;
    },
    goal: 'the count reaches the gateway',
    isGoal: (node, data) => node === 'g1' && data?.value === 1,
  }),
];
