import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';

/** A probe, and from part D on a ping to one failed member. */
const MOST_PINGS = 2;

/** The test failed at an event with so many pings that they cannot be turns of a round. */
export const extraPings: Explainer<Swim> = (cluster, { kind, event }) => {
  const pings = cluster.sent((act) => act.event === event && act.message.kind === 'ping');
  const [first] = pings;
  if (kind !== 'expectation' || first === undefined || pings.length <= MOST_PINGS) return undefined;
  return {
    sentence: `${first.node} sent ${pings.length} pings at once (#${event}): a round gives one member a turn in each period`,
    isWhole: true,
    advice:
      'Probe one member in each period. Send no extra pings to tell of a failure: from part B on, news travels on the messages that you send anyway.',
  };
};
