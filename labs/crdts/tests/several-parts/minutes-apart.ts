// Parts D and F: slots, peers and requests wait through a partition of six minutes.

import { labTest, type Subject, LONG_PAUSE, pauseAll } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { CHAIN, invariants, runToMessage } from '../handoff-rules.ts';
import { labelOf } from '../labels.ts';
import { expectSafeAfterOutage } from '../part-d/retirement.ts';
import { HANDOFF, LABELS } from '../readings.ts';
import { ask, cut, type Objection, replicas, type Replicas, settle, shownBy } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { count } from '../specifications.ts';
import { plan, todoRules, uncommitted } from '../todo-rules.ts';

const OTHER_PHONES = 70;
const ROUNDS = 320;

function withManyEvents(subject: Subject<Crdts>): Subject<Crdts> {
  return {
    ...subject,
    cluster: (spec) => subject.cluster({ ...spec, maxEvents: LONG_PAUSE.maxEvents }),
  };
}

/** Paused nodes fire no timers, so the wait costs few events. */
async function pauseBetweenRounds(cluster: Replicas): Promise<void> {
  await cluster.runFor(2 * GOSSIP_MS);
  await pauseAll(cluster);
  await cluster.runFor(2 * GOSSIP_MS);
}

/** A node may measure its patience in rounds or by its clock. */
async function outlastPatience(cluster: Replicas): Promise<void> {
  await cluster.runFor(ROUNDS * GOSSIP_MS);
  await pauseBetweenRounds(cluster);
}

/** After no message the phone still holds its count, and after two it has a token. */
async function retireWhileAway(cluster: Replicas, messages: number): Promise<void> {
  await ask(cluster, 'p1', count(1));
  await runToMessage(cluster, 'p1', messages);
  cluster.partition(['p1'], ['g1', 'h1']);
  const retirement = cluster.request('p1', { kind: 'retire' });
  await outlastPatience(cluster);
  await expectSafeAfterOutage(
    cluster,
    retirement,
    'p1 answered while it was cut off. A phone waits without a time limit, until it holds no count and no token.',
  );
}

/** Afterwards the token of p1 has to go from g2 to g1, and the count from h1 to h2. */
async function separateEachTier(cluster: Replicas): Promise<void> {
  cut(cluster, ['p1', 'g2']);
  await ask(cluster, 'p1', count(1));
  await runToMessage(cluster, 'p1', 2);
  cluster.heal();
  cluster.partition(['h1', 'g1'], ['h2', 'g2', 'p1']);
  await outlastPatience(cluster);
  cluster.heal();
  cut(cluster, ['p1', 'g1'], ['g1', 'h2'], ['g2', 'h1']);
  const since = cluster.eventCount;
  await settle(cluster, () => countAfterSilence(cluster, since), 5 * SETTLE_MS);
}

/** If a count is wrong, names the node that has sent nothing to its own tier after the event `since`. */
function countAfterSilence(cluster: Replicas, since: number): Objection | undefined {
  const objection = wrongCount(cluster);
  if (objection === undefined) return undefined;
  const [from, to] = shownBy(cluster, 'h1')?.data?.value === 1 ? ['h1', 'h2'] : ['g2', 'g1'];
  const last = cluster.acts.findLast(
    (act) => act.kind === 'sent' && act.node === from && act.to === to,
  );
  if (last === undefined || last.event > since) return objection;
  return {
    sentence: `${objection.sentence}. ${from} has sent ${to} nothing since ${Math.round(last.atMs)} ms, although their link works again`,
    at: last,
    advice:
      'A partition may last for any time. Hubs and gateways never give up on a node of their own tier.',
  };
}

export const oldSlot = labTest<Crdts>({
  id: 'D26',
  title: `a handoff outlasts a partition of six minutes, and the slots of ${OTHER_PHONES} other phones`,
  reading: HANDOFF,
  guide:
    'First make D5 and D16 pass. Only a token or the source clock ends a slot. Set no limit on the age or the number of slots and tokens, or on the wait for a peer.',
  run: async (subject) => {
    const cluster = replicas(
      withManyEvents(subject),
      { ...CHAIN, phone: OTHER_PHONES + 1 },
      invariants,
    );
    const others = cluster.nodesOf('phone').slice(1);
    // The other phones never hear of their slots, so those stay open.
    cluster.inject({ kind: 'cut', atMs: 0, links: others.map((phone) => ['g1', phone]) });
    await ask(cluster, 'p1', count(1000));
    await runToMessage(cluster, 'p1', 2);
    cluster.partition(['p1'], ['g1']);
    for (const phone of others) await ask(cluster, phone, count(1));
    await cluster.runFor(2 * GOSSIP_MS);
    for (const phone of others) cluster.crash(phone);
    await pauseBetweenRounds(cluster);
    cluster.heal();
    await cluster.runFor(SETTLE_MS);
    cluster.expect(
      Number(shownBy(cluster, 'h1')?.data?.value) >= 1000,
      `the count 1000 of p1 has not reached h1. p1 was cut off for six minutes in the middle of its handoff, and ${OTHER_PHONES} other phones began theirs`,
      cluster.delivered(({ from, atMs }) => from === 'p1' && atMs > LONG_PAUSE.forMs).at(0),
    );
    for (const messages of [0, 2])
      await retireWhileAway(replicas(withManyEvents(subject), CHAIN, invariants), messages);
    await separateEachTier(
      replicas(withManyEvents(subject), { hub: 2, gateway: 2, phone: 1 }, invariants),
    );
  },
});

/** Most devices have a tentative write. The rules object if one of them commits it in place of the primary. */
async function writeWithoutPrimary(cluster: Replicas): Promise<void> {
  await cluster.runFor(2 * GOSSIP_MS);
  cluster.partition(['t1'], ['t2', 't3']);
  const after = await labelOf(cluster, 't1', plan('shop', 9));
  await ask(cluster, 't2', plan('call', 8));
  const write = cluster.request('t2', { ...plan('cook', 9, 10), after });
  await outlastPatience(cluster);
  cluster.expect(
    !write.answered,
    't2 planned cook without the write that the label stands for',
    write,
  );
  cluster.heal();
  await cluster.runUntil(() => write.answered, {
    withinMs: SETTLE_MS,
    what: 't2 gets the write of the label, and answers the plan that has waited for six minutes',
  });
  await settle(cluster, uncommitted);
}

export const oldLabel = labTest<Crdts>({
  id: 'F23',
  title: 'requests with labels and tentative writes wait for six minutes',
  reading: LABELS,
  guide: 'First make F11 pass. A request waits for the writes of its label without a time limit.',
  run: async (subject) => {
    const cluster = replicas(withManyEvents(subject), { todo: 2 }, todoRules);
    cluster.partition(['t1'], ['t2']);
    const after = await labelOf(cluster, 't1', plan('shop', 9));
    const read = cluster.request('t2', { kind: 'read', after });
    await pauseBetweenRounds(cluster);
    cluster.expect(!read.answered, 't2 answered without the write that the label stands for', read);
    cluster.heal();
    await cluster.runUntil(() => read.answered, {
      withinMs: SETTLE_MS,
      what: 't2 gets the write of the label, and answers',
      cause: () => ({
        sentence: 'The request had waited for six minutes when the partition ended',
        at:
          cluster
            .outputs('lists')
            .find(({ node, atMs }) => node === 't2' && atMs > LONG_PAUSE.forMs) ?? read,
      }),
    });
    await writeWithoutPrimary(replicas(withManyEvents(subject), { todo: 3 }, todoRules));
  },
});
