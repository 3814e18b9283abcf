import { isUtf8 } from 'node:buffer';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { messageOf } from '@netsplit/simulator';
import { hasToken, Listener, LOOPBACK } from '../listener.ts';
import type { RealCluster } from '../real-cluster.ts';
import { expectProtected, isLoopback } from './address.ts';
import { type Answer, answer } from './routes.ts';

export interface GatewayOptions {
  /** Default: 127.0.0.1. */
  readonly host?: string;
  /** Default: a free one. */
  readonly port?: number;
  /** Every request must have it as its bearer token. */
  readonly secret?: string;
}

/** Serves the cluster's HTTP clients until the run ends, and returns the URL. @throws {RunRefused} */
export async function openGateway(
  cluster: RealCluster,
  { host = LOOPBACK, port = 0, secret }: GatewayOptions = {},
): Promise<string> {
  expectProtected(host, secret);
  const { limits } = cluster;
  const listener = new Listener(limits, cluster.say);
  let open = 0;
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<Answer> => {
    const refuse = ([status, why]: Answer): Answer => {
      listener.logOnce(why);
      response.setHeader('connection', 'close');
      return [status, `The request is refused: ${why}.`];
    };
    const refusal = refusalOf(request, secret);
    if (refusal !== undefined) return refuse(refusal);
    const body = await bodyOf(request, limits.bodyBytes);
    if (body === undefined) return refuse([413, `its body is over ${limits.bodyBytes} bytes`]);
    if (!isUtf8(body)) return refuse([400, 'its body is not UTF-8']);
    if (open >= limits.openRequests) return refuse([429, 'too many requests are open']);
    const { socket, method, url } = request;
    listener.admit(socket);
    open += 1;
    try {
      return await answer(cluster, `${method} ${url}`, body.toString());
    } finally {
      open -= 1;
      listener.awaitRequest(socket);
    }
  };
  listener.server.on('request', (request, response) => {
    serve(request, response).then(
      (result) => reply(response, result),
      (error: unknown) => reply(response, [500, messageOf(error)]),
    );
  });
  const address = await listener.listen(host, port);
  // The last answers are written first.
  const close = (): unknown => setImmediate(() => listener.close());
  cluster.outcome.then(close, close);
  return `http://${address}`;
}

function refusalOf(request: IncomingMessage, secret: string | undefined): Answer | undefined {
  if (secret !== undefined) {
    return hasToken(request, secret) ? undefined : [401, 'it lacks the shared secret'];
  }
  // Any web page can make a browser send requests to loopback, also under a host name of its own.
  const { origin, host = '', 'sec-fetch-site': site = 'none' } = request.headers;
  const name = host.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  const isLocal = name === 'localhost' || isLoopback(name);
  if (isLocal && origin === undefined && site === 'none') return undefined;
  return [403, 'it comes from a web page, or names another host'];
}

/** Resolves with undefined as soon as the body is too long. */
function bodyOf(request: IncomingMessage, mostBytes: number): Promise<Buffer | undefined> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes > mostBytes) resolve(undefined);
      else chunks.push(chunk);
    });
    request.on('end', () => resolve(Buffer.concat(chunks)));
    request.on('error', reject);
  });
}

function reply(response: ServerResponse, [status, text]: Answer): void {
  response.statusCode = status;
  response.setHeader('content-type', 'text/plain; charset=utf-8');
  response.setHeader('x-content-type-options', 'nosniff');
  response.end(`${text}\n`);
}
