// Scenes of part F2: a client reads between its writes.

import { labTest, type Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { doneWith, getDone } from '../client-scenes.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { append, get } from '../commands.ts';
import { lose } from '../next-message.ts';
import { raftCluster } from '../raft-cluster.ts';

const LATE_MS = 2000;

/** The first reply to one read arrives while the client waits for the next. */
async function lateReply(subject: Subject<Raft>): Promise<void> {
  const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
  const read = (key: string) => cluster.request('c1', { kind: 'read', key, by: 'index' });
  await getDone(cluster, 'c1', append('x', 'a'));
  const from = await leaderOf(cluster);
  const forMs = 2 * HEARTBEAT_MS;
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to: 'c1', delayMs: LATE_MS, forMs });
  await doneWith(cluster, read('x'), get('x'));
  lose(cluster, { from: 'c1' });
  const asked = read('y');
  await cluster.runFor(LATE_MS);
  cluster.heal();
  const value = await doneWith(cluster, asked, get('y'));
  cluster.expect(
    value === '',
    `y was never written, and c1 read '${value}'. A reply to its earlier read of x came ${LATE_MS} ms late`,
    asked,
    'A read gets a new sequence number, like a command. Ignore a reply with another number.',
  );
}

export const aClientReads = labTest<Raft>({
  id: 'F2.26',
  title: "a client's read by index waits for a round, and gets its own reply",
  reading: { work: 'ongaro-2014', section: '§6.4' },
  guide:
    "The client copies key and by into its ClientRead. The server handles that message like the request 'read'.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    let right = '';
    for (const letter of ['a', 'b', 'c']) {
      right += letter;
      const written = await getDone(cluster, 'c1', append('x', letter));
      cluster.expect(
        written === right,
        `c1 appended ${letter} to x, and answered '${written}' where it is '${right}'`,
        cluster.operations.at(-1),
        'A read uses a sequence number and is not in the log, so the numbers in the log have gaps. Apply a command whose number is greater than the last one of its client.',
      );
      const began = cluster.eventCount;
      const asked = cluster.request('c1', { kind: 'read', key: 'x', by: 'index' });
      const read = await doneWith(cluster, asked, get('x'));
      cluster.expect(read === right, `x holds '${right}', and c1 read '${read}'`, asked);
      const [reply] = cluster.sent(
        ({ event, message }) => event > began && message.kind === 'ClientReply',
      );
      const [arrival] = cluster.delivered(
        ({ event, node, message }) =>
          event > began && node === reply?.node && message.kind === 'ClientRead',
      );
      cluster.expect(
        reply === undefined || arrival === undefined || reply.atMs > arrival.atMs,
        `c1 was asked to read by index, and ${reply?.node} answered at once, without a round of heartbeats`,
        reply,
      );
    }
    await getDone(cluster, 'c1', append('', 'd'));
    const asked = cluster.request('c1', { kind: 'read', key: '', by: 'index' });
    const read = await doneWith(cluster, asked, get(''));
    cluster.expect(
      read === 'd',
      `the empty key holds 'd', and c1 read '${read}'`,
      asked,
      'The empty text is a key like any other, but `if (key)` is false for it.',
    );
    await lateReply(subject);
  },
});
