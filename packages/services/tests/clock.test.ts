// In Node.js, setting the machine's clock moves `Date`, and neither timers nor `performance.now()`.
import type { Fault } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { running, serviceOf } from './service-in.ts';

const MEASURING = `
  import { here } from '@netsplit/services/here';
  const [date, hr] = [Date.now(), process.hrtime.bigint()];
  setTimeout(() => here.output('said', {
    date: Date.now() - date,
    performance: performance.now(),
    hrtime: Number(process.hrtime.bigint() - hr) / 1e6,
    uptime: process.uptime() * 1000,
    origin: performance.timeOrigin - date,
  }), 1000);
`;
const A_SECOND = { date: 1000, performance: 1000, hrtime: 1000, uptime: 1000, origin: 0 };

async function measuredUnder(...faults: Fault[]) {
  const { simulation, acts } = running(await serviceOf(MEASURING), { count: 1, faults });
  simulation.runFor(20_000);
  return acts
    .filter((act) => act.kind === 'output')
    .map(({ atMs, data }) => ({ atMs, ...Object(data) }));
}

test.each([5000, -5000])('a jump of %i ms moves only Date', async (jumpMs) => {
  expect(await measuredUnder({ kind: 'clock', node: 'n1', atMs: 100, jumpMs })).toEqual([
    { ...A_SECOND, atMs: 1000, date: 1000 + jumpMs },
  ]);
});

test('drift reaches all clocks and the timers, also after a jump', async () => {
  expect(
    await measuredUnder(
      { kind: 'clock', node: 'n1', atMs: 100, jumpMs: 5000 },
      { kind: 'clock', node: 'n1', atMs: 500, driftPpm: 250_000 },
    ),
  ).toEqual([{ ...A_SECOND, atMs: 900, date: 6000 }]);
});

test('performance.now() and the uptime begin again after a restart', async () => {
  expect(await measuredUnder({ kind: 'crash', node: 'n1', atMs: 100, forMs: 400 })).toEqual([
    { ...A_SECOND, atMs: 1500 },
  ]);
});
