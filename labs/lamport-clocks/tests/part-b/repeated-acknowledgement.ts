// Part B: the second copy of an acknowledgement finds its text gone, and must not take out another one.

import { labTest } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';
import { ACKNOWLEDGEMENTS, CALM, endpoints, transmit } from '../part-b.ts';
import { expectAllDelivered } from './link-bookkeeping.ts';

export const aRepeatedAcknowledgementDoesNoHarm = labTest<FifoLinks>({
  id: 'B14',
  title: 'an acknowledgement that arrives twice does not confirm a text that was lost',
  reading: ACKNOWLEDGEMENTS,
  guide:
    'First make B2 pass. When an acknowledgement comes again, its text is gone already, and no other may be taken out. ' +
    'If you search with findIndex or indexOf, check for -1: splice(-1, 1) takes out the last entry.',
  run: async (subject) => {
    const cluster = endpoints(subject, {
      network: CALM,
      faults: [
        { kind: 'link', atMs: 0, from: 'p2', to: 'p1', duplicateProbability: 1, forMs: 100 },
        { kind: 'link', atMs: 1, from: 'p1', to: 'p2', lossProbability: 1, forMs: 100 },
      ],
    });
    transmit(cluster, 'p1', 'p2', 'a');
    await cluster.runFor(2);
    transmit(cluster, 'p1', 'p2', 'b');
    await expectAllDelivered(cluster);
  },
});
