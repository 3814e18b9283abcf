// Part C: finds a node that took only some of the new texts of a message.

import type { Explainer } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { textsIn } from './needless-messages.ts';

/** For runs without restarts. One message brought several new texts, and its handler delivered only one. */
export const onlyOneTaken: Explainer<TreeBroadcast> = (cluster) => {
  const deliveries = new Map(
    cluster.outputs('delivered').map(({ node, data, event }) => [`${node} "${data.text}"`, event]),
  );
  for (const at of cluster.delivered()) {
    const takenAt = (text: string): number => deliveries.get(`${at.node} ${text}`) ?? Infinity;
    const news = [...textsIn(at.message)].filter((text) => takenAt(text) >= at.event);
    const taken = news.filter((text) => takenAt(text) === at.event);
    const [first] = taken;
    // A design may hold a text back until the earlier ones of its source are there. It leaves out few.
    if (taken.length !== 1 || news.length < 4 || first !== news[0]) continue;
    return {
      sentence: `${at.node} got ${news.length} new texts from ${at.from} in one message, and delivered only the first, ${first}`,
      at,
      advice:
        'Ask keep(texts, text) for every text of a message. Do not return from that loop, and do not use some or find: they stop at the first new text. Then pass on only the new ones.',
    };
  }
  return undefined;
};
