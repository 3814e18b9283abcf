// Part A: finds the step at which a rumour stopped.

import type { Explainer } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import { isRumour, learnings } from '../sites.ts';

/** For runs with one rumour: it reached a site that never learned it. */
export const unlearnedRumour: Explainer<Gossip> = (cluster, { kind }) => {
  const knowing = new Set(learnings(cluster).map(({ node }) => node));
  const [at] = cluster.delivered(
    ({ node, message }) => message.kind === 'rumour' && !knowing.has(node),
  );
  if (kind !== 'stalled' || at === undefined) return undefined;
  return {
    sentence: `${at.node} got "${at.message.rumour}" at #${at.event}, and has not output that it learned it`,
    at,
    advice:
      "In onMessage, learn a new rumour as in onRequest: remember it, call output('learned', { rumour }), and set the timer for the next cycle.",
  };
};

/** For runs with one rumour: the test failed when a site lost interest that had made no contact. */
export const tiredBeforeAContact: Explainer<Gossip> = (cluster, { event }) => {
  const tired = cluster.outputs('tired').find((act) => act.event === event);
  if (tired === undefined || cluster.sent(isRumour).some(({ node }) => node === tired.node))
    return undefined;
  return {
    sentence: `${tired.node} had not spread it yet`,
    advice:
      'Judge a contact only if you made one. In the first cycle of a rumour there is none to judge: that differs from a contact without an answer.',
  };
};
