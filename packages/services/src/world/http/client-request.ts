import { warnOnce } from '@netsplit/simulator/parts';
import type { HttpRequest } from './http-data.ts';

/** A request that a test's client makes of a service. */
export type ClientRequest = HttpRequest & { readonly port?: number };

const FIELDS = ['method', 'path', 'headers', 'body', 'port'];

/** Warns of unknown fields. @throws {TypeError} for a request that is no HTTP */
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
  for (const name of Object.keys(request as object)) {
    if (!FIELDS.includes(name))
      warnOnce(
        `a service does not get the field "${name}" of a request: it gets ${FIELDS.join(', ')}`,
      );
  }
  return request as ClientRequest;
}
