// Finds a crash between two syncs of one handler. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';

const OUTWARD: ReadonlySet<string> = new Set(['sent', 'output', 'responded']);

/** The effects after a crash are not recorded. So another handler must show that the code syncs more often. */
export const halfSaved: Explainer<Crdts> = ({ acts }) => {
  const crash = acts.findLast(({ kind }) => kind === 'crashed');
  if (crash === undefined) return undefined;
  const syncs = new Map<number, number>();
  for (const { kind, event } of acts) {
    if (kind === 'synced') syncs.set(event, (syncs.get(event) ?? 0) + 1);
  }
  const beforeCrash = syncs.get(crash.event);
  const hasSpoken = acts.some(({ kind, event }) => event === crash.event && OUTWARD.has(kind));
  if (beforeCrash === undefined || hasSpoken) return undefined;
  const [whole] = [...syncs].find(([, count]) => count > beforeCrash) ?? [];
  if (whole === undefined) return undefined;
  return {
    sentence: `${crash.node} crashed after a sync in #${crash.event}, and your code saves a change with several syncs, as in #${whole}`,
    advice: `Look at what ${crash.node} has after its restart. A crash between two syncs leaves only a part of the change on the disk. Write all parts that belong together, and then sync once.`,
  };
};
