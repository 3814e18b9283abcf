// A primary starves c2, and keeps a backup busy with work that changes nothing.

import { labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { type PbftMessage, VIEW_TIMEOUT_MS } from '../../given.ts';
import { LIVENESS } from '../readings.ts';
import { Solo } from '../replicas.ts';
import { A, B, phases, proposal } from '../script.ts';

const DISTRACTIONS: readonly [story: string, (sequence: number) => PbftMessage[]][] = [
  ['c1 repeated an executed request', () => [A]],
  [
    'the primary gave an executed request more numbers',
    (sequence) => phases(proposal(sequence, A)),
  ],
  ['the primary proposed null requests', (sequence) => phases(proposal(sequence, null))],
];

export const idleWork = labTest<Pbft>({
  id: 'D37',
  title: 'neither a repeated request nor a null request puts off a timeout',
  reading: LIVENESS,
  guide:
    'Within a view, only the execution of the timed request stops its timer. Leave it alone when you repeat a reply, or skip a number.',
  run: async (subject) => {
    for (const [story, distraction] of DISTRACTIONS) {
      const backup = await new Solo(subject, 's3').gets(...phases(proposal(1, A)), B);
      for (const sequence of [2, 3, 4, 5]) {
        await backup.gets(...distraction(sequence));
        await backup.cluster.runFor(VIEW_TIMEOUT_MS / 2);
      }
      backup.expectSent(
        { kind: 'view-change' },
        `the request of c2 has waited for twice VIEW_TIMEOUT_MS, while ${story}`,
      );
    }
  },
});
