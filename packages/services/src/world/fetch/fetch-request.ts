import { contentOf, WithBody } from './fetch-body.ts';

export interface FetchOptions {
  readonly method?: string;
  readonly headers?: unknown;
  readonly body?: unknown;
  readonly redirect?: 'follow' | 'manual' | 'error';
  readonly signal?: AbortSignal | null;
}

export type Target = string | URL | Request;

/** A service can read these, but they mean nothing to the simulation. */
const SETTINGS = [
  'cache',
  'credentials',
  'destination',
  'duplex',
  'integrity',
  'keepalive',
  'mode',
  'referrer',
  'referrerPolicy',
] as const;

/** `Request`. One of Node.js checks and keeps all but the body and the signal. */
export class Request extends WithBody {
  readonly signal: AbortSignal;
  readonly #head: globalThis.Request;

  constructor(target: Target, options: FetchOptions = {}) {
    const inherited = target instanceof Request ? target.body : null;
    const isInherited = inherited !== null && (options.body ?? null) === null;
    const { source, type } = contentOf(isInherited ? inherited.take() : options.body);
    super(source);
    // The options may be a Request, whose properties a spread would miss.
    const init = options instanceof Request ? optionsOf(options) : options;
    const from = target instanceof Request ? target.#head : target;
    this.#head = new globalThis.Request(from, { ...init, body: null, signal: null } as RequestInit);
    // The signal of a Request of Node.js follows another one only until the garbage collector takes the Request.
    const inheritedSignal = target instanceof Request ? target.signal : null;
    this.signal = (init.signal === undefined ? inheritedSignal : init.signal) ?? this.#head.signal;
    for (const name of SETTINGS)
      Object.defineProperty(this, name, { value: Reflect.get(this.#head, name) });
    if (source !== undefined) expectMethodWithBody(this.method);
    if (type !== undefined && !this.headers.has('content-type'))
      this.headers.set('content-type', type);
  }

  get url(): string {
    return this.#head.url;
  }

  get method(): string {
    return this.#head.method;
  }

  get headers(): Headers {
    return this.#head.headers;
  }

  get redirect(): NonNullable<FetchOptions['redirect']> {
    return this.#head.redirect;
  }

  clone(): Request {
    return new Request(this, { method: this.method, body: this.bodyOfClone() });
  }
}

export function optionsOf({ method, headers, body, redirect, signal }: Request): FetchOptions {
  return { method, headers, body, redirect, signal };
}

export function expectMethodWithBody(method: string): void {
  if (method === 'GET' || method === 'HEAD')
    throw new TypeError('Request with GET/HEAD method cannot have body.');
}
