// Tells a handover that has ended from one that gets no reply. Only the text of a failure depends on this.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import type { Asked, Store } from '../store.ts';
import { contains, isRecent, type Item, replyTo } from './sent-values.ts';

/**
 * Each keeper has replied to the value since the leave, and the node has stopped sending messages of that form.
 * A node of part G may still send the value in its comparisons, which need no reply.
 */
export function confirmedByAll(
  store: Store,
  { node, invokedAtMs }: Asked,
  item: Item,
  keepers: readonly NodeId[],
): StallCause<ConsistentHashing> | undefined {
  const copies = store.delivered(
    ({ from, atMs, message }) => from === node && atMs >= invokedAtMs && contains(message, item),
  );
  const stillSent = new Set(copies.filter((act) => isRecent(store, act)).map(formOf));
  const replies = copies
    .filter((act) => keepers.includes(act.node) && !stillSent.has(formOf(act)))
    .flatMap((act) => replyTo(store, act) ?? []);
  const at = replies.at(-1);
  if (at === undefined || !keepers.every((keeper) => replies.some(({ from }) => from === keeper)))
    return undefined;
  return {
    sentence: `It sent "${item.value}" to ${keepers.join(' and ')}, got a reply from each keeper (the last in #${at.event}), and has stopped sending that message`,
    at,
  };
}

/** The kind of a message, and the names of its fields. */
function formOf({ message }: { readonly message: unknown }): string {
  if (typeof message !== 'object' || message === null) return typeof message;
  return JSON.stringify(['kind' in message && message.kind, Object.keys(message).sort()]);
}
