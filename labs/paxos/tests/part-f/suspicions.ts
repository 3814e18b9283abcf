// Part F: a proposer must not wait for another one that will never tell it the value.

import { type Invariant, labTest, type LabTest } from '@netsplit/harness';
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
