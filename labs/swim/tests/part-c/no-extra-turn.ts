import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods } from '../group.ts';
import { amongPuppets, expectBelief, news, tell } from '../puppets.ts';
import { expectRecentTurns, roundRobinBound } from '../turns.ts';

const SIZE = 4;
const BOUND = roundRobinBound(SIZE);

export const noExtraTurn = labTest<Swim>({
  id: 'C12',
  title: 'a member that keeps refuting takes no turns from the others',
  reading: { work: 'das-2002', section: '§4.3, Round-Robin Probe Target Selection' },
  guide:
    'First make A5 and C8 pass. A suspect is a member all along, and keeps its one turn in each round. On a refutation, neither add it to the round again nor begin a new round.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, SIZE);
    for (let raised = 1; raised <= 4 * BOUND; raised++) {
      await tell(cluster, [news('m3', 'suspect', raised - 1)]);
      const refutation = news('m3', 'alive', raised);
      const heard = await tell(cluster, [refutation], 'm3');
      expectBelief(cluster, refutation, 'm1 heard that m3 has refuted a suspicion', heard);
      await cluster.runFor(periods(raised + 0.5) - cluster.nowMs);
      if (raised < BOUND) continue;
      expectRecentTurns(cluster, { heard, story: 'm3 refuted a suspicion in each period' });
    }
  },
});
