import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES } from '../../given.ts';

/** The messages carry news, and none of them is full. */
export const fewPlaces: Explainer<Swim> = (cluster, { sentence }) => {
  if (!sentence.includes('no message carried')) return undefined;
  const most = cluster
    .sent()
    .reduce((size, { message }) => Math.max(size, message.updates.length), 0);
  const [at] = cluster.sent(({ message }) => message.updates.length === most);
  if (most === 0 || at === undefined) return undefined;
  return {
    sentence: `half of the members crashed at once, and the fullest message had ${most} of its ${MOST_UPDATES} places filled (#${at.event})`,
    isWhole: true,
    at,
    advice: `Keep one piece of news for each member, and put up to MOST_UPDATES of them into each message: slice(0, MOST_UPDATES) takes ${MOST_UPDATES}.`,
  };
};
