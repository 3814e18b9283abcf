import { expectSignal } from '../abortable.ts';
import { bodyOf } from '../http/body.ts';
import { codedError } from '../coded-error.ts';
import { contentOf } from './fetch-body.ts';
import {
  expectMethodWithBody,
  type FetchOptions,
  optionsOf,
  Request,
  type Target,
} from './fetch-request.ts';
import { fetched, type Response } from './fetch-response.ts';
import type { HttpRequest, HttpResponse } from '../http/http-data.ts';
import type { HttpClient } from '../http/http-client.ts';
import { headerPairs } from '../http/http-message.ts';
import { NotSimulated, SimulatedPromise } from '../promise.ts';
import type { Timers } from '../timers.ts';
import { askInTime } from './fetch-timeouts.ts';

type Fetch = (target: Target, options?: FetchOptions) => SimulatedPromise<Response>;

const REDIRECTS = new Set([301, 302, 303, 307, 308]);
const MOST_REDIRECTS = 20;

/** `fetch` between the services of the cluster. */
export function fetchOver(client: HttpClient, timers: Timers): Fetch {
  return (target, given): SimulatedPromise<Response> => {
    // It is made now, so that its stack has the line of the call.
    const failure = new TypeError('fetch failed', { cause: undefined });
    return new SimulatedPromise((resolve, reject) => {
      const options =
        target instanceof Request ? optionsOf(new Request(target, given)) : (given ?? {});
      const { signal, redirect = 'follow' } = options;
      expectSignal(signal);
      if (signal?.aborted === true) throw signal.reason;
      let giveUp: (() => void) | undefined;
      const abort = (): void => {
        giveUp?.();
        reject(signal?.reason);
      };
      const fail = (cause: Error): void => {
        signal?.removeEventListener('abort', abort);
        reject(Object.assign(failure, { cause }));
      };
      const ask = (url: URL, content: Content, redirects: number): void => {
        const take = (response: HttpResponse): void => {
          const location = response.headers?.['location'];
          if (!REDIRECTS.has(response.status) || location === undefined || redirect === 'manual') {
            signal?.removeEventListener('abort', abort);
            resolve(
              fetched(response, {
                url: url.href,
                method: content.method,
                redirected: redirects > 0,
                signal,
              }),
            );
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
        if (redirects === 0 && url.protocol === 'data:')
          throw new NotSimulated('fetching a data: URL', 'decode it with Buffer.from');
        if (!/^https?:$/.test(url.protocol)) return fail(new Error('unknown scheme'));
        const request = { ...content, path: `${url.pathname}${url.search}` };
        const closed = () => fail(codedError('UND_ERR_SOCKET', 'other side closed'));
        giveUp = askInTime(client, timers, url, request, { response: take, error: fail, closed });
      };
      ask(new URL(target instanceof Request ? target.url : target), requestOf(options), 0);
      signal?.addEventListener('abort', abort, { once: true });
    });
  };
}

type Content = Omit<HttpRequest, 'path'>;

function requestOf({ method: given = 'GET', headers, body }: FetchOptions): Content {
  // The standard of `fetch` corrects the letter case of these methods only, and not that of `patch`.
  const method = /^(delete|get|head|options|post|put)$/i.test(given) ? given.toUpperCase() : given;
  const { host: _, ...own } = joinedHeaders(headers);
  // Only for its errors: Node.js refuses some characters.
  if (headers !== undefined) void new Headers(own);
  if ('transfer-encoding' in own) {
    const cause = codedError('UND_ERR_INVALID_ARG', 'invalid transfer-encoding header');
    throw new TypeError('fetch failed', { cause });
  }
  const { source, type } = contentOf(body);
  if (source === undefined) return { method, headers: own };
  expectMethodWithBody(method);
  const bytes = source();
  if (Number(own['content-length'] ?? bytes.length) !== bytes.length) {
    const cause = codedError(
      'UND_ERR_REQ_CONTENT_LENGTH_MISMATCH',
      'Request body length does not match content-length header',
    );
    throw new TypeError('fetch failed', { cause });
  }
  const implied = type !== undefined && { 'content-type': type };
  return { method, headers: { ...implied, ...own }, body: bodyOf(bytes) };
}

/** Headers by their names in lower case. As in `fetch`, the values of a repeated name are joined. */
function joinedHeaders(given: unknown): Record<string, string> {
  const joined = new Map<string, string>();
  for (const [spelling, value] of headerPairs(given)) {
    const name = String(spelling).toLowerCase();
    joined.set(name, joined.has(name) ? `${joined.get(name)}, ${String(value)}` : String(value));
  }
  return Object.fromEntries(joined);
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
