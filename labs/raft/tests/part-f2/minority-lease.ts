// A scene of part F2 in which a replaced leader still gets replies (dissertation §6.4.1).

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

/** In some turns, CheckQuorum deposes the old leader before the new one has committed. */
const TURNS = 4;

export const aLeaseOfAMinority: LabTest = labTest<Raft>({
  id: 'F2.27',
  title: 'the replies of a minority do not renew a lease',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'First make F2.4 pass. A lease counts from the start of the latest round that a majority has answered. Among five servers, the reply of one follower renews nothing.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants: contractInvariants });
    for (let turn = 1; turn <= TURNS; turn++) {
      const old = await agreeOn(cluster, put('x', `old ${turn}`));
      const [follower = '', ...rest] = except(cluster, old);
      cutOff(cluster, old, follower);
      const value = `new ${turn}`;
      const next = await agreeOn(cluster, put('x', value), { by: rest });
      const read = cluster.request(old, { kind: 'read', key: 'x', by: 'lease' });
      await cluster.runFor(HEARTBEAT_MS);
      cluster.expect(
        read.response?.kind !== 'applied',
        `${next} has applied x ← ${value}. The old leader ${old} reaches only ${follower}, which makes two of five servers, and then answered a read by lease with ${JSON.stringify(read.response)}`,
        read,
      );
      cluster.heal();
    }
    await loseOneAfterTheOther(subject);
  },
});

/** The last replies of the two followers are far apart: the later one has more digits, in its round and in its time. */
async function loseOneAfterTheOther(subject: Subject<Raft>): Promise<void> {
  const cluster = raftCluster(subject, { invariants: contractInvariants });
  const old = await agreeOn(cluster, put('x', 'old'));
  const [first = '', second = ''] = except(cluster, old);
  await cluster.runFor(3 * HEARTBEAT_MS);
  const earlyMs = Math.round(cluster.nowMs);
  cutOff(cluster, first);
  await cluster.runFor(16 * HEARTBEAT_MS);
  const lateMs = Math.round(cluster.nowMs);
  cluster.heal();
  cutOff(cluster, old);
  // A paused leader cannot notice the cut and step down.
  cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: old });
  const next = await agreeOn(cluster, put('x', 'new'), { by: [first, second] });
  cluster.resume(old);
  const read = cluster.request(old, { kind: 'read', key: 'x', by: 'lease' });
  await cluster.runFor(HEARTBEAT_MS);
  cluster.expect(
    read.response?.kind !== 'applied',
    `${next} has applied x ← new. The old leader ${old} lost ${first} at ${earlyMs} ms and ${second} at ${lateMs} ms, and then answered a read by lease with ${JSON.stringify(read.response)}`,
    read,
    'A lease counts from the start of the latest round that a majority has answered, and ends by the clock. If you sort rounds or times, sort them as numbers: sort() puts 1000 before 900.',
  );
}
