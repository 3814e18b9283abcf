// Part A: one peer never answers. That must not change how a site draws its partners.

import type { Subject } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import type { Manner } from '../../given.ts';
import { cycles, isRumour, sites } from '../sites.ts';

const REACHABLE = ['s1', 's2', 's3'];
const SILENT = 's4';

/** In so many contacts, right code fails one of the checks with a probability below 1e-11. */
const manner: Manner = { counts: 'feedback', by: 'counter', k: 100 };

const DRAW = 'Draw each partner anew from all peers';

/** After a contact with the silent site, the next partner is sometimes that site again, and sometimes another. */
export async function drawAfterSilence(subject: Subject<Gossip>, seed: number): Promise<void> {
  const cluster = sites(subject, REACHABLE.length + 1, { seed });
  cluster.partition(REACHABLE, [SILENT]);
  for (const site of REACHABLE) {
    cluster.request(site, { kind: 'tell', rumour: 'tea', manner }, { atMs: cycles(0.5) });
  }
  await cluster.runFor(cycles(manner.k + 0.5));
  // A site that gives up has too few contacts to judge. A11 names that mistake.
  if (cluster.outputs('tired').length > 0) return;
  // Each of these contacts follows the first unanswered one of a row.
  const next = REACHABLE.flatMap((site) =>
    cluster
      .sent((act) => act.node === site && isRumour(act))
      .filter((_, index, own) => own[index - 1]?.to === SILENT && own[index - 2]?.to !== SILENT),
  );
  const silence = `${SILENT} is cut off. ${next.length} times a site turned to ${SILENT} and got no answer`;
  const odds = `With random draws from ${REACHABLE.length} peers, it does so one time in ${REACHABLE.length}`;
  cluster.expect(
    next.length === 0 || next.some(({ to }) => to !== SILENT),
    `${silence}, and each time chose ${SILENT} again in the next cycle. ${odds}`,
    next[0],
    `${DRAW}, and do not repeat a contact that got no answer. Otherwise one unreachable site uses up the interest in a rumour.`,
  );
  cluster.expect(
    next.some(({ to }) => to === SILENT),
    `${silence}, and it never chose ${SILENT} again in the next cycle. ${odds}`,
    next[0] ?? cluster.sent(isRumour).at(-1),
    `${DRAW}, also from those that did not answer. Perhaps only one message was lost, and that site still lacks the rumour.`,
  );
}
