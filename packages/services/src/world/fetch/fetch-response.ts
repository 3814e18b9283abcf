import { STATUS_CODES } from 'node:http';
import { brotliDecompressSync, inflateRawSync, unzipSync } from 'node:zlib';
import { bytesOf } from '../http/body.ts';
import { BodyStream } from './body-stream.ts';
import { contentOf, WithBody } from './fetch-body.ts';
import { copyOfHeaders, fetchedHeaders } from './fetched-headers.ts';
import type { HttpResponse } from '../http/http-data.ts';

const WITHOUT_BODY = new Set([204, 205, 304]);

/** All of a response but its body. */
type Head = Pick<Response, 'status' | 'statusText' | 'headers' | 'url' | 'redirected' | 'type'>;

/** `Response`: the result of `fetch`, or one that a service makes. */
export class Response extends WithBody {
  readonly status: number;
  readonly statusText: string;
  readonly url: string;
  readonly redirected: boolean;
  readonly type: string;
  readonly #head: Head;

  /** @param head is given only by this file. Otherwise Node.js checks the options */
  constructor(body?: unknown, options?: ResponseInit, head?: Head) {
    const { source, type } = contentOf(body);
    super(source);
    const own = head ?? new globalThis.Response(null, options);
    if (source !== undefined && WITHOUT_BODY.has(own.status))
      throw new TypeError(`Response constructor: Invalid response status code ${own.status}`);
    if (type !== undefined && !own.headers.has('content-type'))
      own.headers.set('content-type', type);
    this.status = own.status;
    this.statusText = own.statusText;
    this.url = own.url;
    this.redirected = own.redirected;
    this.type = own.type;
    this.#head = own;
  }

  static json(value: unknown, options?: ResponseInit): Response {
    const text = JSON.stringify(value) as string | undefined;
    if (text === undefined) throw new TypeError('Value is not JSON serializable');
    const head = new globalThis.Response(null, options);
    if (!head.headers.has('content-type')) head.headers.set('content-type', 'application/json');
    return new Response(text, undefined, head);
  }

  static redirect(...args: Parameters<typeof globalThis.Response.redirect>): Response {
    return new Response(null, undefined, globalThis.Response.redirect(...args));
  }

  static error(): Response {
    return new Response(null, undefined, globalThis.Response.error());
  }

  get headers(): Headers {
    return this.#head.headers;
  }

  get ok(): boolean {
    return this.status >= 200 && this.status < 300;
  }

  clone(): Response {
    const { status, statusText, url, redirected, type } = this;
    const head = {
      status,
      statusText,
      url,
      redirected,
      type,
      headers: copyOfHeaders(this.headers),
    };
    return new Response(this.bodyOfClone(), undefined, head);
  }
}

/** The request that a response answers. */
interface Asked {
  readonly url: string;
  readonly method: string | undefined;
  readonly redirected: boolean;
  readonly signal: AbortSignal | null | undefined;
}

/** The result of `fetch` for a message. */
export function fetched(
  message: HttpResponse,
  { url, method, redirected, signal }: Asked,
): Response {
  const { status } = message;
  const bytes = bytesOf(message.body);
  const length = bytes.length > 0 && { 'content-length': String(bytes.length) };
  let headers: Headers | undefined;
  const source = (): Buffer => {
    if (signal?.aborted === true) throw signal.reason;
    try {
      return unpacked(bytes, message.headers?.['content-encoding']?.toLowerCase());
    } catch (cause) {
      throw new TypeError('terminated', { cause });
    }
  };
  const body = method === 'HEAD' || WITHOUT_BODY.has(status) ? null : new BodyStream(source);
  const statusText = STATUS_CODES[status] ?? '';
  return new Response(body, undefined, {
    status,
    statusText,
    // They are slow to make, and most callers do not read them.
    get headers() {
      return (headers ??= fetchedHeaders({ ...length, ...message.headers }));
    },
    url,
    redirected,
    type: 'basic',
  });
}

function unpacked(bytes: Buffer, encoding: string | undefined): Buffer {
  if (bytes.length === 0) return bytes;
  if (encoding === 'br') return brotliDecompressSync(bytes);
  // Some servers leave out the header of zlib, whose first byte ends in 8.
  if (encoding === 'deflate' && bytes.readUInt8(0) % 16 !== 8) return inflateRawSync(bytes);
  return encoding === 'gzip' || encoding === 'deflate' ? unzipSync(bytes) : bytes;
}
