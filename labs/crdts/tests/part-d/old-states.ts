// Part D: a state says less than its receiver knows, or says the same in another place.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS } from '../../given.ts';
import { CHAIN, invariants, lostByLateMessage, runToMessage } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, cut, replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { count } from '../specifications.ts';

/** The messages of a link arrive this late, if they are sent in its first round and a half. */
const LATE = { kind: 'link', delayMs: 10 * GOSSIP_MS, forMs: 1.5 * GOSSIP_MS } as const;

export const oldStates: readonly LabTest[] = [
  labTest<Crdts>({
    id: 'D17',
    title: 'a reply from just before a slot does not end its token',
    reading: HANDOFF,
    guide:
      'First make D2 pass. A destination advances its clock after it has marked a slot. So a state whose destination clock equals that of a token is older than the slot: keep the token until the clock is greater.',
    run: async (subject) => {
      const cluster = replicas(subject, CHAIN, invariants);
      cluster.inject({ ...LATE, atMs: 0, from: 'g1', to: 'p1' });
      await cluster.runFor(LATE.forMs);
      await ask(cluster, 'p1', count(1));
      // The phone has made its token by now, and sends it in its next round.
      await runToMessage(cluster, 'p1', 2);
      cluster.cutOneWay('p1', 'g1');
      await cluster.runFor(LATE.delayMs);
      cluster.heal();
      await settle(cluster, lostByLateMessage);
    },
  }),
  labTest<Crdts>({
    id: 'D18',
    title: 'a state of the same tier neither lowers a value nor counts twice',
    reading: HANDOFF,
    guide:
      'First make D1 pass. A hub keeps the maximum for each hub. A gateway takes only `below` from another gateway, whose value may contain a count that this gateway still holds.',
    run: async (subject) => {
      const hubs = replicas(subject, { ...CHAIN, hub: 2 }, invariants);
      cut(hubs, ['g1', 'h2']);
      hubs.inject({ ...LATE, atMs: 1.5 * GOSSIP_MS, from: 'h1', to: 'h2' });
      await ask(hubs, 'p1', count(1));
      await hubs.runFor(LATE.delayMs + 3 * GOSSIP_MS);
      await settle(hubs, wrongCount);

      const gateways = replicas(subject, { ...CHAIN, gateway: 2 }, invariants);
      gateways.partition(['h1'], ['g1', 'g2', 'p1']);
      await ask(gateways, 'p1', count(1));
      await gateways.runFor(6 * GOSSIP_MS);
      gateways.heal();
      await settle(gateways, wrongCount);
    },
  }),
];
