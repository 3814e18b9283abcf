// A scene of part E3 in which the target of a transfer never leads (dissertation §3.10).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export const failedTransfers = labTest<Raft>({
  id: 'E3.6',
  title: 'a transfer fails if its target is no member, or if another server is elected',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    "Answer 'transferred' only when you hear that the target itself leads. Otherwise answer 'refused', once.",
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      servers: 5,
      newcomers: 1,
      invariants: contractInvariants,
    });
    const first = await agreeOn(cluster, put('x', 1));
    const astray = await ask(cluster, first, { kind: 'transfer-leadership', to: 'n1' });
    cluster.expect(
      astray.response?.kind === 'refused',
      `n1 is no member, and ${first} answered a transfer to it with ${JSON.stringify(astray.response)}`,
      astray,
    );
    const old = await agreeOn(cluster, put('x', 2));
    const [target = '', ...rest] = except(cluster, old);
    cluster.crash(target);
    // With its clock stopped, the leader sends no heartbeats and does not give the transfer up.
    stopClock(cluster, old);
    const transfer = cluster.request(old, { kind: 'transfer-leadership', to: target });
    const next = await agreeOn(cluster, put('x', 3), { by: rest });
    cluster.resume(old);
    await cluster.runUntil(() => transfer.answered, {
      withinMs: 2 * ELECTION_TIMEOUT_MAX_MS,
      what: `${old} answers the transfer to ${target}, which is down`,
    });
    cluster.expect(
      transfer.response?.kind !== 'transferred',
      `${old} was asked to hand over to ${target}, which is down. ${next} was elected instead, and ${old} answered ${JSON.stringify(transfer.response)}`,
      transfer,
    );
  },
});
