import type { Habit } from './habit.ts';

const A = `await serve((q, r) => r.end('a'))`;
const ECHO = `await serve(async (q, r) => r.end(q.headers['content-type'] + ' ' + await read(q)))`;

export const FETCH_CLASSES: readonly Habit[] = [
  ['fetch gives a Response', `return (await fetch(${A})) instanceof Response;`, true],
  [
    'a Request has a body',
    `const q = new Request(${ECHO}, { method: 'POST', body: 'a' });
     return [await q.clone().text(), await text(new Request(q.clone(), { method: 'PUT' })), await text(q), q.bodyUsed];`,
    ['a', 'text/plain;charset=UTF-8 a', 'text/plain;charset=UTF-8 a', true],
  ],
  [
    'a Request is sent once',
    `const q = new Request(${ECHO}, { method: 'POST', body: 'a' }); await text(q); await text(q);`,
    'TypeError',
  ],
  ['a Request for a GET has no body', `new Request('http://a/', { body: 'a' });`, 'TypeError'],
  [
    'an undefined option leaves a Request as it is',
    `return text(new Request(await serve((q, r) => r.end(q.method)), { method: 'PUT' }), { method: undefined });`,
    'PUT',
  ],
  [
    'a service makes its own responses',
    `const r = Response.json({ a: 1 }, { status: 201 });
     return [r.status, r.statusText, r.headers.get('content-type'), await r.json(), new Response().body, await new Response().text(),
       Response.redirect('http://a/b', 307).headers.get('location'), Response.error().status, Response.error().type];`,
    [201, '', 'application/json', { a: 1 }, null, '', 'http://a/b', 0, 'error'],
  ],
  ['a made response rejects bad JSON', `await new Response('x').json();`, 'SyntaxError'],
  ['a made response checks its status', `new Response('a', { status: 42 });`, 'RangeError'],
  ['undefined is no JSON', `Response.json(undefined);`, 'TypeError'],
  [
    'a released reader leaves the body unread',
    `const r = new Response('a'); r.body.getReader().releaseLock(); return r.text();`,
    'a',
  ],
  [
    'fetch unpacks raw deflate and any spelling, and rejects a broken body',
    `for (const [name, bytes] of [['GZIP', zlib.gzipSync('a')], ['deflate', zlib.deflateRawSync('a')], ['gzip', 'no zip']])
       seen.push(await text(await serve((q, r) => r.setHeader('content-encoding', name).end(bytes))).catch((e) => e.name));`,
    ['a', 'a', 'TypeError'],
  ],
  ['a made 204 has no body', `new Response('a', { status: 204 });`, 'TypeError'],
  [
    'a body passes from one response to another',
    `const r = await fetch(await serve((q, r) => r.writeHead(409).end('a'))); const s = new Response(r.body, r);
     return [s.status, await s.text()];`,
    [409, 'a'],
  ],
  [
    'a body is passed on once',
    `const { body } = await fetch(${A}); const url = ${ECHO};
     for (const _ of [1, 2]) seen.push(await text(url, { method: 'PUT', body, duplex: 'half' }).catch((e) => e.name));`,
    ['undefined a', 'TypeError'],
  ],
  [
    'a Request keeps its signal and settings',
    `const q = new Request(await serve(() => {}), { signal: AbortSignal.timeout(20), cache: 'no-store' });
     return [q.clone().cache, await fetch(q).catch((e) => e.name)];`,
    ['no-store', 'TimeoutError'],
  ],
  [
    'a body is read in chunks',
    `const reader = (await fetch(${A})).body.getReader();
     for await (const chunk of (await fetch(${A})).body) seen.push([...chunk]);
     seen.push([...(await reader.read()).value], (await reader.read()).done);
     await reader.closed;`,
    [[97], [97], true],
  ],
  [
    'a body that was read in chunks is used',
    `const r = await fetch(${A}); await read(r.body); await r.text();`,
    'TypeError',
  ],
  [
    'the body of a 204 is null',
    `return [(await fetch(await serve((q, r) => r.writeHead(204).end()))).body];`,
    [null],
  ],
  [
    'fetch takes any status',
    `return (await fetch(await serve((q, r) => r.writeHead(999).end()))).clone().status;`,
    999,
  ],
  ['a response has a length', `return (await fetch(${A})).headers.get('content-length');`, '1'],
  [
    'fetch drops a byte order mark',
    `return (await fetch(await serve((q, r) => r.end('\\uFEFF1')))).json();`,
    1,
  ],
  [
    'fetch unpacks a body',
    `for (const [name, pack] of [['gzip', zlib.gzipSync], ['deflate', zlib.deflateSync], ['br', zlib.brotliCompressSync]])
       seen.push(await text(await serve((q, r) => r.setHeader('content-encoding', name).end(pack('a')))));`,
    ['a', 'a', 'a'],
  ],
  [
    'fetch joins a repeated header',
    `return text(await serve((q, r) => r.end(q.headers.a)), { headers: [['a', '1'], ['A', '2']] });`,
    '1, 2',
  ],
  [
    'fetch names an address without a scheme',
    `return fetch('localhost:80/a').catch((e) => e.cause.message);`,
    'unknown scheme',
  ],
];
