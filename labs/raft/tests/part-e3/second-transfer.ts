// A scene of part E3: a leader is asked for a transfer while another one is under way.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const aSecondTransfer = labTest<Raft>({
  id: 'E3.12',
  title: 'a leader that is asked for two transfers answers both',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    "Refuse a second transfer while one is under way, or answer the first with 'refused' before you replace it. Answer 'transferred' only if the target of that very request leads.",
  run: async (subject) => {
    for (const hasSameTarget of [true, false]) {
      const cluster = raftCluster(subject, { invariants });
      const leader = await agreeOn(cluster, put('x', 1));
      const [down = '', up = ''] = except(cluster, leader);
      cluster.crash(down);
      const first = cluster.request(leader, { kind: 'transfer-leadership', to: down });
      await cluster.runFor(HEARTBEAT_MS);
      const second = cluster.request(leader, {
        kind: 'transfer-leadership',
        to: hasSameTarget ? down : up,
      });
      for (const [place, transfer] of Object.entries({ first, second })) {
        await cluster.runUntil(() => transfer.answered, {
          withinMs: 4 * ELECTION_TIMEOUT_MAX_MS,
          what: `${leader} answers the ${place} of two transfers`,
        });
      }
      cluster.expect(
        first.response?.kind !== 'transferred',
        `${leader} answered 'transferred' to the transfer to ${down}, which is down`,
        first,
      );
      await agreeOn(cluster, put('x', 2), { by: [leader, up] });
    }
  },
});
