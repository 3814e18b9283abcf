// A view-change has a checkpoint and certificates. A traitor proves one of them, and lies about the other or about O.

import { explainedTest, labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import type { Certificate, Checkpoint, NewView } from '../../given.ts';
import { guideForRules } from '../causes/guide-advice.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  B,
  certificate,
  checkpoints,
  forged,
  letter,
  newView,
  nth,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

type Proofs = readonly [certificates: readonly Certificate[], checkpoint: readonly Checkpoint[]];

const STABLE = checkpoints(4, 's1', 's2', 's4');
const PROVEN = [certificate(nth(5))];
const VALID: Proofs = [PROVEN, STABLE];

const HALF_PROVEN: readonly Proofs[] = [
  [[{ prePrepare: nth(5), prepares: prepares(nth(5), 's4') }], STABLE],
  [[certificate(forged(nth(5)))], STABLE],
  [PROVEN, checkpoints(4, 's4')],
  [PROVEN, STABLE.map(forged)],
];

const CARRIED = proposal(5, letter(5), 1);

function withProofs(proofs: Proofs, prePrepares = [CARRIED]): NewView {
  const asking = [viewChange('s1', 1), viewChange('s2', 1), viewChange('s4', 1, ...proofs)];
  return newView(1, asking, prePrepares);
}

async function asBackup(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(withProofs(VALID));
  backup.expectSent(
    { kind: 'prepare', view: 1, sequence: 5 },
    'a valid new-view proves checkpoint 4, and has that number in O',
    'First make D6 and D31 pass.',
  );
  const falseOs = [[], [proposal(5, B, 1)], [proposal(6, letter(5), 1)]];
  for (const invalid of [
    ...HALF_PROVEN.map((proofs) => withProofs(proofs)),
    ...falseOs.map((prePrepares) => withProofs(VALID, prePrepares)),
  ]) {
    // The rules object to any prepare in view 1.
    await new Solo(subject, 's3').gets(invalid, proposal(7, B, 1));
  }
}

/** The rules object to a new-view that rests on the false view-change. */
async function asPrimary(subject: Subject<Pbft>): Promise<void> {
  for (const proofs of HALF_PROVEN)
    await new Solo(subject, 's3').gets(viewChange('s4', 2, ...proofs), viewChange('s1', 2));
}

export const bothProofs = explainedTest<Pbft>(
  labTest<Pbft>({
    id: 'D45',
    title: 'a checkpoint, its later certificates and O all get their checks in one view change',
    reading: VIEW_CHANGES,
    guide:
      'A view-change is valid only if its checkpoint and all its certificates are: do not return after one of the two. Above a checkpoint, compare the numbers and requests of O as you do above 0.',
    run: async (subject) => {
      await asBackup(subject);
      await asPrimary(subject);
    },
  }),
  guideForRules(),
);
