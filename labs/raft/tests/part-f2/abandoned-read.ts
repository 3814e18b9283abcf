// A scene of part F2: a leader steps down while a client's read waits, and later leads again.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { actsOf, gotIn } from '../causes/steps.ts';
import { doneWith, getDone } from '../client-scenes.ts';
import { agreeOn, ask, latestLeader } from '../cluster-scenes.ts';
import { get, put } from '../commands.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

/** A read gets this time in a healthy cluster. */
const READ_WITHIN_MS = 2 * ELECTION_TIMEOUT_MAX_MS;

/** The first term has many more rounds than the second one has when the test ends. */
const FIRST_TERM_MS = 4 * READ_WITHIN_MS;

const read = { kind: 'read', key: 'x', by: 'index' } as const;

export const anAbandonedRead = labTest<Raft>({
  id: 'F2.39',
  title: "a client's read of an earlier term does not hold up the reads of a later one",
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'When you step down, forget every waiting read, those of clients too. Its round and its index belong to the term that is over. Send the client a ClientRedirect, or let it ask again.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants });
    await agreeOn(cluster, put('x', 1));
    await cluster.runFor(FIRST_TERM_MS);
    // The client finds the leader, and will ask it first.
    await getDone(cluster, 'c1', put('y', 1));
    const old = await agreeOn(cluster, put('x', 2));
    cutOff(cluster, old, 'c1');
    const asked = cluster.request('c1', read);
    await agreeOn(cluster, put('y', 2), { by: except(cluster, old) });
    const [waiting] = gotIn(actsOf(cluster, old), 'ClientRead');
    cluster.heal();
    await doneWith(cluster, asked, get('x'));
    const next = await agreeOn(cluster, put('y', 3));
    if (next !== old) await ask(cluster, next, { kind: 'transfer-leadership', to: old });
    await agreeOn(cluster, put('x', 3));
    if (waiting === undefined || latestLeader(cluster) !== old) return;
    const later = cluster.request(old, read);
    await cluster.runFor(READ_WITHIN_MS);
    cluster.expect(
      later.answered,
      `${old} stepped down while a read of c1 waited (#${waiting.event}). It leads again, reaches all its followers, and has not answered a new read for ${READ_WITHIN_MS} ms`,
      later,
    );
  },
});
