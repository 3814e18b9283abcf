// Part D: a copy of a change reaches a candidate, which does not know yet that the change is chosen.

import type { Subject } from '@netsplit/harness';
import type { Members, ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { append, appliersOf, told } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { MembersByHand } from './members-by-hand.ts';
import { nodesWith } from './nodes.ts';

const ADVICE =
  'In this scene r3 gets a second change and a copy of the first while it waits for promises. So the copy may get a slot behind the second change. A leader cannot keep every copy out of the log: look at the number of its client when you apply a change, and set the members only if it is no copy.';

const FIRST: Members = { kind: 'members', replicas: ['r2', 'r3'] };
const SECOND: Members = { kind: 'members', replicas: ['r3', 'r4'] };
const LAST = append('x', 'b');

/** Each of three slots may need a new ballot. */
const BEATS = 6;

export function queuedCopy(subject: Subject<ReplicatedLog>): void {
  const cluster = subject.cluster({
    nodes: nodesWith({ clients: 3 }),
    invariants: lawsWith(ADVICE),
    network: { delayMs: 5 },
    isByHand: true,
  });
  const hand = new MembersByHand(cluster);
  const lead = (...followers: readonly string[]): void => {
    for (let beats = 0; beats < BEATS; beats++) {
      for (let trips = 0; trips < 2; trips++) hand.roundTrip('r3', ...followers);
      hand.wake('r3', HEARTBEAT_MS);
    }
  };
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r2');
  hand.askOnce('c1', 'r1', FIRST);
  hand.roundTrip('r1', 'r2');
  hand.ask('c2', SECOND);
  hand.wake('c2', 2 * ALONE_MS);
  hand.wake('r3', ALONE_MS);
  for (const client of ['c2', 'c1']) hand.deliverFirst(client, 'r3', 1);
  lead('r2', 'r4');
  // A candidate may drop requests.
  if (!appliersOf(cluster, SECOND).has('r3')) return;
  hand.askOnce('c3', 'r3', LAST);
  lead('r2');
  const applied = cluster.outputs('applied').find(({ data }) => told(data.command) === told(LAST));
  cluster.expect(
    applied === undefined,
    `r3 applied ${told(LAST)}, and that command has not reached r4. The members are r3 and r4: a copy of ${told(FIRST)} must not bring r2 back`,
    applied,
    ADVICE,
  );
}
