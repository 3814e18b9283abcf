// A network may cut data anywhere. `chunkBytes` shows code that takes a chunk for a whole message.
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

test.each([0, 1.5, 65_537, '1'])('chunkBytes refuses %j', async (chunkBytes) => {
  await expect(serviceOf('', { chunkBytes: chunkBytes as number })).rejects.toThrow(
    /chunkBytes.*from 1 to 65,536/,
  );
});
