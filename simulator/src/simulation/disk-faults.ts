// The faults of a disk: their effect on writes, on stored values, and on the disk after a crash.

import { aroundDifference, Damaged, flipBit, tear, textOf, type Draw } from '../disk/damage.ts';
import type { Write } from '../disk/disk-store.ts';
import type { FaultOf } from '../fault/fault.ts';
import { DiskError } from '../node/disk.ts';
import { compileDistribution, type CompiledDistribution } from '../random/distribution.ts';
import { drawAt, streamKey } from '../random/key.ts';
import type { ClusterNode } from './cluster-node.ts';
import type { DiskRecord, KernelApi } from './kernel-api.ts';

/** The fate of a faulty write: refused, or stored under another key. Null means that it was lost. */
export type WriteFate = { readonly refused: 'full' } | { readonly landed: string | null };

/** A copy of the value under a key. @throws {DiskError} if the stored text is no longer JSON */
export function readFromDisk(kernel: KernelApi, node: ClusterNode, key: string): unknown {
  const stored = (node.struckDisk ?? node.disk).read(key);
  if (stored === undefined) return undefined;
  const value = stored instanceof Damaged ? stored.value : stored;
  if (value !== undefined) return kernel.codec.take(value, key);
  throw fail(
    kernel,
    node,
    new DiskError(
      'unreadable',
      key,
      `disk.read('${key}'): the stored value is damaged and no longer JSON. Catch this DiskError ` +
        'if the node can do without the value. A node that does not catch it stops',
    ),
  );
}

/** The fate of a write under the node's lasting faults. Undefined if they do not affect it. */
export function fateOfWrite(
  kernel: KernelApi,
  node: ClusterNode,
  key: string,
): WriteFate | undefined {
  if (node.lasting.some(({ fault }) => fault.kind === 'disk-full')) return { refused: 'full' };
  const planned = node.lasting.find(({ fault }) => fault.kind === 'disk-misdirect');
  if (planned === undefined) return undefined;
  node.lasting = node.lasting.filter((one) => one !== planned);
  const others = node.disk.keys().filter((other) => other !== key);
  const draw = drawsOf(kernel, node, planned.fault as FaultOf<'disk-misdirect'>);
  return { landed: others[draw(others.length)] ?? null };
}

/** The error for a write to a full disk. */
export function noRoomFor(kernel: KernelApi, node: ClusterNode, key: string): DiskError {
  return fail(
    kernel,
    node,
    new DiskError(
      'full',
      key,
      `disk.write('${key}', …): the disk is full, and the old value is unchanged. Catch this DiskError ` +
        'if the node can do without the write. A node that does not catch it stops',
    ),
  );
}

/**
 * Whether a handler ended with an error of its own disk. The node then stops, and the run continues.
 */
export function isDiskFailure(kernel: KernelApi, node: ClusterNode, thrown: unknown): boolean {
  if (node.disk.failedIn !== kernel.number) return false;
  try {
    return (thrown as { readonly name?: unknown }).name === 'DiskError';
  } catch {
    return false;
  }
}

/** The present duration of a sync on this node. */
export function syncDelayOf(kernel: KernelApi, node: ClusterNode): CompiledDistribution {
  const slow = node.lasting.findLast(({ fault }) => fault.kind === 'disk-slow')?.fault;
  return slow?.kind === 'disk-slow' ? compileDistribution(slow.syncMs) : kernel.syncDelay;
}

/** Flips one bit of a stored value, synced or not. */
export function rot(kernel: KernelApi, node: ClusterNode, fault: FaultOf<'disk-rot'>): void {
  const draw = drawsOf(kernel, node, fault);
  const keys = node.disk.keys();
  const drawn = keys[draw(keys.length)];
  const key = fault.key ?? drawn;
  const stored = key === undefined ? undefined : node.disk.read(key);
  if (key === undefined || stored === undefined) return kernel.recording?.disk({});
  const harmed = harm(kernel, node, key, flipBit(textOf(stored), draw));
  kernel.recording?.disk({ harmed });
}

/** Applies a crash to the node's disk. */
export function crashDisk(kernel: KernelApi, node: ClusterNode, fault: FaultOf<'crash'>): void {
  const { disk = 'synced' } = fault;
  if (disk !== 'torn' && disk !== 'reordered') return node.disk.crash(disk);
  const strike = disk === 'torn' ? tearAtCrash : reorderAtCrash;
  // Call `strike` outside the recorder's call: without a recorder, `?.` would skip it.
  const record = strike(kernel, node, fault);
  kernel.recording?.disk(record);
}

/** The first writes survive. The next one was under way, and survives in part. */
function tearAtCrash(kernel: KernelApi, node: ClusterNode, fault: FaultOf<'crash'>): DiskRecord {
  const { disk } = node;
  const draw = drawsOf(kernel, node, fault);
  const writes = disk.unsynced;
  const at = draw(writes.length);
  const torn = writes[at];
  const survivors = writes.slice(0, at);
  disk.crashKeeping(survivors);
  kernel.fingerprint.mix(at);
  if (torn === undefined) return { kept: [], lost: [] };
  // A deletion has no text to tear. This one is lost.
  if (torn.value === undefined) return { kept: keysOf(survivors), lost: keysOf(writes.slice(at)) };
  const before = disk.read(torn.key);
  const after = tear(before === undefined ? undefined : textOf(before), textOf(torn.value), draw);
  return {
    kept: keysOf(survivors),
    lost: keysOf(writes.slice(at + 1)),
    harmed: harm(kernel, node, torn.key, after),
  };
}

/** Each write survives or is lost independently, but none overtakes a sync. The survivors keep their order. */
function reorderAtCrash(kernel: KernelApi, node: ClusterNode, fault: FaultOf<'crash'>): DiskRecord {
  const draw = drawsOf(kernel, node, fault);
  const { unsynced } = node.disk;
  // The last write draws first. Its fate then stays the same when a shrunk plan has fewer earlier
  // writes.
  const fates = unsynced.map(() => draw(2) === 1).toReversed();
  const firstLost = fates.indexOf(false);
  const fence = unsynced.findIndex(({ followsSync }, at) => followsSync === true && at > firstLost);
  if (firstLost !== -1 && fence !== -1) fates.fill(false, fence);
  for (const survives of fates) kernel.fingerprint.mix(survives ? 1 : 0);
  const survivors = unsynced.filter((_, at) => fates[at]);
  const lost = unsynced.filter((_, at) => !fates[at]);
  node.disk.crashKeeping(survivors);
  return { kept: keysOf(survivors), lost: keysOf(lost) };
}

function harm(
  kernel: KernelApi,
  node: ClusterNode,
  key: string,
  text: string,
): NonNullable<DiskRecord['harmed']> {
  const { disk } = node;
  const stored = disk.read(key);
  const damaged = reread(kernel, text);
  disk.replace(key, damaged);
  kernel.fingerprint.mixText(key);
  kernel.fingerprint.mixText(text);
  return {
    key,
    ...aroundDifference(stored === undefined ? undefined : textOf(stored), text),
    ...(damaged.value === undefined ? { unreadable: true } : {}),
  };
}

/** Parses damaged text. The result may be another value, or undefined. */
function reread(kernel: KernelApi, text: string): Damaged {
  try {
    return new Damaged(text, kernel.codec.take(JSON.parse(text), 'disk'));
  } catch {
    return new Damaged(text, undefined);
  }
}

/**
 * The random numbers of one fault. They depend on its `draw`, or else on its kind, node and start.
 * Removing another fault from the plan therefore does not change them.
 */
function drawsOf(
  kernel: KernelApi,
  node: ClusterNode,
  fault: FaultOf<'crash' | 'disk-rot' | 'disk-misdirect'>,
): Draw {
  const { kind, atMs, draw } = fault;
  const identity = draw === undefined ? [node.id, atMs] : [draw];
  const { a, b } = streamKey(kernel.seed, 'disk', kind, ...identity);
  let count = 0;
  return (choices) => Math.floor((drawAt(a, b, count++) / 0x1_0000_0000) * choices);
}

function fail(kernel: KernelApi, node: ClusterNode, error: DiskError): DiskError {
  node.disk.failedIn = kernel.number;
  return error;
}

function keysOf(writes: readonly Write[]): string[] {
  return writes.map(({ key }) => key);
}
