// A request keeps its number and digest in the next view, so its votes differ only in the view.

import { labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import { A, certificate, commits, newView, prepares, proposal, viewChange } from '../script.ts';

const BEFORE = proposal(1, A);
const AGAIN = proposal(1, A, 1);
const BEGIN = newView(
  1,
  ['s1', 's2', 's4'].map((by) => viewChange(by, 1, [certificate(BEFORE)])),
  [AGAIN],
);

export const lateVotes = labTest<Pbft>({
  id: 'D42',
  title: 'a vote of an earlier view does not count in a later one',
  reading: VIEW_CHANGES,
  guide:
    'Compare the view of each prepare and each commit. The network may deliver a vote long after its view has ended.',
  run: async (subject) => {
    const old = [...prepares(BEFORE, 's4'), ...commits(BEFORE, 's1', 's4')];
    const steps = [BEGIN, ...prepares(AGAIN, 's4')];
    for (let place = 0; place <= steps.length; place++) {
      // The rules object to a commit or a reply that needs an old vote.
      const backup = await new Solo(subject, 's3').gets(
        ...steps.slice(0, place),
        ...old,
        ...steps.slice(place),
      );
      await backup.gets(...commits(AGAIN, 's1', 's4'));
      backup.expectSent(
        { kind: 'reply' },
        'number 1 has prepared in view 1, and s1 and s4 have sent their commits of that view',
        'First make D6 pass. A replica’s vote in view 0 must not block its vote in view 1.',
      );
    }
  },
});
