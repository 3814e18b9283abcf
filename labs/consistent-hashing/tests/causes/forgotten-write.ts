// Says when a member stopped sending a write that it never answered. Only the text of a failure depends on this.

import type { StallCause } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { type Asked, EVENTUALLY_MS, type Store } from '../store.ts';
import { contains, isRecent } from './sent-values.ts';
import { deed, whyUnanswered } from './unanswered.ts';

/** Like `answered`, for a write whose owner left behind a cut. A read of the same key came just after it. */
export async function expectWriteAnswered(
  store: Store,
  write: Asked,
  healedAtMs: number,
): Promise<void> {
  await store.runUntil(() => write.answered, {
    withinMs: EVENTUALLY_MS,
    what: `${write.node} is asked to ${deed(write)}, and answers`,
    cause: () => whyForgotten(store, write, healedAtMs) ?? whyUnanswered(store, [write]),
  });
}

function whyForgotten(
  store: Store,
  { node, request, invokedAtMs }: Asked,
  healedAtMs: number,
): StallCause<ConsistentHashing> | undefined {
  if (request.kind !== 'put') return undefined;
  const tries = store.sent((act) => act.node === node && contains(act.message, request));
  const at = tries.at(-1);
  if (at === undefined || isRecent(store, at)) return undefined;
  if (tries.length === 1) {
    return {
      sentence: `${node} sent the value once, during the partition, and never again. It was asked to read the same key just after the write`,
      at,
      advice:
        'Keep each waiting request under a number of its own. If you keep it under its key, the next request of that key replaces it. Send every waiting request again by a timer.',
    };
  }
  if (at.atMs < healedAtMs - 1000) {
    return {
      sentence: `${node} sent the value ${tries.length} times, last in #${at.event}, ${Math.round(at.atMs - invokedAtMs)} ms after the put. The partition lasted longer`,
      at,
      advice:
        'A cut may last for minutes. Set no limit on the tries or on the age of a request, and keep its timer running until it is answered. If your tries only became rare, check that onMembers drops no waiting request.',
    };
  }
  return {
    sentence: `${node} sent the value until the partition ended (last in #${at.event}). Then it could hear of the leave, which makes it the owner itself`,
    at,
    advice:
      'A waiting request outlasts a change of the members: do not drop it in onMembers. Find its owner anew at each retry. If that is you, keep the value and answer.',
  };
}
