// Part C: why a random run has lost a text. This chooses a report and its advice, never a verdict.
// Unlike in missing-text.ts, nodes may have restarted, and links take any time.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TreeBroadcast } from '../../contract.ts';
import type { Group } from '../broadcasts.ts';

/** The network has healed long before this last part of a run, and each neighbour has several turns in it. */
const LATELY_MS = 30_000;

/** Finds the step at which the repair stops. Undefined if no node has the text. */
export function whyLost(cluster: Group, text: string): StallCause<TreeBroadcast> | undefined {
  const startOf = (node: NodeId): number =>
    cluster.acts.findLast((act) => act.kind === 'started' && act.node === node)?.event ?? 0;
  const holders = cluster
    .outputs('delivered')
    .filter(({ node, data, event }) => data.text === text && event > startOf(node))
    .map(({ node }) => node);
  if (holders.length === 0) return undefined;
  const arrivals = cluster.delivered(
    ({ node, from }) => holders.includes(from) && !holders.includes(node),
  );
  const ignored = arrivals.find(
    ({ node, message, event }) =>
      JSON.stringify(message).includes(JSON.stringify(text)) && event > startOf(node),
  );
  if (ignored !== undefined) {
    return {
      sentence: `${ignored.node} got it from ${ignored.from}, and did not deliver it`,
      at: ignored,
      advice:
        'Deliver each text for which keep(texts, text) is true, by whichever link it comes. If keep is false for a new text, another text has the same source and number: each node needs a source of its own, and a new one after a crash.',
    };
  }
  const word = arrivals.findLast(({ atMs }) => atMs > cluster.nowMs - LATELY_MS);
  if (word === undefined) {
    return {
      sentence: `In the last ${LATELY_MS} ms no message has gone from a node that has it to a node that lacks it`,
      at: cluster.acts.findLast((act) => act.kind === 'timer' && holders.includes(act.node)),
      advice:
        'Send a digest to each neighbour in turn, for ever: on the links of the tree too, and without news. Set that timer in onStart, and again each time it fires. ThriftyBroadcaster passes all timers but its own to super.onTimer.',
    };
  }
  return {
    sentence: `${word.from} has it, and ${word.node} still hears from ${word.from}`,
    at: word,
    advice:
      'Follow the repair from that message. The digest must show the text. Each digest with a missing text must lead to a graft, also after an earlier wait has ended or an earlier graft was lost. The answer to a graft must have all texts that the neighbour lacks.',
  };
}
