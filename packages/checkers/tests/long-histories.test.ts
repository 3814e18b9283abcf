import { expect, test } from 'vitest';
import {
  checkSequentialConsistency,
  checkSessionGuarantee,
  type History,
  kv,
  type KvInput,
} from '../src/index.ts';

/** Processes take turns at a correct store. */
function inTurns(length: number, processes: number, keys: number): History<KvInput, number | null> {
  const store = new Map<string, number>();
  let seed = 1;
  const draw = (among: number) => (seed = (seed * 48_271) % 0x7fff_ffff) % among;
  return Array.from({ length }, (_, id) => {
    const key = `k${draw(keys)}`;
    const common = {
      id,
      process: draw(processes),
      invokedAt: id,
      returnedAt: id,
      outcome: 'ok',
    } as const;
    if (draw(2) === 0)
      return { ...common, input: { kind: 'get', key }, output: store.get(key) ?? null };
    store.set(key, id);
    return { ...common, input: { kind: 'put', key, value: id } };
  });
}

test('a linearizable history is sequential within few steps', () => {
  const result = checkSequentialConsistency(inTurns(500, 10, 5), kv(), { maxSteps: 50_000 });
  expect(result).toMatchObject({ verdict: 'sequential', order: { length: 500 } });
});

test.each(['read-your-writes', 'writes-follow-reads'] as const)(
  'long sessions keep %s',
  (guarantee) => {
    expect(checkSessionGuarantee(inTurns(10_000, 1, 1), guarantee).verdict).toBe('holds');
  },
);
