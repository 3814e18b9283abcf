import { chunkIn } from '../chunk.ts';
import { SimulatedPromise } from '../promise.ts';

type Chunks = AsyncIterable<unknown>;

function buffer(stream: Chunks): SimulatedPromise<Buffer> {
  const iterator = stream[Symbol.asyncIterator]();
  const chunks: Buffer[] = [];
  const rest = (): SimulatedPromise<Buffer> =>
    SimulatedPromise.resolve(iterator.next()).then(({ done, value }) => {
      if (done === true) return Buffer.concat(chunks);
      chunks.push(chunkIn([value]));
      return rest();
    });
  return rest();
}

const text = (stream: Chunks) => buffer(stream).then((bytes) => new TextDecoder().decode(bytes));

/** The members of `node:stream/consumers`, which read a stream to its end. */
export const consumersMembers = {
  buffer,
  text,
  json: (stream: Chunks) => text(stream).then((all) => JSON.parse(all) as unknown),
  arrayBuffer: (stream: Chunks) => buffer(stream).then((bytes) => new Uint8Array(bytes).buffer),
};
