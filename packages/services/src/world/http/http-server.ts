import { EventEmitter } from 'node:events';
import { METHODS } from 'node:http';
import { asyncContext, within } from '../async-context.ts';
import { type Connection, connectionError } from '../connection.ts';
import type { Connections } from '../connections.ts';
import type { ClientRequest } from './client-request.ts';
import type { HttpRequest, HttpResponse } from './http-data.ts';
import { IncomingMessage } from './http-message.ts';
import { HttpSocket } from './http-socket.ts';
import { jobs } from '../jobs.ts';
import { closeOnAbort, dropsConnection, targetOf } from '../net.ts';
import { NotSimulated, SimulatedPromise } from '../promise.ts';
import { ServerResponse } from './server-response.ts';
import type { Timeout, Timers } from '../timers.ts';

type Handler = (request: IncomingMessage, response: ServerResponse) => unknown;

const KEEP_ALIVE_MS = 5000;

/** The HTTP servers of one service, by their ports. */
export class HttpServers {
  /** `http.Server` */
  readonly Server: new (...args: unknown[]) => HttpServer;
  readonly #servers = new Map<number, HttpServer>();

  constructor(connections: Connections, timers: Timers) {
    const servers = this.#servers;
    this.Server = class Server extends HttpServer {
      constructor(...args: unknown[]) {
        super(connections, servers, timers);
        const handler = args.find((one) => typeof one === 'function');
        if (handler !== undefined) this.on('request', handler as Handler);
      }
    };
  }

  /**
   * Passes a client's request to the server on its port, or to the first server if it names no port.
   *
   * @returns whether a server listens there
   */
  take(request: ClientRequest, answer: (response: HttpResponse) => void): boolean {
    const [first] = this.#servers.values();
    const server = request.port === undefined ? first : this.#servers.get(request.port);
    server?.take(request, answer);
    return server !== undefined;
  }
}

class HttpServer extends EventEmitter {
  listening = false;
  timeout = 0;
  keepAliveTimeout = KEEP_ALIVE_MS;
  maxConnections: number | undefined;
  readonly #connections: Connections;
  readonly #servers: Map<number, HttpServer>;
  /** Open connection → whether a request on it waits for its response. */
  readonly #isBusy = new Map<HttpSocket, boolean>();
  readonly #timers: Timers;
  #port = 0;
  /** The context of `listen`, in which each request begins. */
  #context = asyncContext.current;

  constructor(connections: Connections, servers: Map<number, HttpServer>, timers: Timers) {
    super();
    this.#timers = timers;
    this.#connections = connections;
    this.#servers = servers;
  }

  #serve(socket: HttpSocket, request: HttpRequest, answer: (response: HttpResponse) => void): void {
    if (socket.destroyed) return;
    const headers = { host: `localhost:${this.#port}`, ...request.headers };
    const incoming = new IncomingMessage(socket, { ...request, headers });
    this.#isBusy.set(socket, true);
    const response = new ServerResponse(incoming, (answered) => {
      this.#isBusy.set(socket, false);
      socket.off('timeout', timeOut).setTimeout(0);
      answer(answered);
    });
    const timeOut = (): void => {
      const heard = [response.emit('timeout', socket), this.emit('timeout', socket)];
      if (!heard.includes(true)) socket.destroy();
    };
    socket.on('timeout', timeOut);
    if (this.timeout > 0) socket.setTimeout(this.timeout);
    this.emit('request', incoming, response);
  }

  /** Takes a request of a test's client, which has a connection of its own. */
  take(request: HttpRequest, answer: (response: HttpResponse) => void): void {
    let outcome: HttpResponse = { status: 0, body: 'ECONNRESET' };
    within(this.#context, () => {
      const socket = this.#open('client', () => answer(outcome));
      this.#serve(socket, request, (response) => {
        outcome = response;
        socket.destroy();
      });
    });
  }

  #accept(connection: Connection): void {
    if (dropsConnection(this, this.#isBusy.size, connection)) return;
    let idle: Timeout | undefined;
    const socket = this.#open(connection.peer, () => {
      idle?.close();
      connection.end();
    });
    const answer = (request: HttpRequest, response: HttpResponse): void => {
      connection.send(response);
      if (this.listening) return;
      // `close` spares a busy connection, which then takes further requests until its client drops it.
      if (asksToClose(request) || asksToClose(response)) socket.destroy();
      else idle = this.#timers.set('timeout', () => socket.destroy(), this.#clientKeepsMs());
    };
    connection.listen({
      part: (part) => {
        if (!('path' in Object(part)))
          throw new NotSimulated(
            'writing to an HTTP server with node:net',
            'use fetch or node:http',
          );
        const request = part as HttpRequest;
        idle?.close();
        if (METHODS.includes(request.method ?? 'GET'))
          this.#serve(socket, request, (response) => answer(request, response));
        else connection.send({ status: 400 });
      },
      ended: () => socket.destroy(),
      broken: () => socket.destroy(),
    });
  }

  /** A client of Node.js drops an idle connection a second before the server would. */
  #clientKeepsMs(): number {
    return (this.keepAliveTimeout || KEEP_ALIVE_MS) - 1000;
  }

  #open(peer: string, hangUp: () => void): HttpSocket {
    const socket = new HttpSocket(peer, this.#timers, () => {
      hangUp();
      this.#isBusy.delete(socket);
      this.#closeIfDone();
    });
    this.#isBusy.set(socket, false);
    this.emit('connection', socket);
    return socket;
  }

  #closeIfDone(): void {
    if (!this.listening && this.#isBusy.size === 0) jobs.addTick(() => this.emit('close'));
  }

  listen(...args: unknown[]): this {
    const { port: wanted, listener } = targetOf(args);
    const port = this.#connections.portFor(wanted);
    if (listener !== undefined) this.once('listening', listener);
    this.listening = this.#connections.listen(port, (connection) => this.#accept(connection));
    if (this.listening) {
      this.#port = port;
      this.#context = asyncContext.current;
      this.#servers.set(port, this);
    }
    const wasFree = this.listening;
    jobs.addTick(() => {
      if (this.listening) this.emit('listening');
      else if (!wasFree)
        this.emit('error', connectionError('EADDRINUSE', `listen on port ${port}:`));
    });
    closeOnAbort(this, args);
    return this;
  }

  address() {
    return { address: '::', family: 'IPv6', port: this.#port };
  }

  close(callback?: () => void): this {
    this.#connections.close(this.#port);
    this.#servers.delete(this.#port);
    this.listening = false;
    if (callback !== undefined) this.once('close', callback);
    this.#closeIfDone();
    this.closeIdleConnections();
    return this;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return new SimulatedPromise((resolve) => this.close(resolve));
  }

  closeIdleConnections(): void {
    for (const [socket, isBusy] of this.#isBusy) if (!isBusy) socket.destroy();
  }

  closeAllConnections(): void {
    for (const socket of this.#isBusy.keys()) socket.destroy();
  }

  setTimeout(ms = 0, listener?: () => void): this {
    this.timeout = ms;
    if (listener !== undefined) this.on('timeout', listener);
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

function asksToClose({ headers }: HttpRequest | HttpResponse): boolean {
  return headers?.['connection']?.toLowerCase() === 'close';
}
