import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { WebSocketServer } from 'ws';
import { LONGEST_FRAME } from '../live/protocol.ts';
import { writeLink } from '../model/link.ts';
import type { WorkTitles } from '../model/reading-words.ts';
import { isFromPage, isToken, namesOf, newToken, securityHeaders } from './guard.ts';
import { type PageFile, pageFiles } from '../page/files.ts';
import type { Pages, Show } from './pages.ts';
import { streamOf, type TraceSource } from './trace-source.ts';

/** Options of a server for the viewer. */
export interface ServeOptions {
  /** Default: any free port. */
  readonly port?: number;
  /** The event to open at; by default the first violation, or the first event. */
  readonly at?: number;
  /**
   * Whether to serve a second address, for readers: their pages follow the presenter's page, and cannot
   * change the run.
   */
  readonly isForClass?: boolean;
  /** The address to listen on. Default: 127.0.0.1, which only this machine can reach. */
  readonly host?: string;
  /** The titles of the works that a failure may cite. Without one, the page shows the work's id. */
  readonly titles?: WorkTitles;
}

/** A viewer that is being served. */
export interface Viewer {
  /** The page's address. It contains a token, without which the server refuses all requests. */
  readonly url: string;
  readonly port: number;
  /** The readers' addresses, one for each address of this machine; none without `isForClass`. */
  readonly classUrls: readonly string[];
  /** Stops the server and disconnects all pages. */
  close(): Promise<void>;
}

/** The chosen port is taken, or this user may not listen on it. */
export class PortTaken extends Error {
  override readonly name = 'PortTaken';
  readonly port: number;

  constructor(port: number, cause: unknown) {
    super(`port ${port} is taken: give another one, or none for a free one`, { cause });
    this.port = port;
  }
}

/** The tokens that give access, and the address that the server listens on. */
interface Access {
  readonly token: string;
  /** Lets readers' pages in; undefined without readers. */
  readonly readersToken: string | undefined;
  readonly host: string;
}

/** The files of the page, and the traces that it can fetch. */
interface Served {
  readonly files: ReadonlyMap<string, PageFile>;
  readonly traces: readonly TraceSource[];
}

/**
 * Serves the page and its data, until it is closed.
 *
 * @param traces the traces that a page can fetch, as `trace`, `trace-1` and so on; none if the page gets all
 * data through its socket
 * @throws {PortTaken}
 */
export async function serve(
  {
    show,
    traces = [],
    pages,
  }: { readonly show: Show; readonly traces?: readonly TraceSource[]; readonly pages: Pages },
  options: ServeOptions,
): Promise<Viewer> {
  const { host = '127.0.0.1', isForClass = false } = options;
  const access: Access = {
    token: newToken(),
    readersToken: isForClass ? newToken() : undefined,
    host,
  };
  const files = await pageFiles(options.titles);
  const server = createServer((request, response) => {
    answer(request, response, access, { files, traces }).catch((error: unknown) => {
      if (!response.headersSent) response.writeHead(500, { 'content-type': 'text/plain' });
      response.end(error instanceof Error ? error.message : 'the trace could not be read');
    });
  });
  // Disconnect clients that do not speak HTTP, and keep serving.
  server.on('clientError', (_error, socket) => socket.destroy());
  const port = await listen(server, options.port ?? 0, host);
  const { token, readersToken } = access;
  const readersUrls =
    readersToken === undefined
      ? []
      : namesOf(host).map((name) => `http://${name}:${port}/${readersToken}/`);
  const sockets = new WebSocketServer({ noServer: true, maxPayload: LONGEST_FRAME });
  server.on('upgrade', (request, socket, head) => {
    socket.on('error', () => socket.destroy());
    const requested = isFromPage(request, port, host) ? requestedBy(request, access) : undefined;
    if (requested?.name !== 'live') {
      socket.end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n');
      return;
    }
    sockets.handleUpgrade(request, socket, head, (client) =>
      pages.add(client, requested.mayAct, show, urlToShare(readersUrls)),
    );
  });
  const place = writeLink({ n: options.at });
  const here = host === '0.0.0.0' ? '127.0.0.1' : host;
  return {
    url: `http://${here}:${port}/${token}/${place}`,
    port,
    classUrls: readersUrls.map((url) => url + place),
    close: async () => {
      show.close();
      pages.close();
      sockets.close();
      server.closeAllConnections();
      await new Promise((done) => server.close(done));
    },
  };
}

/** The first address that other machines can reach, or else the first. */
export function urlToShare(urls: readonly string[]): string | undefined {
  return urls.find((url) => !url.startsWith('http://127.')) ?? urls[0];
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  access: Access,
  { files, traces }: Served,
): Promise<void> {
  const port = request.socket.localPort ?? 0;
  const headers = securityHeaders(port, access.host);
  const refuse = (status: number, words: string): void => {
    response.writeHead(status, { ...headers, 'content-type': 'text/plain; charset=utf-8' });
    response.end(words);
  };
  const requested = isFromPage(request, port, access.host)
    ? requestedBy(request, access)
    : undefined;
  if (requested === undefined)
    return refuse(
      403,
      "this address is from an earlier session, or incomplete: npx netsplit view '<address>' opens it again",
    );
  if (request.method !== 'GET' && request.method !== 'HEAD') return refuse(405, 'only GET');
  const page = files.get(requested.name);
  if (page !== undefined) {
    response.writeHead(200, { ...headers, 'content-type': page.type });
    response.end(page.body);
    return undefined;
  }
  const trace = traces.find((_, index) => requested.name === traceName(index));
  if (trace === undefined) {
    return refuse(404, 'there is nothing of that name');
  }
  const pieces = await streamOf(trace);
  response.writeHead(200, { ...headers, 'content-type': 'application/x-ndjson; charset=utf-8' });
  // If the page is closed meanwhile, or the file cannot be read to its end, only this answer ends.
  await pipeline(pieces, response).catch(() => response.destroy());
  return undefined;
}

/** The name under which a page fetches a trace. */
function traceName(index: number): string {
  return index === 0 ? 'trace' : `trace-${index}`;
}

/** Reads the token and the name from a request's path, `/<token>/<name>`. */
function requestedBy(
  { url = '' }: IncomingMessage,
  { token, readersToken }: Access,
): { readonly name: string; readonly mayAct: boolean } | undefined {
  const [path = ''] = url.split('?');
  const [, guess = '', name, ...more] = path.split('/');
  if (name === undefined || more.length > 0) return undefined;
  if (isToken(guess, token)) return { name, mayAct: true };
  const isReader = readersToken !== undefined && isToken(guess, readersToken);
  return isReader ? { name, mayAct: false } : undefined;
}

function listen(server: Server, port: number, host: string): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      reject(
        error.code === 'EADDRINUSE' || error.code === 'EACCES' ? new PortTaken(port, error) : error,
      );
    });
    server.listen(port, host, () => resolve((server.address() as AddressInfo).port));
  });
}
