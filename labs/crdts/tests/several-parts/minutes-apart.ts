// Parts D and F: a slot and a request wait through a partition of six minutes.

import { labTest, type Subject, LONG_PAUSE, pauseAll } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { CHAIN, invariants, runToMessage } from '../handoff-rules.ts';
import { labelOf } from '../labels.ts';
import { HANDOFF, LABELS } from '../readings.ts';
import { ask, replicas, type Replicas, shownBy } from '../replicas.ts';
import { count } from '../specifications.ts';
import { plan, todoRules } from '../todo-rules.ts';

const OTHER_PHONES = 70;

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

export const oldSlot = labTest<Crdts>({
  id: 'D26',
  title: `a slot outlasts six minutes, and the slots of ${OTHER_PHONES} other phones`,
  reading: HANDOFF,
  guide:
    'First make D16 pass. Only a token or the source clock ends a slot. Set no limit on the age or the number of slots.',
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
  },
});

export const oldLabel = labTest<Crdts>({
  id: 'F23',
  title: 'a request with a label waits for six minutes',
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
  },
});
