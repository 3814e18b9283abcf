// Part D: a node has more slots or tokens at once than the usual limits of a list.

import { labTest, type Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { CHAIN, invariants, runToMessage } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, cut, replicas, settle, shownBy } from '../replicas.ts';
import { count, told } from '../specifications.ts';
import { expectExactSum } from './exact-sum.ts';

const LONG_MS = 5 * SETTLE_MS;
const PHONES = 20;
const GATEWAYS = 12;

/** The other phones never hear of their slots, so those stay open. */
async function passManyStuckPhones(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { ...CHAIN, phone: PHONES + 1 }, invariants);
  const free = `p${PHONES + 1}`;
  for (const phone of cluster.nodesOf('phone').filter((node) => node !== free)) {
    cluster.cutOneWay('g1', phone);
    await ask(cluster, phone, count(1));
  }
  await cluster.runFor(SETTLE_MS / 4);
  await ask(cluster, free, count(100));
  const judge = () => {
    const at = shownBy(cluster, 'g1');
    if (Number(at?.data?.value) >= 100) return undefined;
    return {
      sentence: `g1 shows ${told(at?.data?.value)} instead of at least 100: ${PHONES} phones are stuck in their handoffs, because the replies of g1 to them are lost. Then ${free} counted 100, and all its links work`,
      at: cluster.delivered(({ from }) => from === free).at(-1) ?? at,
      advice:
        'First make D11 pass. Create a slot for each source, however many are open. A reply must have the slot of its receiver, even if you leave out others.',
    };
  };
  await settle(cluster, judge, LONG_MS);
}

/** Each phone loses g1 when it has made its token, so g2 has to carry all tokens. */
async function carryManyTokens(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { hub: 1, gateway: 2, phone: PHONES }, invariants);
  const phones = cluster.nodesOf('phone');
  cluster.partition(['g2'], phones);
  for (const phone of phones) await ask(cluster, phone, count(1));
  await runToMessage(cluster, 'p1', 2);
  cluster.heal();
  cut(cluster, ...phones.map((phone) => [phone, 'g1'] as const));
  await expectExactSum(
    cluster,
    `${PHONES} phones each counted 1, and lost their links to g1 in the middle of the handoff. Only g2 can bring their tokens to g1`,
    'First make D5 pass. Cache the token of each phone, however many there are, and send them all. Tokens of different phones may have the same destination and the same source clock, so one must not replace another.',
    LONG_MS,
  );
}

/** The phone never hears from a gateway again, so it keeps the token for each. */
async function leaveManyTokens(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { ...CHAIN, gateway: GATEWAYS }, invariants);
  for (const near of cluster.nodesOf('gateway')) {
    cluster.heal();
    cluster.partition(
      ['p1'],
      cluster.nodesOf('gateway').filter((far) => far !== near),
    );
    await ask(cluster, 'p1', count(1));
    await runToMessage(cluster, 'p1', 2);
  }
  await expectExactSum(
    cluster,
    `p1 counted 1 at each of ${GATEWAYS} gateways, and lost each link but the last in the middle of the handoff`,
    'First make D24 and D25 pass. A phone may keep a token for each gateway that it has lost. Set no limit on the tokens of a state or a message, and make a new token however many wait.',
    LONG_MS,
  );
}

export const manyOpenHandoffs = labTest<Crdts>({
  id: 'D31',
  title: 'any number of slots and tokens may be open at once',
  reading: HANDOFF,
  guide: 'First make D11, D24 and D25 pass. Set no limit on the number of slots and tokens.',
  run: async (subject) => {
    await passManyStuckPhones(subject);
    await carryManyTokens(subject);
    await leaveManyTokens(subject);
  },
});
