// A network may cut data anywhere. `chunkBytes` shows code that takes a chunk for a whole message.
import { TraceText, TraceWriter } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { running, serviceOf } from './service-in.ts';

/** Each reader of "aé€" answers with the sizes of its chunks, or with its text. */
const READERS = `
  import { once } from 'node:events';
  import http from 'node:http';
  import net from 'node:net';
  import { here } from '@netsplit/services/here';
  const sizes = async (stream) => { const all = []; for await (const one of stream) all.push(one.length); return all; };
  net.createServer((socket) => socket.end('aé€')).listen(70);
  http.createServer(async (request, response) =>
    response.end(request.method === 'POST' ? JSON.stringify(await sizes(request)) : 'aé€')).listen(80);
  const readers = {
    socket: () => sizes(net.connect(70)),
    request: async () => (await fetch('http://n1', { method: 'POST', body: 'aé€' })).json(),
    response: async () => sizes((await once(http.get('http://n1'), 'response'))[0]),
    fetch: async () => sizes((await fetch('http://n1')).body),
    async oneByOne() {
      const [socket, all] = [net.connect(70), []];
      while (all.length < 6) all.push((await once(socket, 'data'))[0]);
      await once(socket, 'end');
      return String(Buffer.concat(all));
    },
    async text() {
      let text = '';
      await once(net.connect(70).setEncoding('utf8').on('data', (data) => (text += data)), 'end');
      return text;
    },
  };
  here.onRequest((name) => readers[name]());
`;

test.each(['socket', 'request', 'response', 'fetch'])(
  'chunkBytes cuts the data of a %s',
  async (name) => {
    const [cut, whole] = [await serviceOf(READERS, { chunkBytes: 4 }), await serviceOf(READERS)];
    expect(running(cut, { count: 1 }).ask('n1', name)).toEqual([4, 2]);
    expect(running(whole, { count: 1 }).ask('n1', name)).toEqual([6]);
  },
);

test('setEncoding joins the bytes of a character', async () => {
  const service = await serviceOf(READERS, { chunkBytes: 1 });
  expect(running(service, { count: 1 }).ask('n1', 'text')).toBe('aé€');
});

test('callbacks of promises run between two chunks, as between two reads of Node.js', async () => {
  const service = await serviceOf(READERS, { chunkBytes: 1 });
  expect(running(service, { count: 1 }).ask('n1', 'oneByOne')).toBe('aé€');
});

test('the output of a service that fails says that its data was cut', async () => {
  const text = new TraceText();
  const service = await serviceOf(`throw new Error('oh no');`, { chunkBytes: 3 });
  const { simulation } = running(service, { count: 1, record: new TraceWriter(text) });
  expect(() => simulation.runFor(1)).toThrow('oh no');
  simulation.close();
  expect(text.toString()).toContain('chunkBytes is 3');
});

test.each(['net.connect(70)', `(await fetch('http://n1')).body`])(
  'reading many chunks of %s is no endless loop',
  async (stream) => {
    const code = `import http from 'node:http'; import net from 'node:net'; import { here } from '@netsplit/services/here';
      const text = 'x'.repeat(20_000);
      net.createServer((socket) => socket.end(text)).listen(70);
      http.createServer((_, response) => response.end(text)).listen(80);
      here.onRequest(async () => {
        let bytes = 0;
        // The pauses stand for a longer text: they reach the limit of callbacks sooner.
        for await (const chunk of ${stream}) { for (let at = 0; at < 55; at++) await null; bytes += chunk.length; }
        return bytes;
      });`;
    const service = await serviceOf(code, { chunkBytes: 1 });
    expect(running(service, { count: 1 }).ask('n1', 'go')).toBe(20_000);
  },
);

test('the rest of a chunk still comes after an error that a listener on process has taken', async () => {
  const code = `import net from 'node:net'; import { here } from '@netsplit/services/here';
    process.on('uncaughtException', () => {});
    net.createServer((socket) => socket.end('abc')).listen(70);
    let text = '';
    net.connect(70).on('data', (data) => { text += data; throw new Error('oh no'); }).on('end', () => here.output('said', text));`;
  const { simulation, said } = running(await serviceOf(code, { chunkBytes: 1 }), { count: 1 });
  simulation.runFor(100);
  expect(said()).toEqual(['abc']);
});

test.each([0, 1.5, 65_537, '1'])('chunkBytes refuses %j', async (chunkBytes) => {
  await expect(serviceOf('', { chunkBytes: chunkBytes as number })).rejects.toThrow(
    /chunkBytes.*from 1 to 65,536/,
  );
});
