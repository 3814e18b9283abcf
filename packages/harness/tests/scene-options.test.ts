import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { clockFaults, scene } from '../src/index.ts';

test('clock faults with `freeze: false` jump and drift, and never freeze', () => {
  const { cases } = scene({ nodes: { server: 1 }, faults: [clockFaults({ freeze: false })] });
  const faults = fc.sample(cases, { seed: 1, numRuns: 20 }).flatMap((one) => one.faults);
  const fields = faults.flatMap((fault) => Object.keys(fault));
  expect(fields).toEqual(expect.arrayContaining(['jumpMs', 'driftPpm']));
  expect(fields).not.toContain('frozen');
});

test('a scene warns of a probability that it would always draw as 0', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  scene({
    nodes: { server: 2 },
    network: { lossProbability: [0, 0.01], duplicateProbability: [0, 0] },
  });
  expect(warn).not.toHaveBeenCalled();
  scene({ nodes: { server: 2 }, network: { lossProbability: [0.001, 0.004] } });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('lossProbability of the network'));
});
