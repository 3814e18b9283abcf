import { expect, test } from 'vitest';
import { checkLinearizability, type CounterInput, counter } from '../src/index.ts';

test.each([
  [[0.1, 0.2], 0.3, 'linearizable'],
  [[0.1, 0.2], 0.1 + 0.2, 'linearizable'],
  [[0.1, 0.2, -0.3], 0, 'linearizable'],
  [[1_000_000.1, -1_000_000], 0.1, 'linearizable'],
  [[0.1, 0.2], 0.300_001, 'not-linearizable'],
  [[1e10, 0.01], 1e10, 'not-linearizable'],
  [[1e15, 1], 1e15, 'not-linearizable'],
])('after the additions %j, a read of %d is %s', (values, count, verdict) => {
  const inputs: CounterInput[] = [
    ...values.map((value) => ({ kind: 'add', value }) as const),
    { kind: 'read' },
  ];
  const history = inputs.map((input, id) => ({
    id,
    process: 'a',
    input,
    output: input.kind === 'read' ? count : null,
    outcome: 'ok' as const,
    invokedAt: id,
    returnedAt: id + 0.5,
  }));
  expect(checkLinearizability(history, counter()).verdict).toBe(verdict);
});
