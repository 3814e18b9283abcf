// Says why a write to all keepers has no answer on a network without faults. Only the text of a failure depends on this.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { type Asked, EVENTUALLY_MS, type Store } from '../store.ts';
import { contains, replyTo } from './sent-values.ts';
import { deed } from './unanswered.ts';

/** Like `answered`, for a write that needs every keeper. */
export async function expectAllKeepersCounted(
  store: Store,
  write: Asked,
  keepers: readonly NodeId[],
): Promise<void> {
  await store.runUntil(() => write.answered, {
    withinMs: EVENTUALLY_MS,
    what: `${write.node} is asked to ${deed(write)}, and answers`,
    cause: () => whyShort(store, write, keepers),
  });
}

function whyShort(
  store: Store,
  write: Asked,
  keepers: readonly NodeId[],
): StallCause<ConsistentHashing> | undefined {
  const { node, request } = write;
  if (request.kind !== 'put') return undefined;
  const arrivals = store.delivered((act) => act.from === node && contains(act.message, request));
  // Perhaps the messages encode their values.
  if (arrivals.length === 0) return undefined;
  const story = `With ${keepers.length} copies, the keepers of ${request.key} are ${keepers.join(', ')}`;
  const others = keepers.filter((keeper) => keeper !== node);
  const firsts = others.map((keeper) => arrivals.find((act) => act.node === keeper));
  const skipped = others.filter((_, index) => firsts[index] === undefined);
  if (skipped.length > 0) {
    return {
      sentence: `${story}. ${node} has not sent the value to ${skipped.join(' or ')}`,
      at: write,
      advice:
        'Send a write to the first `copies` different members of the walk (part B). Keep `copies` in a field, and take that number from the join.',
    };
  }
  const replies = firsts.map((act) => act && replyTo(store, act));
  if (replies.includes(undefined)) return undefined;
  return {
    sentence: `${story}. ${node} sent the value to ${others.join(', ')}, and each has replied`,
    at: replies.at(-1),
    advice: keepers.includes(node)
      ? `So the missing keeper is ${node} itself. Check that it finds ${keepers.length} keepers: \`copies\` comes with the join, and is not always 3. Then let it keep the value, and count itself.`
      : 'Keep the request after its first confirmation, and collect the names of the keepers that confirm it. Respond when there are `w` of them: no further one can come.',
  };
}
