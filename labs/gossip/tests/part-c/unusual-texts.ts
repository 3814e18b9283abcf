// Part C: a text arrives as it was broadcast, whatever its characters.

import type { Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, CLASSES, nodes, reached, type Role } from '../broadcasts.ts';
import { PUNCTUATED } from '../several-parts/punctuated.ts';
import { FIRST_TEXT_AT_MS } from './first-text.ts';

/** Code changes or loses these if it trims a text, changes its case, splits it, or takes the empty text for none. */
const TEXTS = ['tea', ' milk ', 'Cake', 'two\nlines', PUNCTUATED, ''];
/** The same time as in C6. */
const CAUGHT_UP_MS = 60_000;

const AS_IT_CAME =
  'Keep, send and deliver a text exactly as it came. It may have spaces at its ends, capitals and any other character. It may be empty, so do not take a false value for a missing text.';

export async function broadcastUnusualTexts(
  subject: Subject<TreeBroadcast>,
  seed: number,
  role: Role,
): Promise<void> {
  const cluster = nodes(subject, 3, { seed, role });
  await cluster.runFor(FIRST_TEXT_AT_MS);
  const requests = TEXTS.map((text) => broadcast(cluster, 'b1', text));
  const lacking = (text: string): string[] =>
    cluster.nodes.filter((node) => !reached(cluster, text).includes(node));
  await cluster.runUntil(() => TEXTS.every((text) => lacking(text).length === 0), {
    withinMs: CAUGHT_UP_MS,
    what: `each ${CLASSES[role]} delivers the ${TEXTS.length} texts that b1 broadcasts`,
    cause: () => {
      const other = cluster.outputs('delivered').find(({ data }) => !TEXTS.includes(data.text));
      const index = TEXTS.findIndex((text) => lacking(text).length > 0);
      const text = TEXTS[index];
      if (text === undefined) return undefined;
      const sentence = `${JSON.stringify(text)} has not reached ${lacking(text).join(', ')}`;
      return {
        sentence:
          other === undefined
            ? sentence
            : `${sentence}. ${other.node} delivered ${JSON.stringify(other.data.text)}, which no node broadcast`,
        at: other ?? requests[index],
        // The first text is an ordinary one.
        advice: index === 0 ? 'First make C1 and C8 pass.' : AS_IT_CAME,
      };
    },
  });
}
