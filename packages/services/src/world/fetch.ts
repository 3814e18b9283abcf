import { STATUS_CODES } from 'node:http';
import { bodyOf, bytesOf } from './body.ts';
import { codedError } from './coded-error.ts';
import type { HttpRequest, HttpResponse } from './http-data.ts';
import type { HttpClient } from './http-client.ts';
import { headersOf } from './http-message.ts';
import { NotSimulated, SimulatedPromise } from './promise.ts';
import type { Timers } from './timers.ts';

/** The response of `fetch`. Its methods return promises of the simulation. */
class Response {
  readonly status: number;
  readonly statusText: string;
  readonly headers: Headers;
  readonly url: string;
  readonly redirected: boolean;
  readonly type = 'basic';
  bodyUsed = false;
  readonly #message: HttpResponse;
  readonly #signal: FetchOptions['signal'];

  constructor(
    url: string,
    message: HttpResponse,
    redirected: boolean,
    signal: FetchOptions['signal'],
  ) {
    const { status, headers } = message;
    this.url = url;
    this.status = status;
    this.headers = new Headers(headers);
    this.statusText = STATUS_CODES[status] ?? '';
    this.redirected = redirected;
    this.#message = message;
    this.#signal = signal;
  }

  get ok(): boolean {
    return this.status >= 200 && this.status < 300;
  }

  /** It can only be cancelled. */
  get body(): object {
    const refuse = (): never => {
      throw new NotSimulated('response.body', 'take text(), json() or arrayBuffer()');
    };
    const readers = ['getReader', 'pipeThrough', 'pipeTo', 'tee', 'values', Symbol.asyncIterator];
    return {
      ...Object.fromEntries(readers.map((name) => [name, refuse] as const)),
      cancel: () =>
        SimulatedPromise.try(() => {
          this.bodyUsed = true;
        }),
    };
  }

  clone(): Response {
    if (this.bodyUsed) throw new TypeError('Response.clone: Body has already been consumed.');
    return new Response(this.url, this.#message, this.redirected, this.#signal);
  }

  text(): SimulatedPromise<string> {
    return this.#read((bytes) => bytes.toString());
  }

  json(): SimulatedPromise<unknown> {
    return this.#read((bytes) => JSON.parse(bytes.toString()) as unknown);
  }

  bytes(): SimulatedPromise<unknown> {
    return this.#read((bytes) => new Uint8Array(bytes));
  }

  arrayBuffer(): SimulatedPromise<unknown> {
    return this.#read((bytes) => new Uint8Array(bytes).buffer);
  }

  #read<T>(as: (bytes: Buffer) => T): SimulatedPromise<T> {
    return new SimulatedPromise<T>((resolve) => {
      if (this.bodyUsed) throw new TypeError('Body is unusable: Body has already been read');
      if (this.#signal?.aborted === true)
        throw new DOMException('The operation was aborted.', 'AbortError');
      this.bodyUsed = true;
      resolve(as(bytesOf(this.#message.body)));
    });
  }
}

export interface FetchOptions {
  readonly method?: string;
  readonly headers?: unknown;
  readonly body?: unknown;
  readonly redirect?: 'follow' | 'manual' | 'error';
  readonly signal?: AbortSignal | null;
}

type Fetch = (target: string | URL | Request, options?: FetchOptions) => SimulatedPromise<object>;

const REDIRECTS = new Set([301, 302, 303, 307, 308]);
const MOST_REDIRECTS = 20;

/** `fetch` between the services of the cluster. */
export function fetchOver(client: HttpClient): Fetch {
  return (target, given): SimulatedPromise<Response> =>
    new SimulatedPromise((resolve, reject) => {
      const options =
        target instanceof Request ? { ...optionsOf(target), ...given } : (given ?? {});
      const { signal, redirect = 'follow' } = options;
      if (signal?.aborted === true) throw signal.reason;
      let giveUp: () => void;
      const abort = (): void => {
        giveUp();
        reject(signal?.reason);
      };
      const fail = (cause: Error): void => {
        signal?.removeEventListener('abort', abort);
        reject(new TypeError('fetch failed', { cause }));
      };
      const ask = (url: URL, content: Content, redirects: number): void => {
        const take = (response: HttpResponse): void => {
          const location = response.headers?.['location'];
          if (!REDIRECTS.has(response.status) || location === undefined || redirect === 'manual') {
            signal?.removeEventListener('abort', abort);
            resolve(new Response(url.href, response, redirects > 0, signal));
          } else if (redirect === 'error') fail(new Error('unexpected redirect'));
          else if (redirects === MOST_REDIRECTS) fail(new Error('redirect count exceeded'));
          else if (!URL.canParse(location, url.href)) fail(new TypeError('Invalid URL'));
          else {
            const next = new URL(location, url);
            ask(
              next,
              afterRedirect(content, response.status, next.origin === url.origin),
              redirects + 1,
            );
          }
        };
        const request = { ...content, path: `${url.pathname}${url.search}` };
        const closed = () => fail(codedError('UND_ERR_SOCKET', 'other side closed'));
        giveUp = client.ask(url, request, { response: take, error: fail, closed });
      };
      ask(new URL(target instanceof Request ? target.url : target), contentOf(options), 0);
      signal?.addEventListener('abort', abort, { once: true });
    });
}

type Content = Omit<HttpRequest, 'path'>;

function optionsOf({ method, headers, body, redirect, signal }: Request): FetchOptions {
  return { method, headers, body, redirect, signal };
}

function contentOf({ method: given = 'GET', headers, body }: FetchOptions): Content {
  const method = given.toUpperCase();
  const { host: _, ...own } = headersOf(headers);
  // Only for its errors: Node.js refuses some characters.
  if (headers !== undefined) void new Headers(own);
  if (body === undefined || body === null) return { method, headers: own };
  if (method === 'GET' || method === 'HEAD')
    throw new TypeError('Request with GET/HEAD method cannot have body.');
  if (isStreamed(body))
    throw new NotSimulated('a body that is a stream or a form', 'give a text or bytes');
  const view = body instanceof ArrayBuffer ? new Uint8Array(body) : body;
  const isBinary = ArrayBuffer.isView(view);
  const bytes = isBinary
    ? Buffer.from(view.buffer, view.byteOffset, view.byteLength)
    : Buffer.from(String(body));
  if (Number(own['content-length'] ?? bytes.length) !== bytes.length) {
    const cause = codedError(
      'UND_ERR_REQ_CONTENT_LENGTH_MISMATCH',
      'Request body length does not match content-length header',
    );
    throw new TypeError('fetch failed', { cause });
  }
  if (isBinary) return { method, headers: own, body: bodyOf(bytes) };
  const type = body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain';
  return {
    method,
    headers: { 'content-type': `${type};charset=UTF-8`, ...own },
    body: String(body),
  };
}

/** Some redirects turn a request into a GET, and credentials stay with their origin. */
function afterRedirect(content: Content, status: number, isSameOrigin: boolean): Content {
  const becomesGet =
    status === 303 ? content.method !== 'HEAD' : status < 303 && content.method === 'POST';
  const isDropped = (name: string): boolean =>
    name.startsWith('content-')
      ? becomesGet
      : !isSameOrigin && ['authorization', 'proxy-authorization', 'cookie'].includes(name);
  const headers = Object.fromEntries(
    Object.entries(content.headers ?? {}).filter(([name]) => !isDropped(name)),
  );
  return becomesGet ? { method: 'GET', headers } : { ...content, headers };
}

function isStreamed(body: unknown): boolean {
  if (typeof body === 'string') return false;
  return body instanceof Blob || body instanceof FormData || Symbol.asyncIterator in Object(body);
}

/** `AbortSignal`, whose time-outs take virtual time. */
export function abortSignalOn(timers: Timers): typeof AbortSignal {
  const timeout = (ms: number): AbortSignal => {
    // Node.js throws for any other delay.
    if (ms !== ms >>> 0) return AbortSignal.timeout(ms);
    const controller = new AbortController();
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    timers.set('timeout', () => controller.abort(reason), ms);
    return controller.signal;
  };
  return new Proxy(AbortSignal, {
    get: (target, name) => (name === 'timeout' ? timeout : (Reflect.get(target, name) as unknown)),
  });
}
