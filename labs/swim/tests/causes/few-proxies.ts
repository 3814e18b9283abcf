// Says why a member of A3 asked fewer proxies than it could.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { PROXIES } from '../../given.ts';
import { periodAt } from '../group.ts';

/** The code has asked enough proxies in another probe, so its choice depends on chance or on the time. */
export const sometimesTooFew: Explainer<Swim> = (cluster, { sentence }) => {
  const [, count] = /^\S+ asked (\d+) others in period/.exec(sentence) ?? [];
  if (count === undefined || Number(count) >= PROXIES) return undefined;
  const requests = cluster.sent(({ message }) => message.kind === 'ping-req');
  const full = requests.find(
    (one) =>
      requests.filter(
        ({ node, atMs }) => node === one.node && periodAt(atMs) === periodAt(one.atMs),
      ).length === PROXIES,
  );
  return (
    full && {
      sentence: `In period ${periodAt(full.atMs)}, ${full.node} did ask ${PROXIES}`,
      advice:
        'Take the target out of the list before you cut the list down to PROXIES, and draw no member twice. Draw from all members, not only from those that still have a turn in this round.',
    }
  );
};
