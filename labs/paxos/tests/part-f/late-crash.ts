// Part F: a proposer crashes after the others have heard it for a while.

import { type Invariant, labTest, type LabTest } from '@netsplit/harness';
import type { DelayedSynod } from '../../contract.ts';
import { synodLaws } from '../synod-laws.ts';

// They look at the messages of part A, and Alive is none of them.
const invariants = synodLaws as unknown as readonly Invariant<DelayedSynod>[];

const role = 'patient-proposer';
const nodes = { a1: 'acceptor', p1: role, p2: role };

export const lateCrash: LabTest = labTest<DelayedSynod>({
  id: 'F7',
  title: 'a proposer that was trusted for a while is suspected when it crashes',
  reading: { work: 'chandra-toueg-1996', section: 'Failure detector properties: completeness' },
  guide:
    'Set the timer for a proposer anew at each Alive, also when you trust it again. Begin no ballot before you are asked for a value.',
  run: async (subject) => {
    for (const [gone, left] of [
      ['p1', 'p2'],
      ['p2', 'p1'],
    ] as const) {
      for (const atMs of [1, 2000]) {
        const cluster = subject.cluster({ nodes, invariants, network: { delayMs: 5 } });
        cluster.partition(['a1'], ['p1', 'p2']);
        cluster.request(gone, { kind: 'propose', value: 'red' });
        const asked = cluster.request(left, { kind: 'propose', value: 'blue' }, { atMs });
        await cluster.runFor(1000);
        cluster.crash(gone);
        cluster.heal();
        await cluster.runUntil(() => asked.answered, {
          withinMs: 10_000,
          what: `${left} answers which value is chosen, though ${gone} has crashed`,
        });
      }
    }
  },
});
