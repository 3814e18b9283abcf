// Part A: finds the step at which a rumour stopped.

import type { Explainer, Report } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import { interestIsLostByTheRule } from '../rumour-rules.ts';
import { isRumour, learnings } from '../sites.ts';
import { nodesWithTimers } from './stopped-timer.ts';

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

/** The tables are measured without the rule for losing interest, which costs time. This checks it after a failure. */
export const wrongInterest: Explainer<Gossip> = (cluster, { kind }) => {
  if (kind !== 'expectation') return undefined;
  const broken: Parameters<Report<Gossip>>[] = [];
  const observe = interestIsLostByTheRule.watch((...report) => broken.push(report), cluster);
  for (const act of cluster.acts) {
    observe(act);
    const [first] = broken;
    if (first === undefined) continue;
    const [sentence, at = act, advice = interestIsLostByTheRule.advice] = first;
    return {
      sentence,
      at,
      advice: `Here a site spreads several rumours at once. Keep a manner, a counter and the last answer for each rumour. ${advice}`,
    };
  }
  return undefined;
};

/** A site has a hot rumour, and no timer that would spread it. */
export const sleepingSite: Explainer<Gossip> = (cluster, { kind }) => {
  if (kind !== 'expectation') return undefined;
  const ticking = nodesWithTimers(cluster);
  const cold = new Set(cluster.outputs('tired').map(({ node, data }) => `${node} ${data.rumour}`));
  const learned = learnings(cluster).find(
    ({ node, data }) => !ticking.has(node) && !cold.has(`${node} ${data.rumour}`),
  );
  if (learned === undefined) return undefined;
  const { node, data, event } = learned;
  const spread = cluster
    .sent(isRumour)
    .findLast((act) => act.node === node && act.message.rumour === data.rumour);
  if (spread === undefined) {
    return {
      sentence: `${node} learned "${data.rumour}" at #${event}, never spread it, and has no timer`,
      at: learned,
      advice:
        'Keep the timer running as long as any rumour is hot. Set it when you learn a rumour, also after you have lost interest in all earlier ones.',
    };
  }
  // Code that never outputs tired has its advice from the test.
  if (cold.size === 0) return undefined;
  return {
    sentence: `${node} last spread "${data.rumour}" at #${spread.event}, has not output that it is tired of it, and has no timer`,
    at: cluster.acts.findLast((act) => act.kind === 'timer' && act.node === node) ?? spread,
    advice:
      "Set the timer again as long as any rumour is hot, also if you have lost interest in another one. Call output('tired', { rumour }) for each rumour that you stop spreading.",
  };
};
