// Habits of services that must mean in a simulation what they mean in Node.js.
import { expect, test } from 'vitest';
import { running, serviceOf } from './service-in.ts';

async function resultOf(body: string): Promise<unknown> {
  const service = await serviceOf(`
    import { here } from '@netsplit/services/here';
    import { pbkdf2 } from 'node:crypto';
    import Emitter, { once } from 'node:events';
    import { setInterval as every, setTimeout as sleep } from 'node:timers/promises';
    import { promisify } from 'node:util';
    here.onRequest(async () => { try { ${body} } catch (error) { return error.name; } });
  `);
  return running(service, { count: 1 }).ask('n1', 'go');
}

test.each([
  [`class Outbox extends Emitter {} return new Outbox().on('x', () => {}).emit('x');`, true],
  [`await sleep(5, 0, { signal: AbortSignal.abort() });`, 'AbortError'],
  [`await sleep(5, 0, { signal: AbortSignal.timeout(1) });`, 'AbortError'],
  [`for await (const _ of every(5, 0, { signal: AbortSignal.timeout(12) }));`, 'AbortError'],
  [
    `await once(new Emitter.EventEmitter(), 'x', { signal: AbortSignal.timeout(1) });`,
    'AbortError',
  ],
  [`return (await promisify(pbkdf2)('a', 'b', 1, 4, 'sha1')).length;`, 4],
])('%s', async (body, result) => {
  expect(await resultOf(body)).toBe(result);
});

test('nothing catches process.exit', async () => {
  await expect(resultOf('process.exit(1);')).rejects.toThrow('process.exit(1)');
});
