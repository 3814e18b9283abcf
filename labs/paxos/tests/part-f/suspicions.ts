// Part F: a proposer must not wait for another one that will never tell it the value.

import { type Invariant, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { DelayedSynod, Propose } from '../../contract.ts';
import { synodLaws } from '../synod-laws.ts';

const spec = {
  nodes: { a1: 'acceptor', p1: 'patient-proposer', p2: 'patient-proposer' },
  // The rules look at the messages of part A, and ignore Alive.
  invariants: synodLaws as unknown as readonly Invariant<DelayedSynod>[],
  network: { delayMs: 5 },
};
const reading = {
  work: 'chandra-toueg-1996',
  section: 'Failure detector properties: completeness',
};
const RED: Propose = { kind: 'propose', value: 'red' };
const BOTH_ORDERS = [
  ['p1', 'p2'],
  ['p2', 'p1'],
] as const;
const WITHIN_MS = 10_000;
const EVERY_MS = 40;

/** Shorter than the tick of a proposer that counts all its times with one timer. */
const QUICKLY_MS = 2;

/** A leader may begin a ballot for each request, and none would end at this pace. So the scene waits only for the first one. */
async function askQuickly(
  subject: Subject<DelayedSynod>,
  gone: NodeId,
  left: NodeId,
): Promise<void> {
  const cluster = subject.cluster(spec);
  cluster.crash(gone);
  const asked = cluster.request(left, RED);
  let seen = 0;
  const hasBegun = (): boolean => {
    const fresh = cluster.acts.slice(seen);
    seen = cluster.acts.length;
    return fresh.some((act) => act.kind === 'sent' && act.message.kind === 'Prepare');
  };
  while (!hasBegun()) {
    cluster.expect(
      cluster.nowMs < WITHIN_MS,
      `${gone} has crashed. ${left} gets a request every ${QUICKLY_MS} ms, and has begun no ballot after ${WITHIN_MS} ms`,
      asked,
      'A further request leaves the running timers alone, also a timer whose ticks you count. If each request sets it anew, it never fires.',
    );
    await cluster.runFor(QUICKLY_MS);
    cluster.request(left, RED);
  }
}

const askedAgain = labTest<DelayedSynod>({
  id: 'F8',
  title: 'a crashed proposer is suspected while requests keep coming',
  reading,
  guide:
    'The time-out measures how long the other proposer has been silent. Do not set it anew for a further request.',
  run: async (subject) => {
    for (const [gone, left] of BOTH_ORDERS) {
      const cluster = subject.cluster(spec);
      cluster.crash(gone);
      const asked = cluster.request(left, RED);
      while (!asked.answered && cluster.nowMs < WITHIN_MS) {
        await cluster.runFor(EVERY_MS);
        cluster.request(left, RED);
      }
      cluster.expect(
        asked.answered,
        `${gone} has crashed. ${left} gets a request every ${EVERY_MS} ms, and has not answered the first after ${WITHIN_MS} ms`,
        asked,
      );
      await askQuickly(subject, gone, left);
    }
  },
});

const deafLeader = labTest<DelayedSynod>({
  id: 'F9',
  title: 'a proposer that knows the value does not keep another one waiting',
  reading,
  guide:
    'Alive says that a proposer knows no chosen value yet. Stop sending it when you learn the value, and do not begin again for a further request.',
  run: async (subject) => {
    for (const [first, second] of BOTH_ORDERS) {
      const cluster = subject.cluster(spec);
      cluster.crash(second);
      cluster.cutOneWay(second, first);
      for (const proposer of [first, first, second]) {
        if (proposer === second) cluster.restart(second);
        await cluster.runFor(1);
        const asked = cluster.request(proposer, RED);
        await cluster.runUntil(() => asked.answered, {
          withinMs: WITHIN_MS,
          what: `${proposer} answers which value is chosen, though ${first} cannot hear ${second}`,
        });
        await cluster.runFor(20);
      }
    }
  },
});

export const suspicions: readonly LabTest[] = [askedAgain, deafLeader];
