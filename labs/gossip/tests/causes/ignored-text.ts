// Part C: finds a node that got a text and never delivered it. This chooses a report and its advice, never a verdict.

import type { StallCause } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { reached, type Group } from '../broadcasts.ts';

export function ignoredText(cluster: Group, text: string): StallCause<TreeBroadcast> | undefined {
  const [at] = cluster.delivered(
    ({ node, message }) =>
      !reached(cluster, text).includes(node) &&
      JSON.stringify(message).includes(JSON.stringify(text)),
  );
  return (
    at && {
      sentence: `${at.node} got "${text}" from ${at.from}, and did not deliver it`,
      at,
      advice:
        'Deliver each text for which keep(texts, text) is true, by whichever link it comes. Texts overtake each other: one may be new although you have a greater number of its source, or a text of a later life.',
    }
  );
}
