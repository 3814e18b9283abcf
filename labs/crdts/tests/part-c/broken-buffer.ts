// A scene of C16: after a restart, the buffer begins just behind the first delta that a peer lacks.

import { ask, reboot, type Replicas } from '../replicas.ts';
import { expectSoon } from '../several-parts/shown-soon.ts';
import { add } from '../specifications.ts';

const LATE_MS = 1500;

export async function expectLostDeltaToArrive(cluster: Replicas): Promise<void> {
  cluster.inject({ kind: 'link', atMs: 0, from: 'd2', to: 'd1', delayMs: LATE_MS });
  await ask(cluster, 'd1', add('milk'));
  await cluster.runFor(LATE_MS / 3);
  cluster.cutOneWay('d1', 'd2');
  await ask(cluster, 'd1', add('tea'));
  await reboot(cluster, 'd1');
  await ask(cluster, 'd1', add('jam'));
  await cluster.runFor(LATE_MS);
  cluster.heal();
  await expectSoon(
    cluster,
    'd2',
    ['milk', 'tea', 'jam'],
    'd1 added milk, which reached d2. Then it added tea, restarted, added jam, and got late messages of d2',
    'First make C5 pass. The restart has taken the delta of tea out of the buffer. Send an interval only if the buffer has the very first delta that the peer has not acknowledged. Otherwise send the whole state.',
  );
}
