// A valid message has many parts, and any check may refuse it. After such a failure, these scenes add one part at a time.
// They run only if their test has failed already, so they decide no verdict.

import type { Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import type { ViewChange } from '../../given.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  B,
  certificate,
  checkpoints,
  newView,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

type Step = readonly [ViewChange, part: string, advice: string];

const STEPS: readonly Step[] = [
  [
    viewChange('s1', 2, [certificate(proposal(1, A, 1))]),
    'a valid certificate of view 1',
    'Find the check that refuses this certificate. It needs 2f prepares, not 2f + 1. Judge it by the primary of its own view: in view 1 that is s2, and the prepare of s1 counts.',
  ],
  [
    viewChange('s1', 2, [certificate(proposal(1, A))]),
    'a valid certificate of view 0. One of view 1 does not stop it',
    'A certificate may be of any earlier view, not only of the last one: a view may end before anything prepares in it. Judge it by the primary of its own view.',
  ],
  [
    viewChange('s1', 2, [], checkpoints(4, 's1', 's2', 's4')),
    'a valid proof of checkpoint 4',
    'Find the check that refuses this proof. It needs equal messages of any 2f + 1 replicas, and may be above your own checkpoint. Compare states with digestOf.',
  ],
];

/** Fails at the first part of a view-change that keeps s3 from beginning view 2. */
export async function findRefusedViewChange(subject: Subject<Pbft>): Promise<void> {
  const begun = { kind: 'new-view', view: 2 } as const;
  const gets = (first: ViewChange) => new Solo(subject, 's3').gets(first, viewChange('s2', 2));
  if ((await gets(viewChange('s1', 2))).sent(begun) === undefined) return;
  for (const [message, part, advice] of STEPS) {
    (await gets(message)).expectSent(
      begun,
      `it does send one after two empty view-changes. Here, that of s1 has ${part}`,
      advice,
    );
  }
}

/** Fails at the first part of a new-view that keeps s3 from entering view 1. */
export async function findRefusedNewView(subject: Subject<Pbft>): Promise<void> {
  const vote = { kind: 'prepare', view: 1 } as const;
  const two = [viewChange('s1', 1), viewChange('s2', 1)];
  const next = proposal(1, B, 1);
  const asking = await new Solo(subject, 's3').gets(...two);
  const own = asking.sent({ kind: 'view-change', view: 1 })?.message;
  if (own?.kind !== 'view-change') return;
  await asking.gets(newView(1, [...two, own]), next);
  if (asking.sent(vote) === undefined) return;

  const foreign = newView(1, [...two, viewChange('s4', 1)]);
  (await new Solo(subject, 's3').gets(...two, foreign, next)).expectSent(
    vote,
    'it has a valid new-view and a pre-prepare. It does enter the view if the new-view has its own view-change in place of that of s4',
    'A new-view needs the view-changes of any 2f + 1 replicas. Yours need not be among them, and you need not have got them yourself: check the ones inside the new-view.',
  );
  (await new Solo(subject, 's3').gets(foreign, next)).expectSent(
    vote,
    'it has a valid new-view and a pre-prepare. It does enter the view if the view-changes of s1 and s2 come first',
    'Enter a later view also if you have not asked for it. A new-view may overtake all its view-changes, and proves itself.',
  );

  // s3 gets the pre-prepare first, so that its own prepare may stand in the certificate.
  const first = proposal(1, A);
  const getsPrepareOf = (backup: string) => {
    const proof = { prePrepare: first, prepares: prepares(first, backup, 's4') };
    const begin = newView(1, [...two, viewChange('s4', 1, [proof])], [proposal(1, A, 1)]);
    return new Solo(subject, 's3').gets(first, begin);
  };
  if ((await getsPrepareOf('s3')).sent(vote) === undefined) return;
  (await getsPrepareOf('s2')).expectSent(
    vote,
    'it has a valid new-view. It does enter the view if the certificate of view 0 has its own prepare in place of that of s2',
    'Judge a certificate by the primary of its own view. s2 is the primary of view 1, but it was a backup in view 0, so its prepare counts. A certificate need not have your own prepare.',
  );
}
