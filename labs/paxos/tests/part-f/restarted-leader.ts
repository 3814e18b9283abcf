// Part F: PatientProposer overrides handlers of part A, and has to keep their work on the disk.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { acceptedBy, chosenFor, cutOff, lose, propose, restart } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

const nodes = { a1: 'acceptor', a2: 'acceptor', a3: 'acceptor', p1: 'patient-proposer' };
const guide =
  'First make A10 and F3 pass. Then check the methods that PatientProposer overrides: its onStart has to call super.onStart(), and it has to save each ballot before it sends Prepare.';
const invariants = synodLaws.map((law) => ({ ...law, advice: guide }));

export const restartedLeader: LabTest = labTest<Synod>({
  id: 'F17',
  title: 'a patient proposer that restarts does not use its old ballots again',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide,
  run: async (subject) => {
    for (const isFirstLost of [false, true]) {
      const cluster = subject.cluster({ nodes, invariants, network: { delayMs: 5 } });
      // Only a1 accepts red. After the restart, p1 reaches the other two.
      if (isFirstLost)
        cluster.inject({
          kind: 'rule',
          atMs: 0,
          message: 'Prepare',
          to: 'a2',
          nth: 1,
          verdict: 'drop',
        });
      cutOff(cluster, 'a3');
      lose(cluster, 'Accept', { to: 'a2' });
      propose(cluster, 'p1', 'red');
      await acceptedBy(cluster, 'red', 'a1');
      await restart(cluster, 'p1');
      cluster.heal();
      cutOff(cluster, 'a1');
      await chosenFor(cluster, propose(cluster, 'p1', 'blue'));
    }
  },
});
