import type { ExploredCluster, NodesUsed } from '@netsplit/explorer';
import { warnOnce } from '@netsplit/simulator/parts';

/** Warns if an exploration may have passed only because it hides outputs from its properties, or stops the clock. */
export function warnOfBlindSpots(
  { outputs, operations, ticks }: Pick<ExploredCluster, 'outputs' | 'operations' | 'ticks'>,
  used: NodesUsed | undefined,
): void {
  if (used === undefined) return;
  if (used.hasReadClock && ticks === undefined) {
    warnOnce(
      'a node reads the clock, and the clock stands still in this exploration: give ticks and tickMs, or ticks: 0',
    );
  }
  const kept = new Set([...(outputs ?? []), operations?.begin, operations?.end]);
  const hidden = used.outputKinds.filter((kind) => !kept.has(kind));
  if (hidden.length === 0) return;
  const missing = outputs?.find(
    (kind) => !used.outputKinds.includes(kind) && hidden.some((other) => isAlike(kind, other)),
  );
  if (outputs === undefined) {
    warnOnce(
      `no property sees the outputs ${quoted(hidden)} in this exploration: list them in outputs, or give outputs: []`,
    );
  } else if (missing !== undefined) {
    warnOnce(`no node has the output "${missing}" in this exploration, but ${quoted(hidden)}`);
  }
}

/** Right code may never have a listed output, such as `error`. So only a similar name suggests a slip. */
function isAlike(one: string, other: string): boolean {
  return one.slice(0, 3).toLowerCase() === other.slice(0, 3).toLowerCase();
}

const quoted = (kinds: readonly string[]): string => kinds.map((kind) => `"${kind}"`).join(', ');
