// Part B: a certificate comes after its time to sites that are not its retention sites.

import { explained, labTest, type Explainer } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { allAgree, lastChange, remove, replicas, stampOf, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay } from './pairs.ts';

const guide =
  'Check retainedBy also for a certificate that arrives after its time. It cancels the older item. Then only its retention sites keep it dormant, and all others forget it.';

/** A site other than s1 has awakened the certificate. All its certificates came late. */
const keptALateCertificate: Explainer<AntiEntropy> = (cluster, { kind, event }) => {
  const awakened = cluster.outputs('awakened').find((act) => act.event === event);
  if (kind !== 'invariant' || awakened === undefined || awakened.node === 's1') return undefined;
  const taken = lastChange(cluster, awakened.node, 'tea');
  if (taken?.data.value !== null) return undefined;
  return {
    sentence: `${taken.node} took it at #${taken.event}, when it was no longer active`,
    advice: guide,
  };
};

export const lateRetention = explained(
  [
    labTest<AntiEntropy>({
      id: 'B32',
      title: 'only its retention sites keep a certificate that arrives after its time',
      reading: { work: 'demers-1987', section: 'Dormant Death Certificates' },
      guide,
      run: async (subject, { seed }) => {
        const cluster = replicas(subject, 6, { seed, invariants: RULES_OF_REPLICAS });
        cluster.request('s1', write('tea', 'green'));
        await cluster.runUntil(() => allAgree(cluster), {
          withinMs: cycles(25),
          what: 'all six sites have "tea"',
        });
        await cluster.runFor(cycles(0.5));
        const deleted = cluster.request('s1', remove('tea'));
        await cluster.runFor(1);
        stampOf(cluster, deleted);
        const retainedBy = deleted.response?.kind === 'deleted' ? deleted.response.retainedBy : [];
        // The other retention sites would awaken the certificate, and spread it in time.
        const away = cluster.nodes.filter((node) => node !== 's1' && retainedBy.includes(node));
        if (away.length > 0) {
          cluster.partition(
            cluster.nodes.filter((node) => !away.includes(node)),
            away,
          );
        }
        const forMs = 2 * ACTIVE_MS + cycles(5);
        delay(cluster, { message: 'update', from: 's1', forMs }, ACTIVE_MS + cycles(2));
        // The invariants object if an old copy awakens the certificate at another site than s1.
        await cluster.runFor(forMs);
      },
    }),
  ],
  keptALateCertificate,
);
