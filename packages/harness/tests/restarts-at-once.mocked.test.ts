// A restart 'at once' loses no message. The warning must come only where `drops` would add runs.
import { warnOnce } from '@netsplit/simulator/parts';
import { expect, test, vi } from 'vitest';
import { warnOfBlindSpots } from '../src/property/blind-spots.ts';

vi.mock('@netsplit/simulator/parts', () => ({ warnOnce: vi.fn<typeof warnOnce>() }));

test.for([
  ['multiset', 'eventually', {}, 1],
  ['fifo', 'always', {}, 1],
  ['multiset', 'always', {}, 0],
  ['set', 'eventually', {}, 0],
  ['fifo', 'always', { drops: 0 }, 0],
  ['fifo', 'always', { partitions: [[['a'], ['b']]] }, 0],
] as const)(
  'a %s network, %s, and the faults %j give %d warnings',
  ([network, kind, more, count]) => {
    vi.mocked(warnOnce).mockClear();
    const faults = { crashes: 1, restarts: 'at once', ...more } as const;
    const properties = [{ kind, name: 'it', holds: () => true }];
    warnOfBlindSpots({ network, faults, properties }, undefined);
    expect(warnOnce).toHaveBeenCalledTimes(count);
  },
);
