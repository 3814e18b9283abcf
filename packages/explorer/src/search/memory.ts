import { freemem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { resourceLimits } from 'node:worker_threads';

/** The default memory limit of a search: half of the free memory. The rest is for garbage of the explored code. */
export function memoryBound(): number {
  return freemem() / 2;
}

/** The part of V8's limit that only short-lived values can use. A thread knows its own; that of the main thread is at most the default. */
const YOUNG_BYTES = (resourceLimits.maxYoungGenerationSizeMb ?? 96) * 2 ** 20;
/** The approximate size of a Map entry in V8. */
const ENTRY_BYTES = 28;

/**
 * Whether V8's heap may be full soon. V8 ends the process when it is, and all that was found would be lost.
 *
 * @param entries how many values the largest Map of the search has at most: it doubles when it is full, while the old one is
 * still there
 */
export function isHeapFull(entries: number): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  const growth = 2 ** Math.ceil(Math.log2(entries + 1)) * 2 * ENTRY_BYTES;
  return used + growth > Math.max(limit - YOUNG_BYTES, limit / 4) * 0.8;
}
