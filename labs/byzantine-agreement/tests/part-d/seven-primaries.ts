// Up to view 3, four replicas and seven have the same primaries. These scenes go further. s3 is the replica under test.

import type { Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { Solo } from '../replicas.ts';
import { A, amended, newView, prepares, proposal, viewChange } from '../script.ts';

const BACKUPS = ['s1', 's2', 's4', 's6'];
const OF_S5 = amended(proposal(1, A, 4), { signer: 's5' });
const ADVICE =
  'First make D5 and D6 pass. Take the primary of every view from primaryOf(), also for a certificate. The circle has as many places as the group has replicas.';

export async function expectSevenPrimaries(subject: Subject<Pbft>): Promise<void> {
  const asking = [...BACKUPS, 's5'].map((by) => viewChange(by, 4));
  const backup = await new Solo(subject, 's3', 7).gets(
    amended(newView(4, asking), { signer: 's5' }),
    OF_S5,
  );
  backup.expectSent(
    { kind: 'prepare', view: 4 },
    'it has a valid new-view and a pre-prepare of s5, which is the primary of view 4 among seven replicas',
    ADVICE,
  );

  const prepared = { prePrepare: OF_S5, prepares: prepares(OF_S5, ...BACKUPS) };
  const primary = await new Solo(subject, 's3', 7).gets(
    ...BACKUPS.map((by) => viewChange(by, 9, [prepared])),
  );
  primary.expectSent(
    { kind: 'new-view', view: 9 },
    'it is the primary of that view among seven replicas, and four others ask for it. Their certificate is of view 4, with a pre-prepare of its primary s5',
    ADVICE,
  );
}
