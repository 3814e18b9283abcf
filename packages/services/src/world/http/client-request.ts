import { expectOptions } from '@netsplit/simulator/parts';
import type { HttpRequest } from './http-data.ts';

/** A request that a test's client makes of a service. */
export type ClientRequest = HttpRequest & { readonly port?: number };

/** @throws {TypeError} for a request that is no HTTP, and {RangeError} for a misspelled field */
export function clientRequestOf(request: unknown): ClientRequest {
  const { path, body = '' } = Object(request) as {
    readonly path?: unknown;
    readonly body?: unknown;
  };
  if (typeof path !== 'string') {
    throw new TypeError(
      'a client’s request has no path, and the service takes no others: send { path: "/…" }, or take requests with onRequest of netsplit/services/here',
    );
  }
  if (typeof body !== 'string' && !('base64' in Object(body))) {
    throw new TypeError('the body of a client’s request is no text: send body: JSON.stringify(…)');
  }
  const fields = { method: true, path: true, headers: true, body: true, port: true } as const;
  expectOptions('a client’s request', request as ClientRequest, fields);
  return request as ClientRequest;
}
