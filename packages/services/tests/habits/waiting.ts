import type { Habit } from './habit.ts';

export const WAITING: readonly Habit[] = [
  [
    'refresh leaves a cleared timer alone',
    `const timer = setTimeout(see('fired'), 1); clearTimeout(timer); timer.refresh();
     await sleep(20);`,
    [],
  ],
  [
    'hasRef follows ref and unref',
    `const timer = setTimeout(() => {}, 1); seen.push(timer.hasRef(), timer.unref().hasRef(), timer.ref().hasRef());`,
    [true, false, true],
  ],
  [
    'a callback has its timer as this',
    `setInterval(function () { seen.push(1); clearInterval(this); }, 1); await sleep(30);`,
    [1],
  ],
  [
    'timers of one delay keep their order',
    `for (const n of [1, 2, 3, 4]) setTimeout(see(n), 5); await sleep(30);`,
    [1, 2, 3, 4],
  ],
  [
    'immediates keep their order',
    `turn().then(see(1)); setImmediate(see(2)); timers.clearImmediate(setImmediate(see(3)));
     await sleep(20);`,
    [1, 2],
  ],
  [
    'an interval ticks while its loop works',
    `const from = Date.now();
     for await (const _ of every(200)) { if (seen.push(1) === 3) break;
     await sleep(150); } return Math.round((Date.now() - from) / 200);`,
    3,
  ],
  [
    'a sleep leaves no listener',
    `const { signal } = new AbortController();
     await sleep(1, 0, { signal });
     return events.getEventListeners(signal, 'abort').length;`,
    0,
  ],
  [
    'once waits for a signal',
    `setTimeout(() => {}, 50); return (await once(AbortSignal.timeout(5), 'abort'))[0].type;`,
    'abort',
  ],
  [
    'on iterates over events',
    `const e = new EventEmitter(); setTimeout(() => { e.emit('x', 1); e.emit('x', 2); }, 1);
     for await (const [n] of events.on(e, 'x')) if (seen.push(n) === 2) break;`,
    [1, 2],
  ],
  [
    'promisify takes a custom function',
    `return util.promisify(Object.assign(() => {}, { [util.promisify.custom]: async () => 1 }))();`,
    1,
  ],
  [
    'callbackify calls back',
    `return new Promise((done) => util.callbackify(async () => 1)((_, n) => done(n)));`,
    1,
  ],
  [
    'random numbers call back later',
    `crypto.randomBytes(1, see('bytes')); seen.push('first');
     await sleep(30); seen.push(await util.promisify(crypto.randomInt)(1));`,
    ['first', 'bytes', 0],
  ],
  [
    'the console has all methods',
    `console.time('a'); console.assert(true); console.table([]); console.timeEnd('a');`,
    [],
  ],
  [
    'a generator finishes its finally block',
    `async function* g() { try { yield 1; } finally { await 0; seen.push('released'); } } for await (const _ of g()) break;`,
    ['released'],
  ],
  [
    'a delegating generator ends',
    `async function* g() { try { yield 1; } finally { await 0; seen.push(1); } } async function* h() { try { yield* g(); seen.push(0); } finally { await 0; seen.push(2); } } for await (const _ of h()) break;`,
    [1, 2],
  ],
  [
    'a retried loop forgets its error',
    `for (const n of [1, 2]) try { for await (const _ of [0]) if (n === 1) throw n; seen.push('ok'); } catch { seen.push('failed'); }`,
    ['failed', 'ok'],
  ],
  [
    'await takes one turn',
    `const run = async (n) => { await 0; seen.push(n);
     return Promise.resolve(); }; run(1).then(see(5));
     await Promise.resolve().then(see(2)).then(see(3)).then(see(4)).then(see(6)).then(see(7));`,
    [1, 2, 3, 4, 5, 6, 7],
  ],
  [
    'a generator queues calls of next',
    `const g = (async function* () { await sleep(5); yield 1; yield 2; })();
     return (await Promise.all([g.next(), g.next()])).map(({ value }) => value);`,
    [1, 2],
  ],
  [
    'for await waits for promises in a list',
    `for await (const n of [sleep(5, 1), 2]) seen.push(n);`,
    [1, 2],
  ],
  ['a dynamic import works', `return (await import('node:path')).sep;`, '/'],
  [
    'two loops share a generator',
    `async function* g() { for (let n = 0; n < 4; n++) yield await sleep(5, n); }
     ;
     const i = g();
     await Promise.all([1, 2].map(async () => { for await (const x of i) seen.push(x); }));`,
    [0, 1, 2, 3],
  ],
  ['a signal refuses a fraction', `AbortSignal.timeout(10.5);`, 'ERR_OUT_OF_RANGE'],
  ['randomInt refuses an empty range', `return crypto.randomInt(0, 0);`, 'ERR_OUT_OF_RANGE'],
  [
    'the class of emitters has once',
    `const e = new EventEmitter();
     setTimeout(() => e.emit('x', 1), 1);
     return EventEmitter.once(e, 'x');`,
    [1],
  ],
  ['a logger can ask for a terminal', `return (await import('node:tty')).isatty(99);`, false],
  [
    'two reads of a socket wait in turn',
    `const chunks = (await dial(async (c) => { for (const part of 'ab') c.write(await sleep(30, part)); }))[Symbol.asyncIterator]();
     const first = chunks.next();
     await Promise.race([first, sleep(10)]);
     return [await chunks.next(), await first].map(({ value }) => String(value));`,
    ['b', 'a'],
  ],
  [
    'two reads of a socket both see its end',
    `const chunks = (await dial((c) => c.end()))[Symbol.asyncIterator]();
     return (await Promise.all([chunks.next(), chunks.next()])).map(({ done }) => done);`,
    [true, true],
  ],
  [
    'a loop takes over the iterator of a socket',
    `const chunks = (await dial((c) => { c.write('hello'); setTimeout(() => c.end('rest'), 30); }))[Symbol.asyncIterator]();
     return [String((await chunks.next()).value), await read(chunks)];`,
    ['hello', 'rest'],
  ],
  [
    'lines have one iterator',
    `const lines = (await import('node:readline')).createInterface({ input: await dial((c) => c.end('a\\nb\\nc\\n')) });
     const { value } = await lines[Symbol.asyncIterator]().next();
     return [value, await read(lines)];`,
    ['a', 'bc'],
  ],
  [
    'an interval is an iterator',
    `const ticks = every(5, 'tick');
     seen.push((await ticks.next()).value);
     for await (const _ of ticks) break;
     seen.push((await ticks.next()).done);`,
    ['tick', true],
  ],
  [
    'await using ends an iterator',
    `const bus = new EventEmitter();
     { await using all = events.on(bus, 'x'), ticks = every(5); await ticks.next(); }
     return bus.listenerCount('x');`,
    0,
  ],
  [
    'await using destroys a socket',
    `{ await using socket = await dial((c) => c.on('error', () => {}));
     socket.on('error', (e) => seen.push(e.name)); await once(socket, 'connect'); }
     seen.push('after');`,
    ['AbortError', 'after'],
  ],
  [
    'addAbortListener hears of an earlier abort',
    `const signal = AbortSignal.abort();
     events.addAbortListener(signal, ({ type }) => seen.push(type));
     { using _ = events.addAbortListener(signal, see('disposed')); }
     seen.push('first'); await sleep(1);`,
    ['first', 'abort'],
  ],
  [
    'util waits for an abort',
    `const signal = AbortSignal.timeout(5);
     await util.aborted(signal, seen); await util.aborted(signal, seen); return signal.aborted;`,
    true,
  ],
  [
    'a rejection can be marked as handled',
    `util.markPromiseAsHandled(Promise.reject(new Error())); await sleep(1);`,
    [],
  ],
  [
    'a controller is no signal',
    `const signal = new AbortController(), url = await serve((q, r) => r.end(String(seen.push('served'))));
     await sleep(1, 0, { signal }).catch((e) => seen.push(e.code));
     await fetch(url, { signal }).catch((e) => seen.push(e.name)); await sleep(20);`,
    ['ERR_INVALID_ARG_TYPE', 'TypeError'],
  ],
];
