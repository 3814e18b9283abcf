// Adds invariants to scenes of parts B and D, so that a failure names the broken rule and not the step at which the scene
// stalls. These scenes share their modules with properties. A change there makes `verify --record` run the properties on
// every mutant again; a change here runs only the scenes.

import type { Invariant, LabTest, Subject } from '@netsplit/harness';
import type { Raft } from '../contract.ts';
import { partB } from './part-b.ts';
import { partD } from './part-d.ts';
import { snapshotsNameTheirTerm } from './snapshot-rules.ts';
import { votesGoToTheUpToDate } from './vote-rules.ts';

/** The same test, whose clusters check this invariant before their own. */
function withInvariant(test: LabTest, added: Invariant<Raft>): LabTest {
  const checked = (subject: Subject): Subject => ({
    ...subject,
    cluster: (spec, place) => {
      const invariants = [added as unknown as Invariant, ...(spec.invariants ?? [])];
      return subject.cluster({ ...spec, invariants }, place);
    },
  });
  return { ...test, run: (subject, options) => test.run(checked(subject), options) };
}

export const checkedPartB: readonly LabTest[] = partB.map((test) =>
  test.id === 'B9' ? withInvariant(test, votesGoToTheUpToDate) : test,
);

/** D1 is long, and no follower falls behind in it. */
export const checkedPartD: readonly LabTest[] = partD.map((test) =>
  test.kind === 'example' && test.id !== 'D1' ? withInvariant(test, snapshotsNameTheirTerm) : test,
);
