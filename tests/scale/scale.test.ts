import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';

const CLUSTER = join(import.meta.dirname, 'cluster.ts');
const RECORDED_EVENTS = 1_000_000;
/** The allowed growth of the heap. A recorder that kept four bytes of each event would exceed it. */
const NOISE_MB = 3;

/** Runs the program with a heap limit, and returns the figures that it prints. */
function run(args: readonly string[], heapLimitMb: number): Record<string, number | number[]> {
  const said = execFileSync(
    process.execPath,
    [`--max-old-space-size=${heapLimitMb}`, '--expose-gc', CLUSTER, ...args],
    { encoding: 'utf8' },
  );
  return JSON.parse(said) as Record<string, number | number[]>;
}

describe('a large run', () => {
  test('of a thousand nodes gossips for a virtual minute, and everyone keeps up', () => {
    const { events, newest, behind } = run(['gossip'], 1000);
    // A timer and a message, five times a second, for each node, and its start.
    expect(events).toBeGreaterThan(590_000);
    expect(newest).toBe(300);
    expect(behind).toBeGreaterThan(260);
  });

  test('of ten thousand nodes runs within 2 GB', () => {
    const { events } = run(['large'], 2000);
    expect(events).toBeGreaterThan(100_000);
  });

  test(`of ${RECORDED_EVENTS.toLocaleString('en')} events is recorded to disk in a steady heap`, () => {
    const { events, heaps } = run(['record', String(RECORDED_EVENTS)], 200);
    expect(events).toBe(RECORDED_EVENTS);
    const [first = 0] = heaps as number[];
    // The kept data does not grow with the number of writes.
    expect(Math.max(...(heaps as number[]))).toBeLessThan(first + NOISE_MB);
  });
});
