// Finds the writes of a node that replace a value, and lets a crash tear each of them.

import {
  type Act,
  type Cluster,
  explainedStops,
  explainedTest,
  type LabTest,
  type Protocol,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';

/** Lets time pass, and restarts the node if a crash has torn one of its writes meanwhile. */
type RunAndTear = <P extends Protocol>(
  cluster: Cluster<P>,
  node: NodeId,
  forMs: number,
) => Promise<void>;

type Write = Extract<Act, { kind: 'wrote' }>;

interface Overwrite {
  readonly old: Write;
  readonly write: Write;
  /** The node's writes since its last sync, this one included. */
  readonly unsynced: number;
}

const MOST_OVERWRITES = 4;
const MOST_TRIES = 80;
/** The tries of a write are so many that this number of them should damage its value. */
const DAMAGING_TRIES = 6;
const JUST_BEFORE_MS = 0.001;

const NEW_KEYS =
  'Write no key twice. Use save and load of given/memory.ts, or do as they do: write each version under a new key, sync, and only then delete the old one.';

/** Plays a scene without a crash, and then with a tear of each write that has replaced a value. */
export async function forEachOverwrite(
  scene: (runAndTear: RunAndTear) => Promise<void>,
): Promise<void> {
  let overwrites: readonly Overwrite[] = [];
  await scene(async (cluster, node, forMs) => {
    const { eventCount } = cluster;
    await cluster.runFor(forMs);
    overwrites = overwritesOf(cluster, node).filter(
      (overwrite) => overwrite.write.event > eventCount && triesFor(overwrite) > 0,
    );
  });
  for (const overwrite of overwrites.slice(0, MOST_OVERWRITES)) {
    const { key, atMs } = overwrite.write;
    for (let draw = 1; draw <= triesFor(overwrite); draw++) {
      await scene(async (cluster, node) => {
        await cluster.runFor(Math.max(0, atMs - cluster.nowMs - JUST_BEFORE_MS));
        const { nowMs } = cluster;
        cluster.inject({ kind: 'crash', atMs: nowMs, node, afterWrite: key, disk: 'torn', draw });
        await cluster.runFor(1);
        // If the write has not come, the planned crash must not strike later.
        if (cluster.isUp(node)) cluster.resume(node);
        else cluster.restart(node);
      });
    }
  }
}

/** A crash tears any one unsynced write, and a tear before the first difference leaves the old value whole. Both need more tries. */
function triesFor({ old, write, unsynced }: Overwrite): number {
  const [before, after] = [JSON.stringify(old.value), JSON.stringify(write.value)];
  if (before === after) return 0;
  const same = after.split('').findIndex((sign, at) => sign !== before[at]);
  return Math.min(MOST_TRIES, Math.ceil((DAMAGING_TRIES * unsynced) / (1 - same / after.length)));
}

function overwritesOf<P extends Protocol>({ acts }: Cluster<P>, node: NodeId): Overwrite[] {
  const latest = new Map<string, Write>();
  const found: Overwrite[] = [];
  let unsynced = 0;
  for (const write of acts) {
    if (write.kind === 'synced' && write.node === node) unsynced = 0;
    if (write.kind !== 'wrote' || write.node !== node) continue;
    unsynced += 1;
    const old = latest.get(write.key);
    latest.set(write.key, write);
    if (old?.value !== undefined && write.value !== undefined) found.push({ old, write, unsynced });
  }
  return found;
}

/** Names the torn write in each failure that follows one. The scene has passed without that crash, so it is the cause. */
export function withTornValue(test: LabTest): LabTest {
  const explained = explainedTest(test, (cluster) => {
    const torn = tornIn(cluster);
    return torn && { sentence: `In #${torn.write.event}, ${told(torn)}`, advice: NEW_KEYS };
  });
  const [withErrors = explained] = explainedStops([explained], (cluster) => {
    const torn = tornIn(cluster);
    return torn && { sentence: told(torn), at: torn.write, advice: NEW_KEYS };
  });
  return withErrors;
}

function tornIn(cluster: Cluster): Overwrite | undefined {
  return cluster.acts
    .filter((act) => act.kind === 'crashed')
    .flatMap(({ node, event }) =>
      overwritesOf(cluster, node).filter(({ write }) => write.event === event),
    )
    .at(-1);
}

const told = ({ old }: Overwrite): string =>
  `a crash tore a write to '${old.key}', which ${old.node} had written in #${old.event}: the old value is lost, too`;
