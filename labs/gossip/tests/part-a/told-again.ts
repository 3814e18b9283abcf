// Part A: clients tell sites a rumour that is hot there.

import { explained, labTest, type Explainer } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import type { Manner } from '../../given.ts';
import { feedbackIsOfTheCyclesStart, interestIsLostByTheRule } from '../rumour-rules.ts';
import { cycles, isRumour, learnings, sites } from '../sites.ts';

const FIRST: Manner = { counts: 'feedback', by: 'counter', k: 2 };
const LATER: Manner = { counts: 'blind', by: 'counter', k: 5 };

const guide =
  'A request for a known rumour changes nothing: not its manner, its counter, the answer to its last contact, or the cycle in which you learned it. Only respond.';

/** The site that broke a rule had a second request before. */
const secondRequest: Explainer<Gossip> = (cluster, { kind, event }) => {
  const node = cluster.acts.find((act) => act.event === event)?.node;
  const told = cluster.acts.findLast((act) => act.kind === 'requested' && act.node === node);
  if (kind !== 'invariant' || told?.kind !== 'requested' || told.request.manner.k !== LATER.k)
    return undefined;
  return {
    sentence: `${node} was told the rumour once more at #${told.event}`,
    advice: `If A3 passes, look at onRequest. ${guide}`,
  };
};

export const toldAgain = explained(
  [
    labTest<Gossip>({
      id: 'A13',
      title: 'a request for a hot rumour changes nothing',
      reading: { work: 'demers-1987', section: 'Complex Epidemics' },
      guide,
      run: async (subject, { seed }) => {
        const invariants = [feedbackIsOfTheCyclesStart, interestIsLostByTheRule];
        const cluster = sites(subject, 12, { seed, invariants });
        const told = cluster.request('s1', { kind: 'tell', rumour: 'tea', manner: FIRST });
        await cluster.runFor(cycles(0.5));
        for (let cycle = 1; cycle <= 12; cycle++) {
          await cluster.runFor(cycles(1));
          for (const { node } of learnings(cluster)) {
            cluster.request(node, { kind: 'tell', rumour: 'tea', manner: LATER });
          }
        }
        cluster.expect(
          cluster.sent(isRumour).length > 0,
          's1 was told a rumour and has spread it to nobody',
          told,
          'First make A1 pass.',
        );
      },
    }),
  ],
  secondRequest,
);
