// Waits for a request that needs no other member.

import { type Asked, EVENTUALLY_MS, type Store } from './store.ts';
import { deed } from './causes/unanswered.ts';

const OWN_ANSWER_COUNTS =
  'A member that keeps the key counts its own answer. Respond as soon as you have w or r answers: with stored to a put, and with found to a get.';

/** Runs the cluster until a keeper has answered a put with w = 1, or a get with r = 1. */
export async function answeredAlone(
  store: Store,
  operation: Asked,
  advice = OWN_ANSWER_COUNTS,
): Promise<Asked> {
  const { node } = operation;
  await store.runUntil(() => operation.answered, {
    withinMs: EVENTUALLY_MS,
    what: `${node} is asked to ${deed(operation)}, and answers`,
    cause: () => ({
      sentence: `${node} is a keeper of the key, so it needs no other member`,
      at: operation,
      advice,
    }),
  });
  return operation;
}

/** Writes at a keeper with w = 1, and fails the test unless the keeper says stored. */
export async function storedAlone(store: Store, write: Asked): Promise<void> {
  const { node, response } = await answeredAlone(store, write);
  store.expect(
    response?.kind === 'stored',
    `${node} was to ${deed(write)}, and said ${response?.kind}`,
    write,
  );
}
