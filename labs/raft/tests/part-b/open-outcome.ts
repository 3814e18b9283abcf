// A scene of part B: the next leader commits a command that a deposed leader has taken.

import { explained, labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { replicate } from '../entries.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';
import { abandonedFollower } from '../causes/heartbeat-causes.ts';

/** Longer than most limits that a server may put on a waiting request. */
const CUT_OFF_MS = 5000;

const scene = labTest<Raft>({
  id: 'B22',
  title: 'a deposed or cut-off leader does not say that a command in its log has no effect',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    "The next leader may commit an entry that you have sent. When you step down, answer each waiting request with { kind: 'deposed' }. Until then it waits: a timeout does not tell whether the command takes effect.",
  run: async (subject) => {
    for (const waitMs of [0, CUT_OFF_MS]) {
      const cluster = raftCluster(subject, { invariants: contractInvariants });
      const old = await agreeOn(cluster, put('x', 1));
      const rest = except(cluster, old);
      const command = put('x', 2);
      await replicate(cluster, old, command, rest.slice(0, 1));
      const proposal = cluster.operations.at(-1);
      cutOff(cluster, old);
      await agreeOn(cluster, put('x', 3), { by: rest });
      if (waitMs > 0) await cluster.runFor(waitMs);
      cluster.heal();
      await agreeOn(cluster, put('x', 4));
      const answer = proposal?.response?.kind;
      const [applier] = Chronicle.of(cluster).appliersOf(command);
      cluster.expect(
        applier === undefined || (answer !== 'not-leader' && answer !== 'refused'),
        `${old} answered ${told(command)} with '${answer}', which promises that it has no effect, and ${applier} has applied it`,
        proposal,
      );
    }
  },
});

export const anOpenOutcome = explained([scene], abandonedFollower);
