import { deed } from '../causes/unanswered.ts';
import { type Asked, EVENTUALLY_MS, expectRefused, type Store } from '../store.ts';

/** Like `expectRefused`, for a node that is no member. If it is silent, the failure says that it has to refuse. */
export async function expectOutsiderRefuses(
  store: Store,
  request: Asked,
  standing: string,
): Promise<void> {
  const { node } = request;
  await store.runUntil(() => request.answered, {
    withinMs: EVENTUALLY_MS,
    what: `${node} is asked to ${deed(request)}, and refuses`,
    cause: () => ({
      sentence: `${node} ${standing}`,
      at: request,
      advice:
        'While this.isMember() is false, answer every put, get and leave with refused at once.',
    }),
  });
  await expectRefused(store, request, standing);
}
