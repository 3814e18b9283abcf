// Part D: handoffs that a crash or a cut link leaves half done.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { crashBetweenSyncs } from '../between-syncs.ts';
import { handlerCrashes } from '../handler-crashes.ts';
import { CHAIN, expectHandedOff, invariants, runToMessage } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, cut, expectShown, replicas, type Replicas, settle, shownBy } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { storedBy } from '../sizes.ts';
import { count } from '../specifications.ts';
import { expectReplacedSlotToBeSaved } from './replaced-slot.ts';
import { expectHandoffsApart } from './similar-handoffs.ts';
import { expectPhonesApart } from './similar-phones.ts';

/** This leaves room for the slots and tokens of handoffs that are under way. */
const MOST_GROWTH = 1000;

/** Measures each node now. The returned function measures them again. */
function watchGrowth(cluster: Replicas): (when: string, advice: string) => void {
  const before = cluster.nodes.map((node) => ({ node, size: storedBy(cluster, node) }));
  return (when, advice) => {
    for (const { node, size } of before) {
      const growth = storedBy(cluster, node) - size;
      cluster.expect(
        growth <= MOST_GROWTH,
        `${node} grew by ${growth} characters ${when}; ${MOST_GROWTH} are allowed`,
        cluster.acts.findLast((act) => act.kind === 'wrote' && act.node === node),
        advice,
      );
    }
  };
}

/** The phone leaves a token for g1 and one for g2 behind, and g3 must carry both. */
async function passThreeGateways(cluster: Replicas, messages: number): Promise<void> {
  const gateways = cluster.nodesOf('gateway');
  for (const [index, near] of gateways.entries()) {
    if (index > 0) cluster.heal();
    cluster.partition(
      ['p1'],
      gateways.filter((gateway) => gateway !== near),
    );
    await ask(cluster, 'p1', count(10 ** index));
    // In each round, the state of g2 reaches g3 after that of the phone. It must not end a token whose slot is open.
    if (near === 'g3')
      cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'g2', to: 'g3', delayMs: 20 });
    else await runToMessage(cluster, 'p1', messages);
  }
  await expectHandedOff(cluster);
}

/** p1 and g2 lose their destinations in their first handoffs. So g2 must carry two tokens with equal clocks. */
async function switchInBothTiers(cluster: Replicas): Promise<void> {
  cluster.partition(['p2', 'g2'], ['p1', 'g1', 'h1', 'h2']);
  await ask(cluster, 'p2', count(1));
  await cluster.runFor(450);
  cluster.heal();
  cut(cluster, ['p1', 'g2'], ['g2', 'h2']);
  await ask(cluster, 'p1', count(10));
  await runToMessage(cluster, 'p1', 2);
  cluster.heal();
  cut(cluster, ['p1', 'g1'], ['g2', 'h1']);
  await expectHandedOff(cluster);
}

/** Each state of the phone brings a token and a new count, so each reply has the next slot already. */
async function countWithoutPause(cluster: Replicas): Promise<void> {
  await cluster.runFor(GOSSIP_MS / 2);
  const expectNoTokens = watchGrowth(cluster);
  for (let round = 0; round < 50; round++) {
    await ask(cluster, 'p1', count(1));
    await cluster.runFor(GOSSIP_MS / 2);
  }
  expectNoTokens(
    'while p1 counted without a pause',
    'Discard a token as soon as its own slot is gone, even if the destination has a newer slot for the same source.',
  );
}

async function expectSteadyTraffic(cluster: Replicas): Promise<void> {
  await cluster.runFor(1000);
  const first = cluster.sent().length;
  await cluster.runFor(1000);
  const next = cluster.sent().length - first;
  cluster.expect(
    next <= 2 * first + 100,
    `without any update, the nodes sent ${first} messages in one second and ${next} in the next`,
    cluster.sent().at(-1),
    'Reply only to a node of a higher tier. Two nodes that reply to each other never stop, and each round starts another such exchange.',
  );
}

/** Each step of a handoff changes several parts of the state, such as the held count and the tokens. */
function expectHandoffToBeSavedWhole(subject: Subject<Crdts>): Promise<void> {
  return crashBetweenSyncs({
    begin: () => {
      const cluster = replicas(subject, CHAIN, invariants);
      cluster.request('p1', count(1), { atMs: 30 });
      return cluster;
    },
    untilMs: SETTLE_MS,
    judge: async (cluster) => {
      await ask(cluster, 'p1', count(10));
      await settle(cluster, wrongCount);
    },
  });
}

export const outagesOfHandoffs: readonly LabTest[] = [
  handlerCrashes({
    id: 'D9',
    title: 'a crash inside a handler takes back no value and no slot',
    reading: HANDOFF,
    guide: 'Write and sync first. Only then show the value, answer, or send the state.',
    roles: CHAIN,
    invariants,
    judge: wrongCount,
    writer: 'p1',
    reader: 'g1',
    updates: [count(1), count(10)],
    lastScenes: [expectReplacedSlotToBeSaved, expectHandoffToBeSavedWhole],
  }),
  labTest<Crdts>({
    id: 'D10',
    title: 'every token arrives when phones change gateways and gateways change hubs',
    reading: HANDOFF,
    guide:
      'First make D5 pass. A source makes a new token even while an earlier one waits, and keeps both. Hubs cache tokens, too. Two tokens are the same only if their source and both clocks are. A node of your own tier needs all your slots, to tell which of its cached tokens have arrived. Before you discard a cached token, look for the slot of its source, and not for your own.',
    run: async (subject) => {
      for (const messages of [1, 2, 3])
        await passThreeGateways(replicas(subject, { ...CHAIN, gateway: 3 }, invariants), messages);
      await switchInBothTiers(replicas(subject, { hub: 2, gateway: 2, phone: 2 }, invariants));
    },
  }),
  labTest<Crdts>({
    id: 'D11',
    title: 'a gateway serves a phone while the hub is away and another phone is stuck',
    reading: HANDOFF,
    guide:
      'Keep one slot for each source, so that no phone waits for another. The value of a gateway includes the count that it holds.',
    run: async (subject) => {
      const cluster = replicas(subject, { ...CHAIN, phone: 2 }, invariants);
      cut(cluster, ['g1', 'h1']);
      cluster.cutOneWay('g1', 'p1');
      await ask(cluster, 'p1', count(1));
      await cluster.runFor(250);
      const expectNoGrowth = watchGrowth(cluster);
      await ask(cluster, 'p2', count(10));
      await cluster.runFor(SETTLE_MS);
      const shown = shownBy(cluster, 'g1');
      // A design may also show the count that p1 has announced.
      if (shown?.data?.value !== 11)
        expectShown(cluster, ['g1'], 10, 'p2 counted 10, and can reach g1');
      expectNoGrowth(
        'while the replies to p1 were lost',
        'A source repeats its state until it gets a reply. Create a slot only if the source has none.',
      );
      cluster.heal();
      // The phone runs on after its answer, and must not answer again.
      const retirement = cluster.request('p2', { kind: 'retire' });
      await settle(cluster, () => {
        const objection = wrongCount(cluster);
        // A retired phone may stop its rounds. p2 is the last node, so all others are right.
        return retirement.answered && objection?.at?.node === 'p2' ? undefined : objection;
      });
      await expectPhonesApart(subject);
      await expectHandoffsApart(subject);
    },
  }),
  labTest<Crdts>({
    id: 'D12',
    title: 'messages and tokens do not pile up, and a token outlasts the absence of its gateway',
    reading: HANDOFF,
    guide:
      'First make D5 pass. A new token must not replace a token for another destination, whether that is your own or a cached one.',
    run: async (subject) => {
      const away = replicas(subject, { ...CHAIN, gateway: 2 }, invariants);
      cut(away, ['p1', 'g2']);
      await expectSteadyTraffic(away);
      await away.runFor(50);
      await ask(away, 'p1', count(1));
      await runToMessage(away, 'p1', 2);
      away.heal();
      away.partition(['g1'], ['h1', 'g2', 'p1']);
      const expectNoCopies = watchGrowth(away);
      await ask(away, 'p1', count(10));
      await away.runFor(1500);
      expectNoCopies(
        'while g1 was away',
        'A source repeats its token in each round. Cache it once.',
      );
      away.heal();
      await expectHandedOff(away);

      const apart = replicas(subject, { hub: 2, gateway: 2, phone: 1 }, invariants);
      cut(apart, ['g1', 'h2'], ['g2', 'h1']);
      await ask(apart, 'p1', count(1));
      await settle(apart, wrongCount, 5 * SETTLE_MS);
      const expectNoLeftovers = watchGrowth(apart);
      for (let round = 0; round < 15; round++) {
        await ask(apart, 'p1', count(1));
        await apart.runFor(150);
      }
      await settle(apart, wrongCount, 5 * SETTLE_MS);
      expectNoLeftovers(
        'in 15 increments, while each gateway reached only one hub',
        'Cache a token only if the sender is its source, and is of a higher tier. You may never hear from the destination of any other token, so you could never drop it.',
      );

      await countWithoutPause(replicas(subject, CHAIN, invariants));
    },
  }),
];
