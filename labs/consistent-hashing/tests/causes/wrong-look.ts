// Waits for the right copies, and lets the caller explain a look that stays wrong.

import type { NodeId } from '@netsplit/simulator';
import {
  EVENTUALLY_MS,
  eventually,
  keepersOf,
  type Kept,
  misplaced,
  type Seen,
  type Store,
} from '../store.ts';

interface WrongLook extends Kept {
  readonly node: NodeId;
  readonly key: string;
  readonly isKeeper: boolean;
}

/** Like `expectKept`. When the time is over, `explain` may reword the problem. */
export async function expectKeptOrExplain(
  store: Store,
  members: readonly NodeId[],
  copies: number,
  values: ReadonlyMap<string, readonly string[]>,
  explain: (seen: Seen, look: WrongLook) => Seen,
): Promise<void> {
  const untilMs = store.nowMs + EVENTUALLY_MS;
  await eventually(store, async () => {
    const seen = await misplaced(store, members, copies, values);
    if (seen?.look === undefined || store.nowMs < untilMs) return seen;
    const { node, request, response } = seen.look;
    if (request.kind !== 'look' || response?.kind !== 'kept') return seen;
    const { key } = request;
    const isKeeper = keepersOf(members, copies, key).includes(node);
    return explain(seen, { ...response, node, key, isKeeper });
  });
}
