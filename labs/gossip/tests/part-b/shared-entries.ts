// Part B: a contact leaves out the entries that both sites have.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { allAgree, remove, replicas, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { missAVersion, missCertificates } from './same-checksums.ts';

export const sharedEntries = labTest<AntiEntropy>({
  id: 'B22',
  title: 'sites exchange no entry that both have, and equal copies exchange no digest',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy' },
  guide:
    'An entry is newer only if its stamp is greater. Of two certificates with the same stamp, the one that was activated later is newer. Send and ask for newer entries only.',
  run: async (subject) => {
    const cluster = replicas(subject, 2, { invariants: RULES_OF_REPLICAS });
    const agree = (what: string) =>
      cluster.runUntil(() => allAgree(cluster), { withinMs: cycles(5), what });
    cluster.request('s1', write('tea', 'green'));
    cluster.request('s1', write('milk', 'cold'));
    await agree('both sites have "tea" and "milk"');
    // A certificate of time 0 would hide a comparison with 0.
    await cluster.runFor(cycles(1));
    cluster.request('s1', remove('tea'));
    await agree('both sites have the death certificate of "tea"');
    await cluster.runFor(cycles(1));
    const sinceMs = cluster.nowMs;
    cluster.request('s1', write('coffee', 'black'));
    await agree('both sites have "coffee"');
    for (const act of cluster.sent(({ atMs }) => atMs >= sinceMs)) {
      if (act.message.kind !== 'update') continue;
      const { entries, wanted } = act.message;
      const sent = entries.find(({ key }) => key !== 'coffee')?.key;
      const key = sent ?? wanted.find((one) => one !== 'coffee');
      const entry = key === 'tea' ? 'the death certificate of "tea"' : `"${key}"`;
      cluster.expect(
        key === undefined,
        `${act.node} ${sent === undefined ? `asked ${act.to} for` : `sent ${act.to}`} ${entry}, though both have the same version`,
        act,
      );
    }
    await missAVersion(subject);
    await missCertificates(subject);
  },
});
