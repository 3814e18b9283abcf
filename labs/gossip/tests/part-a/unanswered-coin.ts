// Part A: many sites throw their coins after a contact that got no answer.

import { labTest } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import type { Manner } from '../../given.ts';
import { cycles, isRumour, mannerText, sites } from '../sites.ts';
import { countSilentContacts } from './long-silence.ts';

/** With right code, all sites lose interest at once with a probability of 1/4 to this power: 1e-12. */
const SITES = 20;
const manner: Manner = { counts: 'feedback', by: 'coin', k: 4 };

export const unansweredCoin = labTest<Gossip>({
  id: 'A11',
  title: 'a contact without an answer counts like a useless one, for a coin and for a counter',
  reading: { work: 'demers-1987', section: 'Complex Epidemics' },
  guide:
    'A contact without an answer in its cycle counts like a useless one. When the next cycle begins, throw the coin once: the site loses interest with probability 1/k.',
  run: async (subject, { seed }) => {
    const cluster = sites(subject, SITES, {
      seed,
      faults: [{ kind: 'rule', atMs: 0, message: 'rumour', verdict: 'drop' }],
    });
    for (const site of cluster.nodes) {
      cluster.request(site, { kind: 'tell', rumour: 'tea', manner }, { atMs: cycles(0.5) });
    }
    await cluster.runFor(cycles(2.5));
    cluster.expect(
      cluster.sent(isRumour).length > 0,
      'all sites were told a rumour, and none has spread it in two cycles',
      cluster.operations[0],
      'First make A1 pass.',
    );
    const tired = cluster.outputs('tired');
    cluster.expect(
      tired.length < SITES,
      `after one contact without an answer, all ${SITES} sites lost interest. About ${SITES / manner.k} should (${mannerText(manner)})`,
      tired[0],
    );
    await countSilentContacts(subject);
  },
});
