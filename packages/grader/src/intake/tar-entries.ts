import { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { type EntryData, Parser } from 'tar';
import type { EntryInfo } from './entry.ts';

type Chunks = AsyncIterable<Uint8Array>;

/** Some web servers compress a compressed archive again. */
const MOST_COMPRESSIONS = 2;

export interface TarReader {
  /** Returns the list that collects the content of this entry, or undefined to skip the content. */
  readonly take: (entry: EntryInfo) => Buffer[] | undefined;
  /** Gets the number of bytes that one layer of gzip has given so far. */
  readonly unpacked: (bytes: number) => void;
}

/** Reads a tar archive, gzipped or not, and writes nothing. It throws if the archive is damaged, or if the reader throws. */
export async function readTarEntries(
  archive: Chunks,
  { take, unpacked }: TarReader,
): Promise<void> {
  const parser = new Parser({ strict: true });
  let content: Buffer[] | undefined;
  const readOn = (): void => {
    for (let event = parser.next(); event !== undefined; event = parser.next()) {
      if (event.type === 'body') content?.push(Buffer.from(event.data));
      else if (event.type === 'entry' && !event.entry.ignore)
        content = take(entryInfo(event.entry));
    }
  };
  for await (const chunk of gunzipped(archive, MOST_COMPRESSIONS, unpacked)) {
    parser.push(chunk);
    readOn();
  }
  parser.end();
  readOn();
}

async function* gunzipped(chunks: Chunks, layers: number, unpacked: TarReader['unpacked']): Chunks {
  const rest = chunks[Symbol.asyncIterator]();
  const first = await rest.next();
  if (first.done === true) return;
  const all = (async function* () {
    try {
      yield first.value;
      yield* { [Symbol.asyncIterator]: () => rest };
    } finally {
      await rest.return?.();
    }
  })();
  const isGzipped = layers > 0 && first.value[0] === 0x1f && first.value[1] === 0x8b;
  if (!isGzipped) return yield* all;
  const [source, gunzip] = [Readable.from(all), createGunzip()];
  // The tar of macOS may pad its output with zeros. gunzip then ends before its source, which `pipeline` takes for an error.
  source.on('error', (error) => gunzip.destroy(error)).pipe(gunzip);
  try {
    yield* gunzipped(counted(gunzip, unpacked), layers - 1, unpacked);
  } finally {
    source.destroy();
  }
}

async function* counted(chunks: Chunks, unpacked: TarReader['unpacked']): Chunks {
  let bytes = 0;
  for await (const chunk of chunks) {
    unpacked((bytes += chunk.length));
    yield chunk;
  }
}

function entryInfo(entry: EntryData): EntryInfo {
  const { path: name, size: bytes } = entry;
  switch (entry.type) {
    case 'File':
    case 'OldFile':
    case 'ContiguousFile':
      return { name, kind: 'file', bytes };
    case 'Directory':
      return { name, kind: 'folder', bytes: 0 };
    case 'Link':
    case 'SymbolicLink':
      return { name, kind: 'link', bytes: 0 };
    default:
      return { name, kind: 'device', bytes };
  }
}
