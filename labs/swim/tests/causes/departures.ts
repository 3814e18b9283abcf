// Finds what a member has left out before it answered its `leave`.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { beliefs, live } from '../group.ts';

/** For runs without a join: the member has passed its departure on too seldom, or has not output it. */
export const unfinishedDeparture: Explainer<Swim> = (cluster) => {
  const [at] = cluster.responses(({ response }) => response.kind === 'left');
  if (at === undefined) return undefined;
  const { node } = at;
  const carriers = cluster.sent(
    (act) =>
      act.node === node &&
      act.message.updates.some(({ member, state }) => member === node && state === 'left'),
  );
  // A member that leaves may count itself or not.
  const least = spreadRounds(live(cluster).length - 1);
  if (carriers.length < least) {
    return {
      sentence: `${node} answered the leave at #${at.event}, and its departure was in ${carriers.length} of its messages instead of ${least}`,
      at,
      advice:
        "Put an update with your name and the state 'left' among your news. Answer the 'leave' only when spreadRounds(n) messages have carried it.",
    };
  }
  if (beliefs(cluster).of(node, node)?.state === 'left') return undefined;
  return {
    sentence: `${node} has spread its departure, and its own outputs do not end with it`,
    advice: "Call output('believes', …) about yourself, too, with the state 'left'.",
  };
};
