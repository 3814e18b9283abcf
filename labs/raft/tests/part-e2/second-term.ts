// A scene of part E2: a server leads for the second time, and is asked for a change at once.

import type { Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster } from '../raft-cluster.ts';
import { membershipInvariants } from '../reconfiguration.ts';
import { connect, crown, formerLeader } from '../reigns.ts';

/** The leader reaches too few servers to commit. The invariants fail if it sends a new configuration. */
export async function changeInASecondTerm(subject: Subject<Raft>): Promise<void> {
  const invariants = [...contractInvariants, ...membershipInvariants];
  const cluster = raftCluster(subject, { servers: 5, invariants });
  const former = await formerLeader(cluster);
  const leader = await agreeOn(cluster, put('x', 1));
  // Without a pre-vote, the former leader may have won again already.
  if (leader === former) return;
  const [follower = '', voter = ''] = except(cluster, former, leader);
  await crown(cluster, former, [follower, voter]);
  connect(cluster, former, [follower]);
  cluster.request(former, { kind: 'remove-server', server: leader });
  await cluster.runFor(3 * HEARTBEAT_MS);
}
