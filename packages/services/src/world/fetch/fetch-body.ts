import { NotSimulated, SimulatedPromise } from '../promise.ts';
import { BodyStream, type Source } from './body-stream.ts';

const utf8 = new TextDecoder();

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

  textStream(): never {
    throw new NotSimulated('textStream()', 'use text(), or for await on the body');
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
