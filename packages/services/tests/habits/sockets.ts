import type { Habit } from './habit.ts';

export const SOCKETS: readonly Habit[] = [
  [
    'a signal closes a server',
    `for (const server of [net.createServer(), http.createServer()]) {
       const stop = new AbortController();
       await once(server.listen({ port: 0, host, signal: stop.signal }), 'listening');
       stop.abort();
       await once(server, 'close');
       seen.push(server.listening);
     }`,
    [false, false],
  ],
  [
    'a port that is no number throws',
    `net.connect({ host, port: Number(process.env.NONE) });`,
    'ERR_SOCKET_BAD_PORT',
  ],
  ['a port that is too large throws', `net.connect(70000, host);`, 'ERR_SOCKET_BAD_PORT'],
  [
    'a socket knows that it is paused',
    `const c = await dial(); return [c.isPaused(), c.pause().isPaused(), c.resume().isPaused()];`,
    [false, true, false],
  ],
  [
    'a socket keeps data for a late reader',
    `const s = await dial((s) => s.end('a')); await sleep(50); return read(s);`,
    'a',
  ],
  [
    'a paused socket ends after its data',
    `const s = (await dial((s) => s.end('a'))).on('data', see('data')).on('end', see('end')).pause();
     await sleep(50);
     await once(s.resume(), 'close');`,
    ['data', 'end'],
  ],
  [
    'a half-open socket answers',
    `return read((await dial({ allowHalfOpen: true }, (s) => s.resume().on('end', () => setTimeout(() => s.end('a'), 9)))).end());`,
    'a',
  ],
  [
    'a socket says whether it is writable',
    `const s = await dial(() => {});
     await once(s, 'connect');
     return [s.writable, s.end().writable];`,
    [true, false],
  ],
  [
    'end calls back',
    `const s = await dial(() => {}); await new Promise((done) => s.end('a', done));`,
    [],
  ],
  [
    'a failed write calls back',
    `const s = (await dial(() => {})).destroy();
     return (await new Promise((done) => s.write('a', done))).code;`,
    'ERR_STREAM_DESTROYED',
  ],
  [
    'destroy sends what was written, and ends the peer',
    `return read(await dial((s) => { s.write('a'); s.destroy(); }));`,
    'a',
  ],
  [
    'a socket joins a split character',
    `return read((await dial(async (s) => { s.write(Buffer.of(195));
     await sleep(30); s.end(Buffer.of(169)); })).setEncoding('utf8'));`,
    'é',
  ],
  [
    'a socket connects again',
    `const port = await listen(net.createServer((s) => s.on('data', (data) => s.end(data))));
     const s = new net.Socket().on('data', (data) => seen.push(String(data)));
     for (const word of 'ab') await once(s.connect(port, host, () => s.write(word)), 'close');`,
    ['a', 'b'],
  ],
  ['a socket pipes', `return read((await dial((s) => s.pipe(s))).end('a'));`, 'a'],
  [
    'leaving a loop closes its socket',
    `const s = await dial((s) => s.write('a'));
     for await (const _ of s) break;
     return s.destroyed;`,
    true,
  ],
  [
    'clients have different ports',
    `const port = await listen(net.createServer((s) => { seen.push(s.remotePort); s.end(); }));
     for (const _ of 'ab') await read(net.connect(port, host));
     return new Set(seen).size;`,
    2,
  ],
  ['isIP knows addresses', `return net.isIP(host);`, 4],
  [
    'a slow loop answers on its socket',
    `return read(await dial(async (s) => { for await (const c of s) { await sleep(9); s.end(c); } }).then((s) => (s.write('a'), s)));`,
    'a',
  ],
  [
    'a server closes after its sockets',
    `const s = net.createServer((c) => { s.close(see('closed')); setTimeout(() => c.end(see('end')), 9); }); net.connect(await listen(s), host);
     await once(s, 'close');`,
    ['end', 'closed'],
  ],
  [
    'two writes arrive as one chunk',
    `const s = await dial((s2) => { s2.write('a'); s2.write('b'); s2.end(); });
     s.on('data', (d) => seen.push('' + d));
     await once(s, 'close');`,
    ['ab'],
  ],
  // Node.js 26 keeps these two chunks apart. A network may join them.
  [
    'a late loop gets one chunk',
    `const s = await dial(async (s2) => { s2.write('a'); await sleep(20); s2.end('b'); });
     await sleep(150);
     for await (const d of s) seen.push('' + d);`,
    ['ab'],
  ],
  [
    'a long write arrives in several chunks',
    `const s = await dial((s2) => s2.end('x'.repeat(2e5)));
     s.on('data', see(1));
     await once(s, 'close');
     return seen.length > 1;`,
    true,
  ],
  [
    'an async listener answers before the end arrives',
    `const s = await dial((s2) => s2.on('error', (e) => seen.push(e.code)).on('data', async (d) => { await 0; await 0; s2.write(d); }));
     seen.push(await read(s.end('a')));`,
    ['a'],
  ],
  [
    'readline reads a socket',
    `const s = await dial((s2) => s2.end('a\\nb\\n'));
     for await (const l of (await import('readline')).createInterface({ input: s })) seen.push(l);`,
    ['a', 'b'],
  ],
  [
    'null is no error',
    `const s = await dial((s2) => { });
     s.on('error', see('e')).destroy(null);
     await sleep(20);`,
    [],
  ],
];
