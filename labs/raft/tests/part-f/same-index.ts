// A scene of part F in which two leaders put one request of a client at the same index. That happens only if a leader
// begins its term without a no-op, as it may until part E2.

import { invariant, type Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { doneWith, getDone } from '../client-scenes.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { append, put, told } from '../commands.ts';
import { type Application, cutOff, raftCluster } from '../raft-cluster.ts';

/** The other rules compare commands and results, and both are the same for a request and its retry. */
const aRetryIsAnotherEntry = invariant<Raft>(
  'all servers apply the entry of one term at an index',
  (report) => {
    const applied = new Map<number, Application>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const { index, term, command } = act.data;
      const first = applied.get(index) ?? act;
      applied.set(index, first);
      if (first.data.term === term) return;
      report(
        `${act.node} applied ${told(command)} at index ${index} with term ${term}, and ${first.node} with term ${first.data.term} (#${first.event})`,
      );
    };
  },
  {
    advice:
      "A client's retry may reach another leader, which appends it in its own term. That entry conflicts with the first one, though its command and session are the same: compare entries by their terms alone, and replace yours. The output 'applied' has the term of the entry.",
  },
);

export async function aRetryAtTheSameIndex(subject: Subject<Raft>): Promise<void> {
  const invariants = [...contractInvariants, aRetryIsAnotherEntry];
  const cluster = raftCluster(subject, { clients: 1, invariants });
  // The client finds the leader, and will ask it first.
  await getDone(cluster, 'c1', put('x', 'a'));
  const old = await agreeOn(cluster, put('y', 1));
  cutOff(cluster, old, 'c1');
  const command = append('x', 'b');
  const asked = cluster.request('c1', command);
  await cluster.runFor(HEARTBEAT_MS);
  cluster.heal();
  cutOff(cluster, old);
  await doneWith(cluster, asked, command);
  cluster.heal();
  await agreeOn(cluster, put('y', 2));
}
