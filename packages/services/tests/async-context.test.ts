// A store of `AsyncLocalStorage` follows the work that began with it. Each result is compared with that of Node.js itself.
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { PRELUDE } from './habits/habit.ts';
import { running, serviceOf } from './service-in.ts';

const CASES = Object.entries({
  'two runs keep their stores across awaits': `
    await Promise.all(['a', 'b'].map((name) => storage.run(name, async () => { await sleep(2); look(); await null; look(); })));
    look();`,
  'timers, ticks and microtasks keep the store': `
    storage.run('a', () => { setTimeout(look, 1); setImmediate(look); process.nextTick(look); queueMicrotask(look); });
    await sleep(20);`,
  'a callback of a promise has the store of its then': `
    let settle; const promise = new Promise((resolve) => (settle = resolve));
    promise.then(look); storage.run('then', () => promise.then(look));
    storage.run('resolve', () => settle()); await sleep(1);`,
  'a listener has the store of the emit': `
    const emitter = new EventEmitter(); storage.run('on', () => emitter.on('x', look));
    storage.run('emit', () => emitter.emit('x'));`,
  'runs nest, and a throw ends one': `
    storage.run('a', () => { try { storage.run('b', () => { look(); throw 1; }); } catch { look(); } storage.exit(look); look(); });
    seen.push(storage.run('c', (n) => n + 1, 1));`,
  'two storages are independent': `
    const other = new AsyncLocalStorage();
    await storage.run('a', () => other.run('b', async () => { await null; look(); seen.push(other.getStore()); }));`,
  'enterWith reaches no earlier timer': `
    setTimeout(look, 5); setTimeout(() => { storage.enterWith('a'); look(); setTimeout(look, 100); }, 1);
    await sleep(200); look();`,
  'a bound function and a snapshot bring their store': `
    const calls = storage.run('a', () => [AsyncLocalStorage.bind(look), AsyncResource.bind(look), new AsyncResource('x').bind(look)]);
    const [snapshot, resource] = storage.run('b', () => [AsyncLocalStorage.snapshot(), new AsyncResource('x')]);
    storage.run('c', () => { calls.forEach((call) => call()); snapshot(look); resource.runInAsyncScope(look); look(); });`,
  'a disabled storage has no store until the next run': `
    storage.run('a', () => { storage.disable(); look(); storage.run('b', look); });`,
  'a fetch keeps the store, and does not pass it to the server': `
    const url = await serve((_, response) => { look(); response.end(); });
    for (const name of ['a', 'b']) await storage.run(name, async () => { await text(url); look(); });`,
  'the callback of a request has its store, also on a connection that is used again': `
    const url = await serve((_, response) => response.end());
    for (const name of ['a', 'b']) {
      await new Promise((resolve) => storage.run(name, () => http.get(url, (response) => { look(); response.resume().on('end', resolve); })));
      await sleep(5);
    }`,
  'a socket has the store of its connect': `
    const port = await listen(net.createServer((socket) => { look(); socket.end('x'); }));
    await once(storage.run('a', () => net.connect(port, host, look).on('data', look)), 'close');`,
  'a server has the store of its listen': `
    await text(await storage.run('a', () => serve((_, response) => { look(); response.end(); })));`,
  'a listener on process has the store of the error': `
    process.once('uncaughtException', look).once('unhandledRejection', look);
    storage.run('a', () => setTimeout(() => { throw new Error('x'); }, 1)); await sleep(20);
    storage.run('b', () => { Promise.reject(new Error('x')); }); await sleep(20);`,
  'a callback of crypto keeps the store': `
    await new Promise((resolve) => storage.run('a', () => crypto.randomBytes(1, () => resolve(look()))));`,
});

const PROGRAM = `${PRELUDE}
  import { AsyncLocalStorage } from 'node:async_hooks';
  const results = [];
  for (const body of [${CASES.map(([, body]) => `async (storage, look) => { ${body} }`).join()}]) {
    const storage = new AsyncLocalStorage();
    await body(storage, () => void seen.push(storage.getStore() ?? 'none'));
    results.push(seen.splice(0));
  }`;

const byName = (results: unknown) =>
  Object.fromEntries((results as unknown[]).map((seen, at) => [CASES[at]?.[0], seen]));

test('AsyncLocalStorage gives the stores that it gives in Node.js', async () => {
  const inNode = `${PROGRAM} process.stdout.write(JSON.stringify(results), () => process.exit());`;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', inNode]);
  const service = await serviceOf(`import { here } from '@netsplit/services/here';
    ${PROGRAM} here.output('said', results);`);
  const { simulation, said } = running(service, { count: 1 });
  simulation.runFor(5000);
  expect(byName(said()[0])).toEqual(byName(JSON.parse(String(stdout))));
});

test('a store that one request enters does not reach the next', async () => {
  const service = await serviceOf(`import { AsyncLocalStorage } from 'node:async_hooks';
    import { here } from '@netsplit/services/here';
    const storage = new AsyncLocalStorage();
    here.onRequest((name) => { const before = storage.getStore() ?? 'none'; storage.enterWith(name); return before; });`);
  const { ask } = running(service, { count: 1 });
  expect([ask('n1', 'a'), ask('n1', 'b')]).toEqual(['none', 'none']);
});
