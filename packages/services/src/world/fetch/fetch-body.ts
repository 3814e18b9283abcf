import { headerPairs } from '../http/http-message.ts';
import { NotSimulated, SimulatedPromise } from '../promise.ts';
import { CHUNK_BYTES } from '../readable.ts';
import { Steps } from '../steps.ts';

/** Gives the bytes of a body when they are read, or throws the error of reading them. */
export type Source = () => Buffer;

const utf8 = new TextDecoder();

function refuseStream(): never {
  throw new NotSimulated('piping a body', 'use for await, getReader(), text() or json()');
}

/** The property `body`. It can be read once. */
export class BodyStream {
  isUsed = false;
  readonly source: Source;
  readonly pipeThrough = refuseStream;
  readonly pipeTo = refuseStream;
  readonly tee = refuseStream;

  constructor(source: Source) {
    this.source = source;
  }

  take(): Buffer {
    if (this.isUsed) throw new TypeError('Body is unusable: Body has already been read');
    this.isUsed = true;
    return this.source();
  }

  cancel(): SimulatedPromise<void> {
    this.isUsed = true;
    return SimulatedPromise.resolve();
  }

  getReader() {
    const chunks = this.values();
    const { promise: closed, resolve } = SimulatedPromise.withResolvers<void>();
    const noting = (step: IteratorResult<unknown>) => {
      if (step.done === true) resolve();
      return step;
    };
    return {
      closed,
      read: () => chunks.next().then(noting),
      cancel: () => chunks.return().then(noting),
      releaseLock: () => {},
    };
  }

  values(): Steps {
    return new Steps((steps) => {
      try {
        const bytes = this.take();
        for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
          steps.add(new Uint8Array(bytes.subarray(at, at + CHUNK_BYTES)));
        steps.end();
      } catch (error) {
        steps.fail(error);
      }
      return () => {};
    });
  }

  [Symbol.asyncIterator](): Steps {
    return this.values();
  }
}

/** The common part of `Request` and `Response`. Those of Node.js would return its own promises. */
export abstract class WithBody {
  readonly body: BodyStream | null;

  constructor(source: Source | undefined) {
    this.body = source === undefined ? null : new BodyStream(source);
  }

  get bodyUsed(): boolean {
    return this.body?.isUsed ?? false;
  }

  text(): SimulatedPromise<string> {
    return this.#read((bytes) => utf8.decode(bytes));
  }

  json(): SimulatedPromise<unknown> {
    return this.#read((bytes) => JSON.parse(utf8.decode(bytes)) as unknown);
  }

  bytes(): SimulatedPromise<unknown> {
    return this.#read((bytes) => new Uint8Array(bytes));
  }

  arrayBuffer(): SimulatedPromise<unknown> {
    return this.#read((bytes) => new Uint8Array(bytes).buffer);
  }

  blob(): never {
    throw new NotSimulated('blob()', 'use arrayBuffer()');
  }

  formData(): never {
    throw new NotSimulated('formData()', 'use new URLSearchParams(await request.text())');
  }

  /** A second body with the same bytes. */
  protected bodyOfClone(): BodyStream | null {
    if (this.bodyUsed) throw new TypeError('clone: Body has already been consumed.');
    return this.body === null ? null : new BodyStream(this.body.source);
  }

  #read<T>(as: (bytes: Buffer) => T): SimulatedPromise<T> {
    return SimulatedPromise.try(() => as(this.body?.take() ?? Buffer.alloc(0)));
  }
}

/** Reads a body in any form that `fetch` accepts, with the content type that this form implies. */
export function contentOf(body: unknown): { readonly source?: Source; readonly type?: string } {
  if (body === undefined || body === null) return {};
  if (body instanceof BodyStream) {
    let taken: Buffer | undefined;
    return { source: () => (taken ??= body.take()) };
  }
  if (body instanceof Blob || body instanceof FormData || Symbol.asyncIterator in Object(body))
    return { source: refuseBody };
  const view = body instanceof ArrayBuffer ? new Uint8Array(body) : body;
  // The caller may change its bytes afterwards.
  const bytes = ArrayBuffer.isView(view)
    ? Buffer.from(new Uint8Array(view.buffer, view.byteOffset, view.byteLength))
    : Buffer.from(String(body));
  const source = () => bytes;
  if (ArrayBuffer.isView(view)) return { source };
  const type = body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain';
  return { source, type: `${type};charset=UTF-8` };
}

function refuseBody(): never {
  throw new NotSimulated('a body that is a stream or a form', 'give a text or bytes');
}

/** Headers by their names in lower case. As in `fetch`, the values of a repeated name are joined. */
export function joinedHeaders(given: unknown): Record<string, string> {
  const joined = new Map<string, string>();
  for (const [spelling, value] of headerPairs(given)) {
    const name = String(spelling).toLowerCase();
    joined.set(name, joined.has(name) ? `${joined.get(name)}, ${String(value)}` : String(value));
  }
  return Object.fromEntries(joined);
}
