// A loop without an end gets a report, and does not hang the test program.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { clusterProperty, requests, runTests, scene } from '@netsplit/harness';
import { TraceText, TraceWriter } from '@netsplit/simulator';
import { servicesAsSubject } from '../src/index.ts';
import { running, serviceOf } from './service-in.ts';

/**
 * Replaces the machine's clocks by one that advances whenever it is read. So the limit is reached soon, and after the same turn on every machine.
 * The process has other threads, which take a minute of processor time between two readings.
 */
function hurry({ onTestFinished }: { onTestFinished(end: () => void): void }, stepMs = 1): void {
  const { cpuUsage, threadCpuUsage } = process;
  let nowMs = performance.now();
  let othersMs = 0;
  // A mock of vitest would keep each of the many calls.
  performance.now = () => (nowMs += stepMs);
  process.threadCpuUsage = () => ({ user: nowMs * 1000, system: 0 });
  process.cpuUsage = () => ({ user: (nowMs + (othersMs += 60_000)) * 1000, system: 0 });
  onTestFinished(() => {
    Reflect.deleteProperty(performance, 'now');
    Object.assign(process, { cpuUsage, threadCpuUsage });
  });
}

test.for([
  ['waits for the clock', `const end = Date.now() + 1;\nwhile (Date.now() < end);`],
  ['has a loop inside', `\nwhile (true) {\nfor (let n = 0; n < 5000; n++) Math.abs(n); }`],
  ['is inside a loop', `for (const n of [1, 2]) {\ndo Math.abs(n); while (n); }`],
  ['is caught and begun again', `for (;;) try {\nfor (;;); } catch {}`],
  ['is in an async function', `(async () => { await null;\nfor (;;); })().catch(() => {});`],
  ['has a listener on process', `process.on('uncaughtException', () => {});\nfor (;;);`],
] as const)('a run ends with the line of a loop that %s', async ([, code], context) => {
  const service = await serviceOf(code);
  hurry(context);
  let error = new Error('the run ended well');
  try {
    running(service, { count: 1 }).simulation.runFor(10);
  } catch (thrown) {
    error = (thrown as Error).cause as Error;
  }
  expect(error.message).toContain('a loop has not ended');
  expect(service.placeOf(error)).toMatch(/service\.ts:2:/);
});

test('a loop that fills a list is stopped before V8 ends the process', async () => {
  const service = await serviceOf(`const all = []; for (;;) all.push(1);`);
  expect(() => running(service, { count: 1 }).simulation.runFor(10)).toThrow('500 MB of memory');
});

test('a loop with slow turns is stopped after few of them', async (context) => {
  const service = await serviceOf(`for (let turn = 1; turn < 200; turn++);`);
  hurry(context, 100);
  expect(() => running(service, { count: 1 }).simulation.runFor(10)).toThrow('has not ended');
});

test('a trace keeps the first 10,000 lines that one event prints', async () => {
  const service = await serviceOf(`for (let n = 1; n <= 20_000; n++) console.log('line', n);
    setTimeout(() => console.log('next event'), 1);`);
  const text = new TraceText();
  const { simulation } = running(service, { count: 1, record: new TraceWriter(text) });
  simulation.runFor(10);
  simulation.close();
  expect(text.toString().match(/line 1000[01]\b|more than 10,000 lines|next event/g)).toEqual([
    'line 10000',
    'more than 10,000 lines',
    'next event',
  ]);
});

test('each event has the whole limit, and loops keep their labels and scopes', async (context) => {
  const service = await serviceOf(`import { here } from '@netsplit/services/here';
    function sum(most) { let all = 0; rows: for (let a = 0; a < most; a++) for (const b of [1, 2]) if (b === 2) continue rows; else all += b; return all; }
    here.onRequest((most) => new Function('return ' + sum)()(most));`);
  hurry(context);
  const { ask } = running(service, { count: 1 });
  for (const until = performance.now() + 15_000; performance.now() < until;)
    expect(ask('n1', 1000)).toBe(1000);
});

test('a property does not shrink a case with an endless loop', async (context) => {
  const service = await serviceOf(`import { here } from '@netsplit/services/here';
    here.onRequest(() => { for (;;); });`);
  const workload = requests({ to: 'server', request: fc.constant('go') });
  const property = clusterProperty({
    title: 'it runs',
    violates: 'each handler returns',
    scene: scene({ nodes: { server: 1 }, workload, faults: [] }),
    check: () => {},
  });
  hurry(context);
  const subject = servicesAsSubject({ server: service });
  const [result] = await runTests({ tests: [property], subject });
  expect(result?.failure?.violation).toMatchObject({
    isHang: true,
    place: expect.stringContaining('service.ts:2:'),
  });
});
