// A server that is closed during a request keeps that connection for a while, as in Node.js.
import { expect, test } from 'vitest';
import { running, serviceOf } from './service-in.ts';

test.each([
  ['undefined', 4],
  ['new http.Agent({ keepAlive: true })', 4],
  ['new http.Agent()', 0],
  ['false', 0],
])('with the agent %s, close takes %i seconds', async (agent, seconds) => {
  const service = await serviceOf(`import http from 'node:http';
    import { here } from '@netsplit/services/here';
    const server = http.createServer((_, response) => {
      server.close(() => here.output('said', Math.round(performance.now() / 1000)));
      response.end();
    }).listen(80);
    http.get('http://n1/', { agent: ${agent} });`);
  const { simulation, said } = running(service, { count: 1 });
  simulation.runFor(60_000);
  expect(said()).toEqual([seconds]);
});
