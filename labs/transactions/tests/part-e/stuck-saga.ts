// Part E. An older saga waits for a silent service, and a newer one does not need that service.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS, RETRY_MS } from '../../given.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { isolate } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { followsALongerName, givesUpLateInARun, outlivesARefusal } from './other-sagas.ts';
import { sagaOrder } from './saga-rules.ts';
import { BACKWARD_RECOVERY, saga } from './sagas.ts';
import { recoversSideBySide } from './stuck-recovery.ts';

const SILENCE_MS = 3 * PATIENCE_MS;

export const stuckSaga = labTest<Transactions>({
  id: 'E13',
  title:
    'a saga does not wait for an older one that is stuck, and has its own outcome and patience',
  reading: BACKWARD_RECOVERY,
  guide: 'First make E3 pass.',
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: SAGA, invariants: [sagaOrder] });
    isolate(cluster, 's3');
    cluster.inject({ kind: 'cut', atMs: 0, links: [['c1', 's2']], forMs: SILENCE_MS });
    cluster.request('c1', saga(undefined, ['s3']));
    const newer = cluster.request('c1', saga(undefined, ['s1', 's2']), { atMs: RETRY_MS });
    await cluster.runFor(SILENCE_MS);
    await answeredIn(
      cluster,
      newer,
      `Only r1 needs the silent s3. ${newer.id} needs s2, which c1 could not reach for the first ${SILENCE_MS} ms`,
      'First make E3 pass. Open sagas do not take turns. Begin each one at its request, and repeat the messages of all of them, not only of the oldest.',
    );
    await outlivesARefusal(subject);
    await followsALongerName(subject);
    await givesUpLateInARun(subject);
    await recoversSideBySide(subject);
  },
});
