import type { ExploredCluster, NodesUsed } from '@netsplit/explorer';
import { warnOnce } from '@netsplit/simulator/parts';

/** Warns if an exploration may have passed only because it hides outputs from its properties, or lacks time or faults. */
export function warnOfBlindSpots(
  {
    outputs,
    operations,
    ticks,
    tickMs,
    faults,
    network,
    properties,
  }: Omit<ExploredCluster, 'nodes'>,
  used: NodesUsed | undefined,
): void {
  if (faults?.insideHandlers === true && (faults.crashes ?? 0) === 0) {
    warnOnce('insideHandlers has no effect in this exploration: give crashes, too');
  }
  if ((faults?.splits ?? 0) > 0 && (faults?.partitions ?? []).length === 0) {
    warnOnce('splits has no effect in this exploration: give partitions, too');
  }
  const { restarts, crashes = 0, drops, partitions = [] } = faults ?? {};
  const hasGoal = network !== 'set' && properties.some(({ kind }) => kind === 'eventually');
  const losesNothing = drops === undefined && partitions.length === 0;
  if (restarts === 'at once' && crashes > 0 && losesNothing && (network === 'fifo' || hasGoal)) {
    warnOnce(
      `a node that restarts 'at once' misses no message, which may hide a run of this exploration: give drops, or drops: 0`,
    );
  }
  if (used === undefined) return;
  if (used.hasReadClock && (ticks ?? 0) > 0 && tickMs === undefined) {
    warnOnce('a node reads the clock, and a tick takes 1 ms in this exploration: give tickMs');
  }
  if (used.hasReadClock && ticks === undefined) {
    warnOnce(
      'a node reads the clock, and the clock stands still in this exploration: give ticks and tickMs, or ticks: 0',
    );
  }
  const kept = new Set([...(outputs ?? []), operations?.begin, operations?.end]);
  const hidden = used.outputKinds.filter((kind) => !kept.has(kind));
  if (hidden.length === 0) return;
  const absent = (outputs ?? []).filter((kind) => !used.outputKinds.includes(kind));
  const seesNone = absent.length === outputs?.length;
  const missing = absent.find(
    (kind) =>
      (seesNone && !OF_A_FAILURE.test(kind)) || hidden.some((other) => isAlike(kind, other)),
  );
  if (outputs === undefined) {
    warnOnce(
      `no property sees the outputs ${quoted(hidden)} in this exploration: list them in outputs, or give outputs: []`,
    );
  } else if (missing !== undefined) {
    warnOnce(`no node has the output "${missing}" in this exploration, but ${quoted(hidden)}`);
  }
}

/** Right code may never have such an output. So only a similar name suggests a slip. */
const OF_A_FAILURE = /err|fail|violat|conflict|bad|wrong|stale|lost|dup|twice|alarm|panic|broken/i;

function isAlike(one: string, other: string): boolean {
  return one.slice(0, 3).toLowerCase() === other.slice(0, 3).toLowerCase();
}

const quoted = (kinds: readonly string[]): string => kinds.map((kind) => `"${kind}"`).join(', ');
