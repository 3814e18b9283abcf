// `fetch` gives up by itself, as in Node.js.
import { expect, test } from 'vitest';
import type { Fault } from '@netsplit/simulator';
import { running, serviceOf } from './service-in.ts';

/** The outcome of each of n1's two fetches, with its seconds. n2 answers after so many ms. */
async function outcomes(answerMs: number, faults: readonly Fault[] = []): Promise<unknown> {
  const service = await serviceOf(`import { createServer } from 'node:http';
    import { here } from '@netsplit/services/here';
    createServer((_, response) => setTimeout(() => response.end(), ${answerMs})).listen(80);
    for (const _ of here.id === 'n1' ? [1, 2] : []) {
      const began = Date.now();
      const outcome = await fetch('http://n2/').then(({ status }) => status, ({ cause }) => cause.code);
      here.output('said', outcome + ' after ' + Math.round((Date.now() - began) / 1000));
    }`);
  const { simulation, said } = running(service, { faults });
  simulation.runFor(2_000_000);
  return said();
}

test('fetch waits ten seconds for a connection', async () => {
  const outcome = 'UND_ERR_CONNECT_TIMEOUT after 10';
  expect(await outcomes(1, [{ kind: 'crash', atMs: 0, node: 'n2' }])).toEqual([outcome, outcome]);
});

test('fetch waits five minutes for a response', async () => {
  const outcome = 'UND_ERR_HEADERS_TIMEOUT after 300';
  expect(await outcomes(301_000)).toEqual([outcome, outcome]);
});

test('each fetch on a connection has its own five minutes', async () => {
  expect(await outcomes(299_000)).toEqual(['200 after 299', '200 after 299']);
});
