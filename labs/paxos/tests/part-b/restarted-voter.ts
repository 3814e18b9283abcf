// A scene of B92: a candidate that is behind asks a replica that has applied a slot, saved its store and restarted.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { logCluster } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const ADVICE =
  'In this scene r1 and r2 choose b without r3. Then r2 restarts, and r3 asks it for a promise. That promise has to name b, though r2 has applied it. Keep a slot on the disk until all replicas have applied it, and load it in onStart, also if your saved store contains it.';

/** @param deletedMs the time that a replica has to delete a slot */
export function askARestartedVoter(subject: Subject<ReplicatedLog>, deletedMs: number): void {
  const spec = { clients: 3, invariants: lawsWith(ADVICE), isByHand: true };
  const hand = new ByHand(logCluster(subject, spec));
  lead(hand, 'r1', 'r2', 'r3');
  propose(hand, 'c1', 'r1', 'a');
  hand.roundTrip('r1', 'r2', 'r3');
  // All replicas say that they have a. r2 hears of that when it has b too, and may save a store with both.
  hand.wake('r1', HEARTBEAT_MS);
  hand.deliverFirst('r1', 'r3', Infinity);
  hand.roundTrip('r1', 'r2');
  propose(hand, 'c2', 'r1', 'b');
  hand.roundTrip('r1', 'r2');
  hand.deliverFirst('r3', 'r1', Infinity);
  hand.wake('r1', deletedMs);
  hand.roundTrip('r1', 'r2');
  hand.restart('r2');
  lead(hand, 'r3', 'r2');
  propose(hand, 'c3', 'r3', 'c');
  // r2 answers the request to accept and the heartbeats. r3 gets the latest answer first.
  hand.deliverFirst('r3', 'r2', Infinity);
  hand.deliverInReverse('r2', 'r3');
}
