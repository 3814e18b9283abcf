// Async code runs within a simulation as it does in Node.js, in virtual time.
import { TraceText, TraceWriter } from '@netsplit/simulator';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { running, serviceOf } from './service-in.ts';

const HERE = `import { here } from '@netsplit/services/here';\nconst say = (data) => here.output('said', data);\n`;

describe('an async service', () => {
  test('goes on after what it awaited, when virtual time has passed', async () => {
    const service = await serviceOf(`${HERE}
      const begun = Date.now();
      await new Promise((resolve) => setTimeout(resolve, 3_600_000));
      say({ waited: Date.now() - begun, performance: performance.now() });
    `);
    const { simulation, said } = running(service, { count: 1 });
    simulation.runFor(3_599_999);
    expect(said()).toEqual([]);
    simulation.runFor(1);
    expect(said()).toEqual([{ waited: 3_600_000, performance: 3_600_000 }]);
  });

  test('has the order of callbacks that Node.js has', async () => {
    const text = `
      const order = [];
      const log = (what) => order.push(what);
      async function two() { await null; log('b2'); await null; log('b3'); }
      async function inner() { return Promise.resolve('d4'); }
      setTimeout(() => log('timeout'), 0);
      process.nextTick(() => log('tick'));
      queueMicrotask(() => { log('a1'); process.nextTick(() => log('tick after')); });
      two();
      inner().then(log);
      Promise.resolve().then(() => log('c2')).finally(() => log('c3')).then(() => log('c5'));
      Promise.reject(new Error('e')).catch(() => log('e2'));
      (async () => { try { await Promise.any([Promise.reject(1)]); } catch (e) { log(e.constructor.name); } })();
      (async () => { for await (const x of (async function* () { yield 'f1'; yield 'f2'; })()) log(x); })();
      Promise.race([new Promise(() => {}), 'g']).then(log);
      Promise.allSettled([1, Promise.reject(2)]).then((all) => log(all.map((one) => one.status).join()));
    `;
    const real = await new Promise((resolve) => {
      // oxlint-disable-next-line no-implied-eval -- the same text runs in Node.js itself
      const run = new Function('done', `${text} setTimeout(() => done(order), 5);`);
      setTimeout(() => void run(resolve), 0);
    });
    const service = await serviceOf(`${HERE}${text} setTimeout(() => say(order), 5);`);
    const { simulation, said } = running(service, { count: 1 });
    simulation.runFor(10);
    expect(said()).toEqual([real]);
  });

  test('is the same run with the same seed, and another one with another', async () => {
    const service = await serviceOf(`${HERE}
      import { randomUUID } from 'node:crypto';
      let count = 0;
      here.onMessage((message, from) => say([message, from, ++count]));
      setInterval(() => here.send(here.peers[0], [Math.random(), randomUUID(), Date.now()]), 10);
    `);
    const fingerprint = (seed: number) => {
      const { simulation, said } = running(service, { seed });
      simulation.runFor(200);
      expect(said().length).toBeGreaterThan(20);
      return simulation.fingerprint;
    };
    expect(fingerprint(1)).toBe(fingerprint(1));
    expect(fingerprint(1)).not.toBe(fingerprint(2));
  });

  test('begins afresh after a crash, with what its disk kept', async () => {
    const service = await serviceOf(`${HERE}
      let starts = 0;
      const before = here.disk.read('starts') ?? 0;
      here.disk.write('starts', before + 1);
      here.disk.sync();
      say([++starts, before]);
      setTimeout(() => say('never'), 30);
    `);
    const { simulation, said } = running(service, {
      count: 1,
      faults: [{ kind: 'crash', atMs: 20, node: 'n1', forMs: 10 }],
    });
    simulation.runFor(50);
    expect(said()).toEqual([
      [1, 0],
      [1, 1],
    ]);
  });

  test.each([
    ['throws', `setTimeout(() => { throw new Error('oh no'); }, 5);`, 'oh no'],
    [
      'rejects a promise that nobody awaits',
      `setTimeout(async () => { await null; (async () => { throw new Error('oh no'); })(); }, 5);`,
      'oh no',
    ],
    [
      'throws in the listener of a signal',
      `const c = new AbortController(); c.signal.addEventListener('abort', () => { throw new Error('oh no'); }); c.abort();`,
      'oh no',
    ],
    [
      'rejects in the listener of a time-out',
      `AbortSignal.timeout(5).onabort = async () => { throw new Error('oh no'); };`,
      'oh no',
    ],
    [
      'throws in the listener of a joined signal',
      `AbortSignal.any([AbortSignal.timeout(5)]).addEventListener('abort', { handleEvent() { throw new Error('oh no'); } });`,
      'oh no',
    ],
    ['exits', `setTimeout(() => process.exit(3), 5);`, 'process.exit(3)'],
    ['never waits', `setTimeout(async () => { while (true) await null; }, 5);`, 'no time passed'],
    [
      'reads a file',
      `import fs from 'node:fs'; setTimeout(() => fs.readFileSync('x'), 5);`,
      'readFileSync of node:fs is not simulated',
    ],
    [
      'reads a file by a name that it imported',
      `import { readFileSync } from 'node:fs'; setTimeout(() => readFileSync('x'), 5);`,
      'readFileSync of node:fs is not simulated',
    ],
    [
      'uses a class that extends a stream',
      `import { Transform } from 'node:stream'; class Upper extends Transform {} setTimeout(() => new Upper(), 5);`,
      'Transform of node:stream is not simulated',
    ],
    [
      'starts a program',
      `setTimeout(async () => (await import('node:child_process')).spawn('ls'), 5);`,
      'spawn of node:child_process is not simulated: a service starts no program',
    ],
    [
      'speaks HTTP/2',
      `import http2 from 'node:http2'; setTimeout(() => http2.connect('http://x'), 5);`,
      'connect of node:http2 is not simulated',
    ],
    [
      'awaits real time',
      `import dns from 'node:dns'; setTimeout(() => dns.lookup('x'), 5);`,
      'lookup of node:dns is not simulated',
    ],
    [
      'sends fewer bytes than it announces',
      `import http from 'node:http'; setTimeout(() => http.request('http://n1', { method: 'PUT', headers: { 'content-length': 5 } }).end('a'), 5);`,
      'a body shorter than its content-length (1 of 5 bytes) is not simulated: the receiver would wait for the rest',
    ],
    [
      'fetches a data URL',
      `setTimeout(() => fetch('data:,a'), 5);`,
      'a data: URL is not simulated',
    ],
    [
      'waits for new keys',
      `import { generateKeyPair } from 'node:crypto'; setTimeout(() => generateKeyPair('ed25519', () => {}), 5);`,
      'generateKeyPair of node:crypto is not simulated',
    ],
    [
      'opens a WebSocket',
      `setTimeout(() => new WebSocket('ws://x'), 5);`,
      'WebSocket is not simulated',
    ],
  ])('that %s ends the run, with the line', async (_, text, message) => {
    const service = await serviceOf(`const first = 1;\n${text}\n`);
    const { simulation } = running(service, { count: 1 });
    let thrown: unknown;
    try {
      simulation.runFor(10);
    } catch (error) {
      thrown = (error as Error).cause;
    }
    expect((thrown as Error).message).toContain(message);
    if (message !== 'no time passed') expect(service.placeOf(thrown)).toMatch(/service\.ts:2:\d+$/);
  });

  test('that catches such an error prints it all the same, once', async () => {
    const service = await serviceOf(`
      import { readFileSync } from 'node:fs';
      setInterval(() => { try { readFileSync('x'); } catch {} }, 5);
    `);
    const text = new TraceText();
    const { simulation } = running(service, { count: 1, record: new TraceWriter(text) });
    simulation.runFor(20);
    simulation.close();
    expect(text.toString().match(/readFileSync of node:fs is not simulated/g)).toHaveLength(1);
  });

  test('that awaits a failing promise of Node.js does not end the test program', async () => {
    const service = await serviceOf(
      `import assert from 'node:assert'; await assert.rejects(() => {});`,
    );
    expect(() => running(service).simulation.runFor(1)).toThrow('a promise of Node.js itself');
    // Vitest fails for a rejection that nobody has handled by then.
    await new Promise(setImmediate);
  });

  test.each([
    ['fulfils', `await new Promise((resolve) => new Blob(['a']).text().then(resolve));`],
    ['rejects', `new Promise((_, reject) => new Blob(['a']).text().then(reject));`],
  ])('that %s a promise in real time does not fail the next run', async (_, text) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    running(await serviceOf(text), { count: 1 }).simulation.runFor(1);
    await new Blob(['later']).text();
    const next = running(await serviceOf(`${HERE} say('fine');`), { count: 1 });
    next.simulation.runFor(1);
    expect(next.said()).toEqual(['fine']);
    // The process warns only once.
    if (text.startsWith('await')) expect(warn.mock.lastCall?.[0]).toContain('after its event');
  });

  test('cannot be forked, and says so', async () => {
    const service = await serviceOf(`setTimeout(() => {}, 5);`);
    const { simulation } = running(service, { count: 1 });
    simulation.runFor(1);
    expect(() => simulation.fork().runFor(10)).toThrow('JavaScript cannot copy that');
  });

  test('with an error of syntax is refused with its line', async () => {
    await expect(serviceOf('const one = 1;\nconst = 2;')).rejects.toThrow(
      /service\.ts:2: Expected identifier/,
    );
  });
});
