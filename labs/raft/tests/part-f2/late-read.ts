// A scene of part F2: a client's read arrives after that client's next command has taken effect.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { gotIn } from '../causes/steps.ts';
import { doneWith, getDone } from '../client-scenes.ts';
import { append, get, put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { applyWithoutAnswer } from '../part-f/late-retries.ts';
import { raftCluster } from '../raft-cluster.ts';

/** Longer than a client needs to ask again, and to send its next command. */
const LATE_MS = 2000;

export const aLateRead = labTest<Raft>({
  id: 'F2.36',
  title: 'a late read leaves the session of its client as it is',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'Only entries of the log change the sessions. A read is in no log, so do not note its number or its result there: a late one would make the retry of a later command look new.',
  run: async (subject) => {
    for (const by of ['index', 'lease'] as const) {
      const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
      await getDone(cluster, 'c1', put('x', 'a'));
      const late = { message: 'ClientRead', nth: 1, verdict: 'delay', byMs: LATE_MS } as const;
      cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...late });
      const arrivesMs = cluster.nowMs + LATE_MS;
      await doneWith(cluster, cluster.request('c1', { kind: 'read', key: 'x', by }), get('x'));
      const command = append('x', 'b');
      const asked = await applyWithoutAnswer(cluster, command);
      // The cut would take the late read, too.
      cluster.heal();
      lose(cluster, { from: 'c1' });
      lose(cluster, { to: 'c1' });
      await cluster.runFor(Math.max(1, arrivesMs + 2 * HEARTBEAT_MS - cluster.nowMs));
      const read = gotIn(cluster, 'ClientRead').at(-1);
      cluster.heal();
      const result = await doneWith(cluster, asked, command);
      cluster.expect(
        result === 'ab',
        `c1 read x by ${by}, and then appended b, which gave 'ab'. A late copy of the read arrived (#${read?.event}), and the retry of the append gave '${result}'`,
        asked,
      );
    }
  },
});
