import { labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { WINDOW } from '../../given.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  B,
  certificate,
  checkpoints,
  letter,
  newView,
  nth,
  proposal,
  viewChange,
} from '../script.ts';

const ABOVE = WINDOW + 1;

export const earlyRival = labTest<Pbft>({
  id: 'D19',
  title: 'a pre-prepare of O beats an early one, also above the high water mark',
  reading: VIEW_CHANGES,
  guide:
    'If a pre-prepare of O has to wait for a checkpoint, keep it ahead of those that came early. Or ignore a view-change with a certificate above its window.',
  run: async (subject) => {
    const stable = checkpoints(4, 's1', 's2', 's4');
    const others = [viewChange('s1', 1), viewChange('s4', 1)];
    const gaps = Array.from({ length: WINDOW }, (_, at) => proposal(at + 1, null, 1));
    const carried = proposal(ABOVE, letter(ABOVE), 1);
    const rival = proposal(ABOVE, B, 1);

    const proven = viewChange('s2', 1, [certificate(nth(ABOVE))], stable);
    const backup = await new Solo(subject, 's3').gets(
      rival,
      newView(1, [...others, proven], [...gaps.slice(4), carried]),
    );
    backup.expectSent(
      { kind: 'prepare', sequence: ABOVE },
      'the new-view proves checkpoint 4, and has that number in O',
      'The window of a view-change begins at its own checkpoint, not at yours. Make min-s stable before you handle O.',
    );

    // The traitor s2 has run view 1 without s3, and now makes a second new-view. s3 may ignore it, or follow its O.
    const beyond = viewChange('s2', 1, [certificate(carried)]);
    await new Solo(subject, 's3').gets(
      rival,
      newView(1, [...others, beyond], [...gaps, carried]),
      ...stable,
    );
  },
});
