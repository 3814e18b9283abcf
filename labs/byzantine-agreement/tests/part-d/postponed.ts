// A replica often keeps early messages in a place of their own. The checks of part C hold for these, too.

import { labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { type PbftMessage, type PrePrepare, WINDOW } from '../../given.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  amended,
  B,
  checkpoints,
  forged,
  letter,
  newView,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

const ASKING = ['s1', 's2', 's4'].map((by) => viewChange(by, 1));
const STABLE = checkpoints(4, 's1', 's2', 's4');

interface Wait {
  readonly before: readonly PbftMessage[];
  /** A valid pre-prepare that has to wait. */
  readonly valid: PrePrepare;
  /** These messages end the wait. */
  readonly after: readonly PbftMessage[];
}

const WAITS: readonly Wait[] = [
  { before: [], valid: proposal(1, B, 1), after: [newView(1, ASKING)] },
  { before: ASKING, valid: proposal(1, B, 1), after: [newView(1, ASKING)] },
  { before: [], valid: proposal(WINDOW + 1, B), after: STABLE },
];

function invalidRivals({ sequence, view }: PrePrepare): PrePrepare[] {
  const rival = proposal(sequence, letter(5), view);
  return [
    forged(rival),
    amended(rival, { signer: 's4' }),
    amended(rival, { request: letter(6) }),
    proposal(sequence, forged(letter(5)), view),
  ];
}

export const postponedChecks = labTest<Pbft>({
  id: 'D32',
  title: 'a message that has to wait gets the same checks as any other',
  reading: VIEW_CHANGES,
  guide:
    'Check a pre-prepare before you keep it for a later view or window, or keep all of them and check each when its time comes. An invalid one must not take the place of a valid one.',
  run: async (subject) => {
    for (const { before, valid, after } of WAITS) {
      const { view, sequence } = valid;
      const rivals = invalidRivals(valid);
      const votes = [...prepares(valid, 's4').map(forged), ...prepares(valid, 'c2')];
      const backup = await new Solo(subject, 's3').gets(
        ...before,
        ...rivals,
        valid,
        ...rivals,
        ...votes,
        ...after,
      );
      backup.expectSent(
        { kind: 'prepare', view, sequence },
        'a valid pre-prepare has waited for that number, and all others for it are invalid',
      );
    }
  },
});
