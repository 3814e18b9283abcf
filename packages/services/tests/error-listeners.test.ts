// A service that listens for its unhandled errors goes on, as in Node.js.
import { spawnSync } from 'node:child_process';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { running, serviceOf } from './service-in.ts';

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => vi.restoreAllMocks());

const PRELUDE = `const seen = [];
  const see = (what) => (error, origin) => seen.push([what, error?.message ?? '', typeof origin === 'string' && origin]);`;
const ON_ERROR = `process.on('uncaughtException', see('exception'));`;
const ON_REJECTION = `process.on('unhandledRejection', see('rejection'));`;
const THROW = `setTimeout(() => { throw new Error('thrown'); }, 1);`;
const REJECT = `setTimeout(() => { Promise.reject(new Error('rejected')); }, 1);`;

/** The calls of the listeners, or null if the process has ended. */
function inNode(code: string): unknown {
  const program = `${PRELUDE}${code} setTimeout(() => console.log(JSON.stringify(seen)), 50);`;
  const { stdout } = spawnSync(process.execPath, ['-e', program], { encoding: 'utf8' });
  return JSON.parse(stdout || 'null');
}

async function simulated(code: string) {
  const service = await serviceOf(`import { here } from '@netsplit/services/here';
    ${PRELUDE}${code} setTimeout(() => here.output('said', seen), 50);`);
  const { simulation, said } = running(service, { count: 1 });
  try {
    simulation.runFor(100);
    return { seen: said()[0] };
  } catch (error) {
    return { seen: null, end: ((error as Error).cause as Error).message };
  }
}

test.each([
  ['an exception has a listener', ON_ERROR + THROW],
  ['a rejection has a listener', ON_REJECTION + REJECT + REJECT],
  ['a rejection without a listener becomes an exception', ON_ERROR + REJECT],
  ['a rejection goes to one of both listeners', ON_ERROR + ON_REJECTION + REJECT],
  ['the listener for rejections gets no exception', ON_REJECTION + THROW],
  ['a monitor saves no process', `process.on('uncaughtExceptionMonitor', see('m'));${THROW}`],
  [
    'a monitor is told first',
    `${ON_ERROR}process.on('uncaughtExceptionMonitor', see('m'));${THROW}`,
  ],
  [
    'a listener of once takes one error',
    `process.once('uncaughtException', see('e'));${THROW}${THROW}`,
  ],
  ['the start throws', `${ON_ERROR}process.nextTick(() => { throw new Error('early'); });`],
  [
    'the callbacks after an error still run',
    `${ON_ERROR}setTimeout(() => {
      queueMicrotask(() => { throw new Error('first'); });
      queueMicrotask(see('second'));
    }, 1);`,
  ],
  [
    'the listener for rejections throws',
    `${ON_ERROR}process.on('unhandledRejection', () => { throw new Error('again'); });${REJECT}`,
  ],
  [
    'a rejected text becomes an Error',
    `process.on('uncaughtException', (error) => seen.push(error.code, error instanceof Error));Promise.reject('text');`,
  ],
  [
    'the listener of an EventTarget throws',
    `${ON_ERROR}class Bus extends EventTarget {} const bus = new Bus();
     bus.addEventListener('x', () => { throw new Error('heard'); });
     bus.addEventListener('x', () => seen.push(AbortSignal.abort() instanceof EventTarget, AbortSignal.abort() instanceof Bus));
     bus.dispatchEvent(new Event('x'));`,
  ],
  [
    'a listener uses promises',
    `process.on('unhandledRejection', async (error) => { await null; see('late')(error); });${REJECT}`,
  ],
])('as in Node.js, %s', async (_, code) => {
  expect((await simulated(code)).seen).toEqual(inNode(code));
});

test.each([
  [
    'the listener exits',
    `process.on('uncaughtException', () => process.exit(1));${THROW}`,
    'thrown',
  ],
  [
    'the listener throws',
    `process.on('uncaughtException', () => { throw new Error('again'); });${THROW}`,
    'thrown',
  ],
  [
    'the listener for rejections throws',
    `process.on('unhandledRejection', () => { throw new Error('again'); });${REJECT}`,
    'rejected',
  ],
  [
    'the listener exits later',
    `process.on('uncaughtException', () => setTimeout(() => process.exit(1), 5));${THROW}`,
    /process\.exit\(1\).*service\.ts:3:\d+: thrown/,
  ],
  ['the service exits', `${ON_ERROR}setTimeout(() => process.exit(2), 1);`, 'process.exit(2)'],
  ['a message has no receiver', `${ON_ERROR}setTimeout(() => here.send('n9', 1), 1);`, 'n9'],
  ['a value is no JSON', `${ON_ERROR}setTimeout(() => here.output('x', [1n]), 1);`, 'bigint'],
  ['a feature is missing', `${ON_ERROR}setTimeout(() => new WebSocket(''), 1);`, 'not simulated'],
  [
    'each rejection makes another one',
    `process.on('unhandledRejection', () => Promise.reject(1));${REJECT}`,
    'no time passed',
  ],
])('the run ends with the cause if %s', async (_, code, cause) => {
  expect((await simulated(code)).end).toMatch(cause);
});

test('a run that goes on warns once of each line that threw', async () => {
  await simulated(`${ON_ERROR}let count = 0;
    setInterval(() => { throw new Error('error number ' + ++count); }, 10);`);
  expect(vi.mocked(console.warn).mock.calls).toEqual([
    [expect.stringMatching(/service\.ts:4:\d+.*error number 1/)],
  ]);
});
