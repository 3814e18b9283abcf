// A scene of D9: the old members vote behind an open slot, and a later leader finds a change for that slot.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { append, appliersOf } from '../log-cluster.ts';
import { ALONE_MS, type lawsWith } from '../steering.ts';
import { MembersByHand } from './members-by-hand.ts';
import { nodesWith } from './nodes.ts';

const TO_R4 = { kind: 'members', replicas: ['r4'] } as const;

/** A heartbeat may repeat both requests. Each of the last messages of r2 gets a run in which it alone arrives. */
const MOST_MESSAGES = 3;

type Laws = ReturnType<typeof lawsWith>;

export function choiceBehindAnOpenSlot(subject: Subject<ReplicatedLog>, invariants: Laws): void {
  for (let fromLast = 1; fromLast <= MOST_MESSAGES; fromLast++) play(subject, invariants, fromLast);
}

/** A later leader may find the early value and propose it to r4, which hides the mistake. So r4 gets no message here. */
function play(subject: Subject<ReplicatedLog>, invariants: Laws, fromLast: number): void {
  const cluster = subject.cluster({ nodes: nodesWith({ clients: 3 }), invariants, isByHand: true });
  const hand = new MembersByHand(cluster);
  // Only r1 accepts the change.
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r3');
  hand.askOnce('c1', 'r1', TO_R4);
  hand.wake('r1', ROUND_TRIP_MS);
  // r2 leads, and gets two commands. Only one of its messages reaches r3.
  hand.wake('r2', ALONE_MS);
  hand.roundTrip('r2', 'r3');
  for (const client of ['c2', 'c3']) {
    hand.askOnce(client, 'r2', append('x', client));
    hand.wake('r2', ROUND_TRIP_MS);
  }
  const request = cluster
    .pending()
    .filter(({ from, node }) => from === 'r2' && node === 'r3')
    .at(-fromLast);
  if (request === undefined) return;
  cluster.take(request);
  hand.deliverFirst('r3', 'r2', Infinity);
  // r1 begins a higher ballot, and finds its own vote for the change.
  hand.lose('r1', 'r3');
  hand.restart('r1');
  for (let tries = 0; tries < 4 && appliersOf(cluster, TO_R4).size === 0; tries++) {
    hand.wake('r1');
    for (let trips = 0; trips < 2; trips++) hand.roundTrip('r1', 'r3');
  }
  const change = cluster.outputs('applied').find(({ data }) => data.command.kind === 'members');
  const early = cluster
    .outputs('chosen')
    .find(({ data }) => data.slot > (change?.data.slot ?? Infinity));
  cluster.expect(
    early === undefined,
    `slot ${change?.data.slot} has made r4 the only member. No message has reached r4, and ${early?.node} has taken slot ${early?.data.slot} for chosen`,
    early,
  );
}
