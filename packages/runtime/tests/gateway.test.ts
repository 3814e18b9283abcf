import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import type { RealLab } from '@netsplit/harness';
import { expect, it, onTestFinished, vi } from 'vitest';
import { expectProtected } from '../src/gateway/address.ts';
import { followCommand } from '../src/gateway/commands.ts';
import { openGateway } from '../src/gateway/gateway.ts';
import type { Limits } from '../src/limits.ts';
import { Listener } from '../src/listener.ts';
import { call, probes, real, reboot } from './clusters.ts';

const SECRET = 'sixteen-letters-or-more';

const store: RealLab['store'] = (client) => ({
  put: async (key, value) => (await call(client, 'n1', ['write', key, value])) !== undefined,
  get: async (key) => (await call(client, 'n1', ['read', key]))?.join(),
});

async function open(limits: Partial<Limits> = {}, secret?: string) {
  const code = await probes(1);
  const cluster = await real(
    { ...code, lab: { ...code.lab, store, withoutRestart: ['node'] } },
    { limits },
  );
  const url = await openGateway(cluster, { secret });
  const http = async (route: string, body: string | Buffer = '', headers = {}): Promise<string> => {
    const [method, path] = route.split(' ');
    const sent = request(url, { method, path, headers, agent: false }).end(body);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    return `${response.statusCode} ${await text(response)}`.trim();
  };
  return { cluster, url, http };
}

it('asks for a secret on every address but loopback', () => {
  for (const host of ['127.0.0.1', '::1']) expectProtected(host, undefined);
  for (const host of ['0.0.0.0', '::', '192.0.2.1']) {
    expect(() => expectProtected(host, undefined)).toThrow('needs a shared secret');
    expect(() => expectProtected(host, 'short')).toThrow('too short');
    expectProtected(host, SECRET);
  }
  for (const host of ['', '127.example'])
    expect(() => expectProtected(host, SECRET)).toThrow('no IP address');
});

it('binds to loopback, names a taken port, and refuses an unprotected address before it listens', async () => {
  const { cluster, url } = await open();
  const { hostname, port } = new URL(url);
  expect(hostname).toBe('127.0.0.1');
  await expect(openGateway(cluster, { port: Number(port) })).rejects.toThrow(
    `Port ${port} of 127.0.0.1 is taken`,
  );
  // With this mock nothing is bound, even if the guard fails.
  const listen = vi.spyOn(Listener.prototype, 'listen').mockResolvedValue('');
  onTestFinished(() => listen.mockRestore());
  await expect(openGateway(cluster, { host: '192.0.2.1' })).rejects.toThrow('shared secret');
  expect(listen).not.toHaveBeenCalled();
});

it('serves only requests with the secret, if there is one', async () => {
  const { cluster, http } = await open({}, SECRET);
  expect(await http('POST /commands', 'stop')).toMatch(/^401/);
  expect(await http('GET /status', '', { authorization: 'Bearer wrong' })).toMatch(/^401/);
  expect(await http('GET /status', '', { authorization: `Bearer ${SECRET}` })).toMatch(/^200/);
  expect(cluster.said).toEqual(['dropped a connection: it lacks the shared secret']);
});

it('refuses web pages and bad input, and goes on serving', async () => {
  const { http } = await open({ bodyBytes: 200 });
  expect(await http('POST /commands', 'stop', { origin: 'null' })).toMatch(/^403/);
  expect(await http('POST /commands', 'stop', { host: 'page.example' })).toMatch(/^403/);
  const crash = { kind: 'crash', node: 'n1', atMs: 0 };
  for (const [route, body, answer] of [
    ['PUT /keys/a', 'x'.repeat(201), /^413/],
    ['GET /keys/%zz', '', /^400 .*escape/],
    ['PUT /keys/__proto__', '1', /^400 .*reserved/],
    ['POST /commands', 'get constructor', /^400 .*reserved/],
    ['GET /', '', /^404 Use/],
    ['POST /commands', 'constructor', /^400 There is no command/],
    ['POST /commands', 'kill', /^400 .*Type: kill <node>/],
    ['POST /commands', 'kill n9', /^400 There is no node n9/],
    ['POST /commands', 'restart n1', /^400 n1 cannot restart/],
    ['POST /faults', '[', /^400 .*not JSON/],
    ['POST /faults', '[{"kind":"heal"}]', /^400 .*at 0.atMs/],
    [
      'POST /faults',
      JSON.stringify([crash, { ...crash, kind: 'disk-rot' }]),
      /^400 Only the simulator/,
    ],
    ['PUT /keys/a%20b', 'é', /^200 ok$/],
    ['GET /keys/a%20b', '', /^200 é$/],
    ['PUT /keys/a%20b', Buffer.from('é', 'latin1'), /^400 .*not UTF-8/],
    ['POST /commands', 'PUT Sky light  blue\n', /^200 ok$/],
    ['GET /keys/Sky', '', /^200 light {2}blue$/],
    ['POST /commands', 'help', /^200 Commands: put/],
    ['POST /commands', 'cut n1 n1', /^400 .*two different nodes/],
    ['POST /faults', JSON.stringify([crash]), /^200/],
    ['PUT /keys/a', '1', /^504/],
  ] as const) {
    expect(await http(route, body), `${route} ${String(body)}`).toMatch(answer);
  }
});

it('bounds the open requests', async () => {
  const { cluster, http } = await open({ openRequests: 1 });
  await http('POST /commands', 'pause n1');
  const both = [http('PUT /keys/a', '1'), http('PUT /keys/b', '2')];
  expect(await Promise.race(both)).toMatch(/^429/);
  cluster.inject([{ kind: 'resume', node: 'n1', atMs: 0 }]);
  expect(await Promise.all(both)).toContain('200 ok');
});

it('refuses to restart a running node, and shows a pause that outlasts a kill', async () => {
  const cluster = await real(await probes(1));
  await expect(followCommand(cluster, 'restart n1')).rejects.toThrow('n1 is running');
  await followCommand(cluster, 'pause n1');
  await reboot(cluster, 'n1');
  expect(await followCommand(cluster, 'status')).toMatch(/n1 \(pid \d+, paused\)/);
});
