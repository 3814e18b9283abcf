// A scene of part D: a long key and a long value go through a snapshot, to a follower and to the disk.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { append, put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { restart } from '../leaderless.ts';
import { except, raftCluster, type RaftCluster, serversOf } from '../raft-cluster.ts';

const LONG_KEY = 'k'.repeat(300);
const LONG_VALUE = 'v'.repeat(2000);

/** An append shows each server's value in its result. */
async function expectWhole(
  cluster: RaftCluster,
  server: NodeId,
  added: string,
  since: string,
): Promise<void> {
  for (const [key, value] of [
    ['x', LONG_VALUE],
    [LONG_KEY, 'a'],
  ] as const) {
    await agreeOn(cluster, append(key, added));
    const applied = cluster.outputs('applied').findLast(({ node }) => node === server);
    cluster.expect(
      // A command is proposed again after a change of the leader, so it may take effect twice.
      applied?.data.result.startsWith(value) === true,
      `${server} ${since}. A key of length ${key.length} got a value of length ${value.length} before that. The result of an append does not begin with it, and has length ${applied?.data.result.length}`,
      applied,
    );
  }
}

export const longValues = labTest<Raft>({
  id: 'D51',
  title: 'a snapshot keeps long keys and values whole',
  reading: { work: 'ongaro-2014', section: '§5.1, Snapshotting memory-based state machines' },
  guide:
    'A snapshot has every key of the store with its whole value, however long they are. That holds for the one that you send, and for the one on your disk.',
  run: async (subject) => {
    const cluster = raftCluster(subject);
    const [behind = ''] = except(cluster, await agreeOn(cluster, put('y', 1)));
    const rest = except(cluster, behind);
    cluster.crash(behind);
    await agreeOn(cluster, put('x', LONG_VALUE), { by: rest });
    await agreeOn(cluster, put(LONG_KEY, 'a'), { by: rest });
    await discardEntries(cluster, rest);
    cluster.restart(behind);
    await expectWhole(cluster, behind, 'b', 'has installed a snapshot');
    await discardEntries(cluster, serversOf(cluster));
    restart(cluster, ...serversOf(cluster));
    await expectWhole(cluster, rest[0] ?? '', 'c', 'has restarted from its snapshot');
  },
});
