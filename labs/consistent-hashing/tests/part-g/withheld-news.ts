import type { Store } from '../store.ts';

export const WITHOUT_NEWS_MS = 700;

/** For {@link WITHOUT_NEWS_MS}, this node hears of no join and no leave. */
export function withholdNews(store: Store, to: string): void {
  store.inject({
    kind: 'rule',
    atMs: store.nowMs,
    to,
    message: 'gossip',
    verdict: 'drop',
    forMs: WITHOUT_NEWS_MS,
  });
}

/** Ends all cuts. This node was cut off, and still gets no news for a while. */
export async function healWithoutNews(store: Store, node: string): Promise<void> {
  withholdNews(store, node);
  // The cut has to drop the gossip that is under way.
  await store.runFor(10);
  store.heal();
  // Healing has ended the rule, too.
  withholdNews(store, node);
}
