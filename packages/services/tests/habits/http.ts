import type { Habit } from './habit.ts';

export const HTTP: readonly Habit[] = [
  ['a service calls itself', `return text(await serve((q, r) => r.end('me')));`, 'me'],
  ['port 0 is a free port', `return (await serve()) === (await serve());`, false],
  [
    'a second writeHead throws',
    `await text(await serve((q, r) => { r.end(); try { r.writeHead(500); } catch (e) { seen.push(e.code); } }));`,
    ['ERR_HTTP_HEADERS_SENT'],
  ],
  [
    'a late setHeader throws',
    `await text(await serve((q, r) => { r.write('a'); try { r.setHeader('a', 1); } catch (e) { seen.push(e.code); } r.end(); }));`,
    ['ERR_HTTP_HEADERS_SENT'],
  ],
  [
    'a late status is not sent',
    `return (await fetch(await serve((q, r) => { r.write('a'); r.statusCode = 500; r.end(); }))).status;`,
    200,
  ],
  [
    'a second end with data is an error',
    `await text(await serve((q, r) => { r.on('error', (e) => seen.push(e.code)); r.end('a'); r.end('b'); }));`,
    ['ERR_STREAM_WRITE_AFTER_END'],
  ],
  [
    'a later end with data is ignored',
    `await text(await serve(async (q, r) => { r.on('error', see('error')); r.end('a');
     await sleep(9); r.end('b'); }));
     await sleep(40);`,
    [],
  ],
  [
    'a number is no body',
    `return text(await serve((q, r) => { try { r.end(7); } catch (e) { r.end(e.code); } }));`,
    'ERR_INVALID_ARG_TYPE',
  ],
  [
    'an undefined status throws',
    `return text(await serve((q, r) => { try { r.writeHead(undefined).end(); } catch (e) { r.end(e.code); } }));`,
    'ERR_HTTP_INVALID_STATUS_CODE',
  ],
  [
    '204 and HEAD have no body',
    `const url = await serve((q, r) => r.writeHead(q.method === 'GET' ? 204 : 200).end('a'));
     return [await text(url), await text(url, { method: 'HEAD' })];`,
    ['', ''],
  ],
  [
    'a short content-length cuts the body',
    `return read(await answer(http.get(await serve((q, r) => r.setHeader('content-length', 2).end('éa'))).on('error', () => {})));`,
    'é',
  ],
  [
    'a request has a host and a length',
    `return text(await serve((q, r) => r.end(q.headers.host.split(':')[0] + ' ' + q.headers['content-length'])), { method: 'PUT', body: 'é' });`,
    '127.0.0.1 2',
  ],
  [
    'a form has its type',
    `return text(await serve((q, r) => r.end(q.headers['content-type'])), { method: 'PUT', body: new URLSearchParams('a=1') });`,
    'application/x-www-form-urlencoded;charset=UTF-8',
  ],
  [
    'fetch refuses a GET with a body',
    `return text(await serve((q, r) => r.end()), { body: 'a' });`,
    'TypeError',
  ],
  [
    'fetch follows redirects',
    `const url = await serve(async (q, r) => q.url === '/' ? r.end(q.method + await read(q)) : r.writeHead(+q.url.slice(1), { location: '/' }).end());
     for (const status of [302, 307]) seen.push(await text(url + '/' + status, { method: 'POST', body: 'a' })); seen.push((await fetch(url + '/307', { redirect: 'manual' })).status);`,
    ['GET', 'POSTa', 307],
  ],
  [
    'fetch gives up a circle of redirects',
    `return text(await serve((q, r) => r.writeHead(307, { location: '/' }).end()));`,
    'TypeError',
  ],
  [
    'a response has a status text and clones',
    `const r = await fetch(await serve((q, r) => r.writeHead(404).end('a')));
     return [r.statusText, await r.clone().text(), await r.text(), http.STATUS_CODES[503]];`,
    ['Not Found', 'a', 'a', 'Service Unavailable'],
  ],
  [
    'a body can be cancelled',
    `await (await fetch(await serve((q, r) => r.end('a')))).body?.cancel();`,
    [],
  ],
  [
    'a destroyed response fails the fetch',
    `return text(await serve((q, r) => r.destroy()));`,
    'TypeError',
  ],
  [
    'a destroyed request fails the fetch',
    `return text(await serve((q) => q.destroy()));`,
    'TypeError',
  ],
  [
    'a destroyed socket fails the fetch',
    `return text(await serve((q) => q.socket.destroy()));`,
    'TypeError',
  ],
  [
    'a closed server serves no more',
    `const s = http.createServer((q, r) => r.end('a'));
     const url = 'http://' + host + ':' + await listen(s);
     await text(url); s.close();
     await sleep(20);
     return text(url);`,
    'TypeError',
  ],
  [
    'close waits for open requests',
    `const s = http.createServer(async (q, r) => { s.close(see('closed'));
     await sleep(9); seen.push('end'); r.end(); }); http.get({ host, port: await listen(s), agent: false });
     await once(s, 'close');`,
    ['end', 'closed'],
  ],
  [
    'options override a URL',
    `return read(await answer(http.get(await serve((q, r) => r.end(q.url)), { path: '/a' })));`,
    '/a',
  ],
  [
    'a request is sent once',
    `await answer(http.get(await serve((q, r) => r.end(String(seen.push(1))))).end());
     await sleep(30);`,
    [1],
  ],
  [
    'a signal aborts a request',
    `await answer(http.get(await serve(() => {}), { signal: AbortSignal.timeout(20) }));`,
    'ABORT_ERR',
  ],
  [
    'a finished request is destroyed quietly',
    `const q = http.get(await serve((q, r) => r.end()));
     await read(await answer(q)); q.on('error', see('error')).destroy();
     await sleep(9);`,
    [],
  ],
  [
    'a request fails once',
    `const q = http.get(await serve(() => {})).on('error', see('error')); q.destroy(); q.destroy();
     await sleep(30);`,
    ['error'],
  ],
  [
    'a timeout of 0 is none',
    `await answer(http.get(await serve((q, r) => setTimeout(() => r.end(), 9)), { timeout: 0 }).on('timeout', see('timeout')));`,
    [],
  ],
  [
    'a request closes after its response ends',
    `await once(http.get(await serve((q, r) => r.end('a')), (r) => r.on('data', see('data')).on('end', see('end'))), 'close');
     return [...seen];`,
    ['data', 'end'],
  ],
  [
    'a proxy pipes bodies',
    `const url = await serve((q, r) => q.pipe(r));
     return text(await serve((q, r) => q.pipe(http.request(url, { method: 'PUT' }, (a) => a.pipe(r)))), { method: 'PUT', body: 'a' });`,
    'a',
  ],
  [
    'a body is read once',
    `return text(await serve(async (q, r) => r.end(await read(q) + await read(q))), { method: 'PUT', body: 'a' });`,
    'a',
  ],
  [
    'a handler answers after it left the body',
    `return text(await serve(async (q, r) => { for await (const _ of q) break; r.end('long'); }), { method: 'PUT', body: 'a' });`,
    'long',
  ],
  [
    'a request closes when its body is read',
    `await text(await serve(async (q, r) => { await read(q.on('close', see('close')));
     await sleep(9); seen.push('end'); r.end(); }), { method: 'PUT', body: 'a' });`,
    ['close', 'end'],
  ],
  [
    'a handler sees its client leave',
    `let left;
     const gone = new Promise((done) => (left = done));
     const c = http.get(await serve((q, r) => { q.on('close', see('request')); r.on('close', see('response')).on('close', left); c.destroy(); })).on('error', () => {});
     await gone;
     await sleep(9);`,
    ['response', 'request'],
  ],
  [
    'a body is lost when its client has left',
    `return new Promise(async (done) => { const c = http.request(await serve(async (q) => { c.destroy();
     await sleep(90); done(read(q)); }), { method: 'PUT' }).on('error', () => {}).end('a'); });`,
    'ECONNRESET',
  ],
  [
    'a body waits for a late reader',
    `return text(await serve(async (q, r) => { await sleep(9); q.on('data', () => {}).on('end', () => r.end('read')); }));`,
    'read',
  ],
  [
    'a handler reads after it has answered',
    `await text(await serve(async (q, r) => { r.end(); seen.push(await read(q)); }), { method: 'PUT', body: 'a' });`,
    ['a'],
  ],
  [
    'a redirect to another origin drops credentials',
    `const location = await serve((q, r) => r.end(typeof q.headers.authorization));
     return text(await serve((q, r) => r.writeHead(307, { location }).end()), { headers: { authorization: 'a' } });`,
    'undefined',
  ],
  [
    'a long body arrives in several chunks',
    `return text(await serve((q, r) => { let n = 0; q.on('data', () => n++).on('end', () => r.end('' + (n > 1))); }), { method: 'POST', body: 'x'.repeat(2e5) });`,
    'true',
  ],
  [
    'an agent limits its connections',
    `let n = 0, m = 0;
     const u = await serve(async (q, r) => { m = Math.max(m, ++n); await sleep(50); n--; r.end(); });
     const agent = new http.Agent({ maxSockets: 1, keepAlive: true });
     await Promise.all([1, 2, 3].map(async () => read(await answer(http.get(u, { agent })))));
     return m;`,
    1,
  ],
  [
    'an agent sets a time-out',
    `const u = await serve(() => { });
     await once(http.get(u, { agent: new http.Agent({ timeout: 50 }) }), 'timeout');`,
    [],
  ],
  [
    'a server ends a silent connection',
    `const s = http.createServer(() => { }).setTimeout(50);
     await fetch('http://' + host + ':' + await listen(s));`,
    'TypeError',
  ],
  [
    'a response has a time-out',
    `return text(await serve((q, r) => r.setTimeout(30, () => r.end('late'))));`,
    'late',
  ],
  [
    'a server announces a connection',
    `const s = http.createServer((q, r) => r.end()).on('connection', see('c'));
     await fetch('http://' + host + ':' + await listen(s));`,
    ['c'],
  ],
  [
    'the socket of a request has a time-out',
    `const q = http.get(await serve(() => { }));
     q.on('socket', (s) => s.setTimeout(40, () => q.destroy()));
     await answer(q);`,
    'ECONNRESET',
  ],
  [
    'fetch takes a Request',
    `return text(new Request(await serve((q, r) => r.end(q.method)), { method: 'PUT' }));`,
    'PUT',
  ],
  [
    'fetch sends an object as its name',
    `return text(await serve((q, r) => q.pipe(r)), { method: 'POST', body: { a: 1 } });`,
    '[object Object]',
  ],
  [
    'fetch refuses a header beyond Latin-1',
    `return text(await serve((q, r) => r.end('ok')), { headers: { key: '日本' } });`,
    'TypeError',
  ],
  [
    'fetch refuses a wrong length',
    `return text(await serve((q, r) => q.pipe(r)), { method: 'POST', body: 'é', headers: { 'content-length': '5' } });`,
    'TypeError',
  ],
  [
    'a path has no space',
    `return read(await answer(http.get(await serve((q, r) => r.end(q.url)), { path: '/a b' })));`,
    'ERR_UNESCAPED_CHARACTERS',
  ],
  [
    'auth becomes a header',
    `return read(await answer(http.get(await serve((q, r) => r.end(q.headers.authorization)), { auth: 'a:b' })));`,
    'Basic YTpi',
  ],
  [
    'an undefined header throws',
    `return read(await answer(http.get(await serve((q, r) => r.end(q.headers.a)), { headers: { a: undefined } })));`,
    'ERR_HTTP_INVALID_HEADER_VALUE',
  ],
  [
    'fetch names a closed connection',
    `return fetch(await serve((q, r) => q.socket.destroy())).catch((e) => e.cause.code);`,
    'UND_ERR_SOCKET',
  ],
  [
    'a timeout takes the unread body away, under its own name',
    `const r = await fetch(await serve((q, r) => r.end('1')), { signal: AbortSignal.timeout(200) });
     await sleep(300);
     return r.text().catch((e) => e.name);`,
    'TimeoutError',
  ],
  [
    'fetch leaves patch in lower case, and the server refuses it',
    `const u = await serve((q, r) => r.end());
     for (const method of ['patch', 'PATCH', 'put']) seen.push((await fetch(u, { method })).status);`,
    [400, 200, 200],
  ],
  [
    'fetch refuses a transfer-encoding',
    `return fetch(await serve((q, r) => r.end()), { method: 'POST', body: 'a', headers: { 'transfer-encoding': 'chunked' } }).catch((e) => e.cause.code);`,
    'UND_ERR_INVALID_ARG',
  ],
  [
    'the body of a DELETE arrives only with a length',
    `const u = await serve(async (q, r) => { seen.push(await read(q).catch(() => '')); r.end(); });
     for (const headers of [{ 'content-length': 2 }, { 'transfer-encoding': 'chunked' }, {}])
       await read(await answer(http.request(u, { method: 'DELETE', headers }).end('{}')));
     await sleep(20);`,
    ['{}', '{}', ''],
  ],
  [
    'servers drop connections beyond maxConnections',
    `for (const s of [net.createServer(), http.createServer()]) {
       s.maxConnections = 1;
       const port = await listen(s.on('connection', see('in')).on('drop', see('drop')));
       for (const _ of [1, 2]) { net.connect(port, host).on('error', () => {}); await sleep(30); }
     }`,
    ['in', 'drop', 'in', 'drop'],
  ],
  [
    'an abort takes the unread body away',
    `const c = new AbortController();
     const r = await fetch(await serve((q, r2) => r2.end('a')), { signal: c.signal });
     c.abort();
     return r.text().catch((e) => e.name);`,
    'AbortError',
  ],
  [
    'a server is made with new',
    `const s = new http.Server((q, r) => r.end('a'));
     return [await text('http://' + host + ':' + await listen(s)), http.createServer() instanceof http.Server];`,
    ['a', true],
  ],
  [
    'a header is appended',
    `const { headers } = await fetch(await serve((q, r) => r.appendHeader('a', '1').appendHeader('A', '2').setHeader('b', r.getHeaderNames()).end()));
     return [headers.get('a'), headers.get('b')];`,
    ['1, 2', 'a'],
  ],
  [
    'a request has raw headers',
    `return text(await serve((q, r) => r.end(q.rawHeaders[q.rawHeaders.indexOf('a') + 1] + q.httpVersionMajor)), { headers: { a: 'b' } });`,
    'b1',
  ],
  [
    'the socket of a request is readable',
    `return text(await serve((q, r) => r.end(String(q.socket.readable))));`,
    'true',
  ],
  [
    'unpipe keeps the body for another reader',
    `return text(await serve(async (q, r) => { q.pipe(r); q.unpipe(); await sleep(20); r.end('<' + await read(q)); }), { method: 'PUT', body: 'a' });`,
    '<a',
  ],
  [
    'the answer to HEAD has a length and no body',
    `const r = await fetch(await serve((q, r) => r.setHeader('content-length', 5).end()), { method: 'HEAD' });
     return r.headers.get('content-length');`,
    '5',
  ],
  [
    'writeHead takes a flat list',
    `const { headers } = await fetch(await serve((q, r) => r.writeHead(200, ['x-a', '12']).end()));
     return headers.get('x-a');`,
    '12',
  ],
  [
    'the signal of a request aborts when its client gives up',
    `const url = await serve(async (q) => { if (q.url === '/read') await read(q);
     await sleep(500, 0, { signal: q.signal }).catch((e) => seen.push(e.cause.name)); });
     for (const path of ['/read', '/unread']) await fetch(url + path, { signal: AbortSignal.timeout(50) }).catch(() => {});
     await sleep(20);`,
    ['AbortError', 'AbortError'],
  ],
  [
    'the signal of a request has aborted before its first use',
    `const url = await serve(async (q) => { if (q.url === '/read') await read(q); await sleep(80); seen.push(q.signal.aborted); });
     for (const path of ['/read', '/unread']) await fetch(url + path, { signal: AbortSignal.timeout(50) }).catch(() => {});
     await sleep(80);`,
    [true, true],
  ],
  [
    'the signal of an answered request does not abort',
    `const url = await serve(async (q, r) => { const early = q.url === '/early' && q.signal; r.end();
     await sleep(10); q.socket.destroy(); await sleep(10); seen.push((early || q.signal).aborted); });
     for (const path of ['/early', '/late']) { await text(url + path); await sleep(50); }`,
    [false, false],
  ],
  [
    'the signal of a request aborts when a loop leaves its body',
    `const url = await serve(async (q, r) => { const { signal } = q; for await (const _ of q) break; r.end(String(signal.aborted)); });
     return text(url, { method: 'POST', body: 'a' });`,
    'true',
  ],
  [
    'a closed server goes on serving a connection that was busy',
    `const s = http.createServer((q, r) => { if (s.listening) s.close(see('closed')); setTimeout(() => r.end(q.url), 5); });
     const url = 'http://' + host + ':' + await listen(s);
     for (const path of ['/a', '/b', '/c']) { seen.push(await text(url + path)); await sleep(10); }
     s.closeIdleConnections(); await sleep(10);`,
    ['/a', '/b', '/c', 'closed'],
  ],
  [
    'a closed server ends a connection with the header connection',
    `const s = http.createServer((q, r) => { s.close(see('closed')); r.setHeader('Connection', 'close').end(); });
     const url = 'http://' + host + ':' + await listen(s);
     await text(url); await sleep(20); await text(url).catch((e) => seen.push(e.cause.code));`,
    ['closed', 'ECONNREFUSED'],
  ],
];
