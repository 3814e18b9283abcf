// Sockets and HTTP between services keep what TCP promises, over a network that does not.
import { brief } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { running, serviceOf } from './service-in.ts';

const HARSH = {
  delayMs: { kind: 'uniform', minMs: 1, maxMs: 100 },
  lossProbability: 0.3,
  duplicateProbability: 0.3,
} as const;

test('a socket delivers each byte once and in order over a network that loses, repeats and reorders', async () => {
  const service = await serviceOf(`
    import net from 'node:net';
    import { here } from '@netsplit/services/here';
    if (here.id === 'n1') {
      let text = '';
      net.createServer((socket) => {
        socket.setEncoding('utf8');
        socket.on('data', (data) => (text += data));
        socket.on('end', () => here.output('said', text));
      }).listen(7000);
    } else {
      const socket = net.connect(7000, 'n1', async () => {
        for (let at = 0; at < 50; at += 1) {
          socket.write(at + ' ');
          if (at % 7 === 0) await new Promise((resolve) => setTimeout(resolve, 5));
        }
        socket.end('é');
      });
    }
  `);
  const whole = `${Array.from({ length: 50 }, (_, at) => `${at} `).join('')}é`;
  for (let seed = 1; seed <= 20; seed += 1) {
    const { simulation, said } = running(service, { seed, network: HARSH });
    simulation.runFor(20_000);
    expect(said()).toEqual([whole]);
    // Nothing is sent again once all has come.
    expect(simulation.pendingCount).toBe(0);
  }
});

const COUNTER = `
  import { createServer } from 'node:http';
  let count = 0;
  createServer(async (request, response) => {
    let by = '';
    for await (const chunk of request) by += chunk;
    if (request.url === '/slow') await new Promise((resolve) => setTimeout(resolve, 300));
    count += Number(by);
    response.writeHead(201, { 'Content-Type': 'application/json' });
    response.end(JSON.stringify({ count }));
  }).listen(80);
`;

test('a fetch is served once, whatever the network does to its messages', async () => {
  const service = await serviceOf(`${COUNTER}
    import { here } from '@netsplit/services/here';
    here.onRequest(async ({ to, by }) => {
      const response = await fetch('http://' + to + '/', { method: 'POST', body: String(by) });
      return { status: response.status, type: response.headers.get('content-type'), ...(await response.json()) };
    });
  `);
  for (let seed = 1; seed <= 20; seed += 1) {
    const { simulation } = running(service, { seed, network: HARSH });
    for (const by of [1, 2, 4]) {
      simulation.invoke({ client: `c${by}`, to: ['n1'], request: { to: 'n2', by } });
    }
    simulation.runFor(30_000);
    const responses = simulation.history().map(({ response }) => response);
    expect(responses).toContainEqual({ status: 201, type: 'application/json', count: 7 });
  }
});

test('a fetch carries any text, JSON that no message may have included', async () => {
  const service = await serviceOf(`
    import { createServer } from 'node:http';
    import { here } from '@netsplit/services/here';
    createServer(async (request, response) => {
      let text = '';
      for await (const chunk of request) text += chunk;
      response.end(text);
    }).listen(80);
    here.onRequest(async (body) => (await fetch('http://n2/', { method: 'POST', body })).text());
  `);
  for (const body of ['{"__proto__":1}', '['.repeat(110) + ']'.repeat(110), '{"a":[1]}']) {
    expect(running(service).ask('n1', body)).toBe(body);
  }
});

test('a fetch fails as in Node.js: refused, timed out, or broken by a restart', async () => {
  const service = await serviceOf(`${COUNTER}
    import { here } from '@netsplit/services/here';
    here.onRequest(async (url) => {
      try {
        return (await fetch(url, { method: 'POST', body: '1', signal: AbortSignal.timeout(200) })).status;
      } catch (error) {
        return [error.name, error.cause?.code ?? null];
      }
    });
  `);
  const { ask, simulation } = running(service, {
    faults: [{ kind: 'crash', atMs: 5000, node: 'n2', forMs: 10 }],
  });
  expect(ask('n1', 'http://n2/')).toBe(201);
  expect(ask('n1', 'http://n2:81/')).toEqual(['TypeError', 'ECONNREFUSED']);
  expect(ask('n1', 'http://n2/slow')).toEqual(['TimeoutError', null]);
  expect(ask('n1', 'http://n9/')).toEqual(['TypeError', 'ENOTFOUND']);
  expect(ask('n1', 'http://n2/')).toBe(201);
  simulation.runFor(100);
  expect(simulation.isUp('n2')).toBe(true);
  expect(ask('n1', 'http://n2/')).toEqual(['TypeError', 'ECONNRESET']);
  expect(ask('n1', 'http://n2/')).toBe(201);
});

test('clients ask a server as it is', async () => {
  const { ask } = running(await serviceOf(COUNTER));
  expect(ask('n1', { method: 'POST', path: '/', body: '5' })).toEqual({
    status: 201,
    headers: { 'content-type': 'application/json' },
    body: '{"count":5}',
  });
});

test('bodies arrive as they were sent, and a trace shows JSON as values', async () => {
  const bodies = ['{"a":1}', '{ "a": 1 }', '[12345678901234567890]', '{"a":', '', 'é', 'null'];
  const service = await serviceOf(`
    import { createServer } from 'node:http';
    import { here } from '@netsplit/services/here';
    createServer(async (request, response) => {
      let text = '';
      for await (const chunk of request) text += chunk;
      response.end(text);
    }).listen(80);
    here.onRequest(async (body) => (await fetch('http://n2/', { method: 'POST', body })).text());
  `);
  const { ask, acts } = running(service);
  expect(bodies.map((body) => ask('n1', body))).toEqual(bodies);
  const told = acts.flatMap((act) => (act.kind === 'delivered' ? [brief(act.message)] : []));
  expect(told).toContain('POST /(json {a 1})');
  expect(told).toContain('200(body "{ \\"a\\": 1 }")');
});

test('a client’s headers arrive in lower case, and it learns of a destroyed connection', async () => {
  const service = await serviceOf(`
    import { createServer } from 'node:http';
    createServer(({ headers }, response) => headers.key ? response.end(headers.key) : response.destroy()).listen(80);
  `);
  const { ask } = running(service);
  expect(ask('n1', { path: '/', headers: { Key: 'a' } })).toEqual({ status: 200, body: 'a' });
  expect(ask('n1', { path: '/' })).toEqual({ status: 0, body: 'ECONNRESET' });
});

test('a late refusal does not break a connection that has opened', async () => {
  const service = await serviceOf(`
    import net from 'node:net';
    import { here } from '@netsplit/services/here';
    if (here.id === 'n1') setTimeout(() => net.createServer().listen(7000), 300);
    else {
      const socket = net.connect(7000, 'n1').on('error', () => {});
      socket.on('connect', () => socket.on('error', ({ code }) => here.output('said', code)));
    }
  `);
  const network = { delayMs: { kind: 'uniform', minMs: 1, maxMs: 600 } } as const;
  // With these seeds, the answer to a later attempt overtakes a refusal.
  for (const seed of [25, 39, 59]) {
    const { simulation, said } = running(service, { seed, network });
    simulation.runFor(3000);
    expect(said()).toEqual([]);
  }
});
