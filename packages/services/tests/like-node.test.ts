// Habits of services that must mean in a simulation what they mean in Node.js.
import { labTest, runTests } from '@netsplit/harness';
import { TraceText, TraceWriter } from '@netsplit/simulator';
import { expect, onTestFinished, test } from 'vitest';
import { servicesAsSubject } from '../src/index.ts';
import { running, serviceOf } from './service-in.ts';

async function resultOf(body: string): Promise<unknown> {
  const service = await serviceOf(`
    import { here } from '@netsplit/services/here';
    import { AsyncLocalStorage } from 'node:async_hooks';
    import { pbkdf2, randomUUIDv7 } from 'node:crypto';
    import http from 'node:http';
    import net from 'node:net';
    import Emitter, { once } from 'node:events';
    import { setInterval as every, setTimeout as sleep } from 'node:timers/promises';
    import { isDeepStrictEqual, parseArgs, promisify } from 'node:util';
    here.onRequest(async () => { try { ${body} } catch (error) { return error.name; } });
  `);
  return running(service, { count: 1 }).ask('n1', 'go');
}

test.each([
  [`class Outbox extends Emitter {} return new Outbox().on('x', () => {}).emit('x');`, true],
  [`await sleep(5, 0, { signal: AbortSignal.abort() });`, 'AbortError'],
  [`await sleep(5, 0, { signal: AbortSignal.timeout(1) });`, 'AbortError'],
  [`for await (const _ of every(5, 0, { signal: AbortSignal.timeout(12) }));`, 'AbortError'],
  [
    `await once(new Emitter.EventEmitter(), 'x', { signal: AbortSignal.timeout(1) });`,
    'AbortError',
  ],
  [
    `const c = new AbortController(), seen = [];
     const twice = function () { seen.push(this === c.signal); }, never = () => seen.push('never');
     for (const one of [twice, twice, never]) c.signal.addEventListener('abort', one);
     c.signal.removeEventListener('abort', never);
     c.abort();
     return seen.join();`,
    'true',
  ],
  [`return structuredClone(process.env).PORT === undefined;`, true],
  [
    `const c = new AbortController(), bus = new EventTarget();
     let count = 0;
     bus.addEventListener('x', () => count++, { signal: c.signal });
     c.abort();
     bus.dispatchEvent(new Event('x'));
     return count;`,
    0,
  ],
  [`return (await promisify(pbkdf2)('a', 'b', 1, 4, 'sha1')).length;`, 4],
  [`await sleep(50); return Temporal.Now.instant().epochMilliseconds === Date.now();`, true],
  [`return Temporal.Now.plainDateISO('UTC').add({ days: 1 }).toString();`, '2026-01-02'],
  [`return (await Array.fromAsync([sleep(5, 1), 2], (n, at) => sleep(5, n + at))).join();`, '1,3'],
  [`return (await Array.fromAsync({ length: 2 }, (_, at) => sleep(1, at))).join();`, '0,1'],
  [
    `async function* all() { yield await sleep(5, 7); } return (await Array.fromAsync(all())).join();`,
    '7',
  ],
  [
    `let n = 0; { await using _ = { [Symbol.asyncDispose]: async () => (n = await sleep(5, 1)) }; } return n;`,
    1,
  ],
  [
    `await sleep(50); return parseInt(randomUUIDv7().replace('-', '').slice(0, 12), 16) === Date.now();`,
    true,
  ],
  [`return /^.{14}7.{4}[89ab]/.test(randomUUIDv7());`, true],
  [
    `const s = new AsyncLocalStorage({ defaultValue: 4, name: 'a' }); return [s.name, s.getStore(), s.run(5, () => s.getStore()), s.getStore()].join();`,
    'a,4,5,4',
  ],
  [
    `const s = new AsyncLocalStorage(); let seen; { using _ = s.withScope(5); seen = s.getStore(); } return [seen, s.getStore()].join();`,
    '5,',
  ],
  [
    `let closed = 0; for (const { createServer } of [http, net]) { await using _ = createServer().listen(0).on('close', () => closed++); } return closed;`,
    2,
  ],
  [
    `let ended = false; { await using all = (async function* () { try { yield 1; } finally { ended = true; } })(); await all.next(); } return ended;`,
    true,
  ],
  [`const date = new Date(); return isDeepStrictEqual(structuredClone(date), date);`, true],
  [`return navigator.hardwareConcurrency;`, 1],
  [`(await import('node:stream')).Readable.from([1]);`, 'NotSimulated'],
  [`new Response('a').textStream();`, 'NotSimulated'],
  [`navigator.locks;`, 'NotSimulated'],
])('%s', async (body, result) => {
  expect(await resultOf(body)).toBe(result);
});

test('a class that mentions itself keeps its name', async () => {
  const service = await serviceOf(`
    import { here } from '@netsplit/services/here';
    class Busy extends Error { static of() { return new Busy(); } }
    here.onRequest(async () => Busy.of().constructor.name);
  `);
  expect(running(service, { count: 1 }).ask('n1', 'go')).toBe('Busy');
});

test('a package keeps its own helpers for async generators', async () => {
  const service = await serviceOf(
    `import { here } from '@netsplit/services/here';
     import { compiled } from './package.js';
     async function* own() { return compiled(); }
     here.onRequest(async () => (await own().next()).value);`,
    {},
    {
      'package.js': `var __await = (value) => value + 1;
        var __asyncGenerator = (self, args, body) => __await(body().next().value);
        export const compiled = () => __asyncGenerator(null, null, function* () { return 6; });`,
    },
  );
  expect(running(service, { count: 1 }).ask('n1', 'go')).toBe(7);
});

test('a printed error names the lines of the service, and no others', async () => {
  const service = await serviceOf(`setTimeout(function lose() {
    console.error(Object.assign(new Error('lost\\n  at most once'), { code: 1 }));
    process.stdout.write(JSON.stringify(new Error('quoted').stack));
  }, 1);`);
  const text = new TraceText();
  const { simulation } = running(service, { count: 1, record: new TraceWriter(text) });
  simulation.runFor(10);
  simulation.close();
  const places = text.toString().match(/[\w.]+:\d+:\d+/g) ?? [];
  expect(places.slice(0, 2)).toEqual(['service.ts:2:33', 'service.ts:3:41']);
  expect(text.toString()).toContain('at most once');
  expect(text.toString()).not.toContain('.bundle.js');
});

test.each([
  ['a failed fetch', `await fetch('http://localhost:81/');`, /:2:7$/, /fetch failed.*ECONNREFUSED/],
  [
    'the result of an async generator',
    `await (async function* () { return JSON.parse('['); })().next();`,
    /:2:41$/,
    /JSON/,
  ],
  [
    'a loop over a promise',
    `for await (const _ of Promise.resolve([]));`,
    /:2:\d+$/,
    /a promise is not async iterable/,
  ],
  ['the head of a loop', `for (const one of JSON.parse('[')) console.log(one);`, /:2:24$/, /JSON/],
])('the report of an error in %s has its place and its cause', async (_, code, place, cause) => {
  const service = await serviceOf(`await null;\n${code}`);
  const starts = labTest({
    id: 'A1',
    title: 'it starts',
    run: (subject) => subject.cluster({ nodes: { n1: 'app' } }).runFor(100),
  });
  const [result] = await runTests({
    tests: [starts],
    subject: servicesAsSubject({ app: service }),
  });
  expect(result?.failure?.violation).toMatchObject({
    place: expect.stringMatching(place),
    sentence: expect.stringMatching(cause),
  });
});

test('nothing catches process.exit', async () => {
  await expect(resultOf('process.exit(1);')).rejects.toThrow('process.exit(1)');
});

test.each([
  'require.main === module',
  'import.meta.main',
  'process.argv[1] === fileURLToPath(import.meta.url)',
  'process.argv[1] === __filename',
])('only the main file passes the check %s', async (check) => {
  const file = (name: string) => `#!/usr/bin/env node
    import { here } from '@netsplit/services/here';
    import { fileURLToPath } from 'node:url';
    if (${check}) here.output('said', '${name}');`;
  const service = await serviceOf(
    `${file('main')} import './tool.ts';`,
    {},
    { 'tool.ts': file('tool') },
  );
  const { simulation, said } = running(service, { count: 1 });
  simulation.runFor(1);
  expect(said()).toEqual(['main']);
});

test('performance.now() is never 0, which caches take for a missing time', async () => {
  const service = await serviceOf(`if (!performance.now()) throw new Error('no time');`);
  expect(() => running(service).simulation.runFor(1)).not.toThrow();
});

test('parseArgs does not see the arguments of the test program', async () => {
  const { argv } = process;
  onTestFinished(() => void (process.argv = argv));
  process.argv = ['node', 'orders.ts', '--replay', 'orders.trace.ndjson'];
  const options = `options: { port: { type: 'string', default: '80' } }`;
  expect(await resultOf(`return parseArgs({ ${options} }).values.port;`)).toBe('80');
  const given = `args: ['--port', '81']`;
  expect(await resultOf(`return parseArgs({ ${given}, ${options} }).values.port;`)).toBe('81');
});
