import type { Habit } from './habit.ts';

export const MODULES: readonly Habit[] = [
  [
    'a function can be made again from its text',
    `function outer() { const inner = () => 1; return inner(); }
     return new Function('return ' + outer)()();`,
    1,
  ],
  [
    'a request knows that it uses a connection again',
    `const url = await serve((_, response) => response.end());
     for (const _ of [1, 2]) {
       const request = http.get(url);
       await read(await answer(request));
       seen.push(request.reusedSocket);
       await sleep(5);
     }`,
    [false, true],
  ],
  [
    'localhost has an address',
    `await new Promise((done) => dns.lookup('localhost', { family: 4, all: true }, (_, all) => done(seen.push(all))));
     await new Promise((done) => dns.lookup('localhost', 4, (_, ...one) => done(seen.push(one))));`,
    [[{ address: '127.0.0.1', family: 4 }], ['127.0.0.1', 4]],
  ],
  [
    'a lookup gives a promise of an address',
    `return [await util.promisify(dns.lookup)('localhost', 4), await dns.promises.lookup('::1')];`,
    [
      { address: '127.0.0.1', family: 4 },
      { address: '::1', family: 6 },
    ],
  ],
  [
    'a large random integer may be odd',
    `return Array.from({ length: 40 }, () => crypto.randomInt(2 ** 40)).some((n) => n % 2 === 1);`,
    true,
  ],
  [
    'crypto calls back',
    `return (await util.promisify(crypto.randomFill)(Buffer.alloc(4))).length;`,
    4,
  ],
  [
    'randomFill leaves the other bytes alone',
    `const bytes = crypto.randomFillSync(Buffer.alloc(40), 10, 20);
     return [[0, 10], [10, 30], [30, 40]].map((range) => bytes.subarray(...range).some(Boolean));`,
    [false, true, false],
  ],
  [
    'zlib packs and unpacks',
    `return String(zlib.gunzipSync(await util.promisify(zlib.gzip)('a')));`,
    'a',
  ],
  [
    'zlib calls back with an error',
    `zlib.gunzip('no zip', (e) => seen.push(e.code)); await sleep(50);`,
    ['Z_DATA_ERROR'],
  ],
  [
    'a channel has no subscribers',
    `const [one, two] = [channels.channel('a'), channels.tracingChannel('b')]; one.publish(1);
     return [one.hasSubscribers, two.start.hasSubscribers, two.traceSync((n) => n + 1, {}, null, 1), await two.tracePromise(async () => 3, {})];`,
    [false, false, 2, 3],
  ],
  [
    'consumers read a body',
    `const url = await serve((q, r) => r.end('[1]')); const get = () => answer(http.get(url));
     return [await consumers.json(await get()), await consumers.text(await get()), (await consumers.buffer(await get())).length];`,
    [[1], '[1]', 3],
  ],
  [
    'a machine has processors and memory',
    `return [os.cpus().length, os.availableParallelism(), os.totalmem(), os.freemem(), process.memoryUsage().heapUsed,
       process.memoryUsage.rss(), os.loadavg().length, process.cpuUsage().user + 1].every((n) => n > 0);`,
    true,
  ],
  [
    'timers have promises',
    `return [await util.promisify(setImmediate)(1), await timers.promises.setTimeout(1, 2)];`,
    [1, 2],
  ],
  [
    'a promisified timeout can be aborted',
    `await util.promisify(setTimeout)(50, 1, { signal: AbortSignal.abort() });`,
    'ABORT_ERR',
  ],
  [
    'an async resource runs a function',
    `const resource = new AsyncResource('a'); function add(n) { return this.n + n; }
     return [resource.runInAsyncScope(add, { n: 1 }, 2), resource.bind(add, { n: 2 })(2), AsyncResource.bind(add).call({ n: 3 }, 2)];`,
    [3, 4, 5],
  ],
  ['a record is no stream', `return ({}) instanceof Stream;`, false],
  [
    'a weak reference keeps a live object',
    `const kept = {}; const registry = new FinalizationRegistry(see('gone')); registry.register(kept, 1, kept);
     return [new WeakRef(kept).deref() === kept, registry.unregister(kept), registry.unregister(kept)];`,
    [true, true, false],
  ],
  ['util knows a promise', `return util.types.isPromise((async () => {})());`, true],
  [
    'argon2 calls back',
    `const options = { message: 'p', nonce: Buffer.alloc(16), parallelism: 1, tagLength: 8, memory: 64, passes: 1 };
     return (await util.promisify(crypto.argon2)('argon2id', options)).toString('hex');`,
    'aabea48f89c4c198',
  ],
  [
    'a write to stdout calls back',
    `await new Promise((resolve) => process.stdout.write('', resolve));`,
    [],
  ],
  [
    'a promised timer refuses a delay that is no number',
    `for (const wait of [sleep('5'), sleep(null), every('5').next(), sleep()])
       wait.then(see('waited'), (error) => seen.push(error.code === 'ERR_INVALID_ARG_TYPE'));
     await sleep(20);`,
    [true, true, true, 'waited'],
  ],
  [
    'structuredClone refuses a promise that nobody awaited',
    `const order = { items: new Map([[1, [Promise.resolve(5)]]]) }; order.self = order;
     try { structuredClone(order); } catch (error) { return error.name; }`,
    'DataCloneError',
  ],
  [
    'captureRejections turns the rejection of a listener into an error event',
    `class Bus extends EventEmitter { constructor() { super({ captureRejections: true }); } }
     const bus = new Bus().on('error', (error) => seen.push(error));
     bus.once('paid', async (id) => { await sleep(1); throw id; });
     seen.push(bus.emit('paid', 7), bus.emit('paid', 8)); await sleep(20);
     bus[events.captureRejectionSymbol] = (...args) => seen.push(args);
     bus.on('sent', async () => { throw 'lost'; }).emit('sent', 9); await sleep(20);`,
    [true, false, 7, ['lost', 'sent', 9]],
  ],
  [
    'toArray collects a request',
    `const url = await serve(async (request, response) => response.end(Buffer.concat(await request.toArray())));
     return text(url, { method: 'POST', body: 'all' });`,
    'all',
  ],
];
