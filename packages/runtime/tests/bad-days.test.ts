import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { readTrace, TraceText } from '@netsplit/simulator';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { WebSocket } from 'ws';
import { nodeProgram } from '../src/bundles.ts';
import { LIMITS } from '../src/limits.ts';
import { NodePort } from '../src/proxy/node-port.ts';
import { call, eventsOf, newFolder, objections, probes, real, reboot } from './clusters.ts';

it('a node that is killed in the middle of a write comes back with its acknowledged data', async () => {
  const sink = new TraceText();
  const cluster = await real(await probes(1), { trace: sink });
  await call(cluster, 'n1', ['write', 'a', 1], ['sync']);
  expect(await call(cluster, 'n1', ['write', 'a', 2], ['write', 'b', 2], ['die'])).toBeUndefined();
  await reboot(cluster, 'n1');
  expect(await call(cluster, 'n1', ['keys'], ['read', 'a'], ['send', 'n1', 7])).toEqual([
    ['a'],
    1,
    null,
  ]);
  await eventsOf(cluster, 'n1', 1);
  const pid = Number(cluster.pidOf('n1'));
  expect(await objections(cluster)).toEqual([]);
  expect(() => process.kill(pid, 0)).toThrow('ESRCH');
  expect(readdirSync(cluster.folder)).toEqual([]);
  const { trace, problems } = readTrace(String(sink));
  expect(problems).toEqual([]);
  expect(trace?.events.map(({ kind }) => kind).join(' ')).toMatch(
    /^start request request fault fault start request message/,
  );
  expect(trace?.stateAt(4).get('n1')).toBeNull();
  expect(trace?.stateAt(8).get('n1')).toEqual({ events: [['n1', 7]] });
});

it('a date that is set back moves neither the clock nor the timers', async () => {
  const cluster = await real(await probes(1));
  const before = await call(cluster, 'n1', ['now'], ['setTimer', 'a', 5], ['setDateBack', 1e9]);
  expect(await eventsOf(cluster, 'n1', 1)).toEqual(['a']);
  expect((await call(cluster, 'n1', ['now']))?.[0]).toBeGreaterThan(Number(before?.[0]));
});

it('the proxy drops a silent node once, and the others go on', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const cluster = await real(await probes(2));
  const hanging = call(cluster, 'n1', ['hang']);
  while (cluster.isUp('n1')) {
    vi.advanceTimersByTime(LIMITS.heartbeatMs);
    expect(await call(cluster, 'n2', ['id'])).toEqual(['n2']);
  }
  expect(await hanging).toBeUndefined();
  expect(cluster.said).toEqual([expect.stringContaining('n1 is down: it was silent for 30 s')]);
  expect(await objections(cluster)).toMatchObject([{ kind: 'undecided' }]);
});

it.each([
  ['the proxy is silent', 10, () => {}],
  ['the proxy sent an invalid frame', 10_000, (socket: WebSocket) => socket.send('[{}]')],
  ['its connection was closed', 10_000, (socket: WebSocket) => socket.close()],
])('a node ends when %s', async (why, heartbeatMs, accept) => {
  const port = new NodePort(LIMITS, () => {});
  await port.open();
  onTestFinished(() => port.close());
  const program = join(newFolder(), 'node.cjs');
  writeFileSync(program, await nodeProgram());
  const child = spawn(process.execPath, [program]);
  onTestFinished(() => void child.kill());
  const setup = {
    id: 'n1',
    nodes: ['n1'],
    url: port.url,
    token: port.invite('n1', accept),
    diskFile: `${program}.log`,
    limits: { ...LIMITS, heartbeatMs },
  };
  child.stdin.write(`${JSON.stringify(setup)}\n`);
  expect(await Promise.all([text(child.stderr), once(child, 'exit')])).toEqual([
    `${why}\n`,
    [1, null],
  ]);
});

it('the program of a node stays small', async () => {
  expect((await nodeProgram()).length).toBeLessThan(120_000);
});

it('a full queue loses the messages of one sender only, and a flood ends the sender', async () => {
  const cluster = await real(await probes(2), { limits: { linkMessages: 2, workPerBeat: 1000 } });
  cluster.inject([{ kind: 'hold', links: [['n1', 'n2']], atMs: 0 }]);
  await call(cluster, 'n1', ['sendMany', 'n2', 50]);
  await call(cluster, 'n2', ['send', 'n2', 'own']);
  expect(await call(cluster, 'n1', ['sendMany', 'n2', 2000])).toBeUndefined();
  expect(cluster.said.slice(1)).toEqual([
    'the queue from n1 to n2 is full: further messages are lost',
    'n1 is down: it had more than 1000 events and messages in 1 s',
  ]);
  cluster.inject([{ kind: 'heal', atMs: 0 }]);
  expect(await eventsOf(cluster, 'n2', 3)).toEqual([
    ['n2', 'own'],
    ['n1', 0],
    ['n1', 1],
  ]);
});

it('the trace ends at its limit, and the run at the limit of its history', async () => {
  const sink = new TraceText();
  const limits = { traceBytes: 1000, historyBytes: 300_000 };
  const cluster = await real(await probes(1), { trace: sink, limits });
  while (cluster.phase === 'ready') await call(cluster, 'n1', ['note', 'x'.repeat(70_000)]);
  expect(readTrace(String(sink))).toMatchObject({ problems: [], trace: { end: { end: 2 } } });
  expect(await cluster.outcome).toMatchObject({
    events: 6,
    reason: 'the history has reached its size limit',
  });
});

it('the run goes on when the trace cannot be written', async () => {
  const write = (): never => {
    throw new Error('the disk is full');
  };
  const cluster = await real(await probes(1), { trace: { write } });
  await call(cluster, 'n1', ['note', 'x'.repeat(70_000)]);
  expect(await call(cluster, 'n1', ['id'])).toEqual(['n1']);
  expect(cluster.said).toEqual(['the disk is full. The run and its checks go on']);
});

it('a node that hangs when the run ends leaves the run undecided', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const cluster = await real(await probes(1));
  void call(cluster, 'n1', ['hang']);
  vi.advanceTimersByTime(6 * LIMITS.heartbeatMs);
  expect(await objections(cluster)).toMatchObject([
    { kind: 'undecided', why: expect.stringContaining('silent for 5 s') },
  ]);
});

it('a silent node is in doubt until it answers, or until a kill would report it', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const cluster = await real(await probes(1));
  expect(cluster.hasNodeInDoubt).toBe(false);
  vi.advanceTimersByTime(2 * LIMITS.heartbeatMs);
  expect(cluster.hasNodeInDoubt).toBe(true);
  await call(cluster, 'n1', ['id']);
  expect(cluster.hasNodeInDoubt).toBe(false);
  void call(cluster, 'n1', ['hang']);
  vi.advanceTimersByTime(5 * LIMITS.heartbeatMs);
  expect(cluster.hasNodeInDoubt).toBe(true);
  vi.advanceTimersByTime(LIMITS.heartbeatMs);
  expect(cluster.hasNodeInDoubt).toBe(false);
});

it('a node is in doubt from a roll call until it answers', async () => {
  const cluster = await real(await probes(1));
  cluster.callRoll();
  expect(cluster.hasNodeInDoubt).toBe(true);
  await vi.waitUntil(() => !cluster.hasNodeInDoubt, { timeout: 30_000 });
  expect(await objections(cluster)).toEqual([]);
});

it('a crash is recorded before its restart, however short it is', async () => {
  const cluster = await real(await probes(1));
  await reboot(cluster, 'n1');
  expect(cluster.said).toEqual(['n1 is down: killed by SIGKILL', 'n1 restarts']);
});
