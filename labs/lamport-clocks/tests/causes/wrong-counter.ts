// Part F: works out the counter of one receipt, by the one case of the rule that holds for it.

import type { Cluster, OutputAct } from '@netsplit/harness';
import type { HybridClocks } from '../../contract.ts';

const STORED =
  'If your code does that, check that the event before stored its l and its c in the clock.';

/** Undefined if the receipt has the l or the c of no case, or the c that its case gives. */
export function counterOfAReceipt(
  cluster: Cluster<HybridClocks>,
  { node, event, data }: OutputAct<HybridClocks, 'stamped'>,
): string | undefined {
  const stamped = cluster.outputs('stamped');
  const [receipt] = cluster.delivered((act) => act.event === event);
  const sent = stamped.find((act) => act.event === receipt?.sentBy)?.data;
  if (sent === undefined) return undefined;
  const own = stamped.findLast((act) => act.node === node && act.event < event)?.data ?? {
    l: 0,
    c: 0,
  };
  const { l, c, physical } = data;
  if (l !== Math.max(own.l, sent.l, physical)) return undefined;
  const counters = [own, sent].filter((time) => time.l === l).map((time) => time.c);
  if (c === Math.max(-1, ...counters) + 1) return undefined;
  const met = `At #${event} the clock of ${node} had (${own.l}, ${own.c}), the message (${sent.l}, ${sent.c}), and the wall ${physical}.`;
  if (own.l === l && sent.l === l) {
    return `${met} Clock and message both have the new l, ${l}, so c is the greater of their counters plus 1: max(${own.c}, ${sent.c}) + 1. Ask for this case before those in which only one has it. ${STORED}`;
  }
  if (own.l === l) {
    return `${met} The clock has the new l, ${l}, and the message has not. So c counts on from the clock alone: ${own.c} + 1. ${STORED}`;
  }
  const saveIt =
    'To tell the cases apart, save the old l before you overwrite it: afterwards the clock always has the new one.';
  return sent.l === l
    ? `${met} Only the message has the new l, ${l}, so c counts on from the message, whatever the wall shows: ${sent.c} + 1. ${saveIt}`
    : `${met} The wall is greater than both, so c is 0. ${saveIt}`;
}
