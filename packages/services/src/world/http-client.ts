import type { RequestOptions } from 'node:http';
import { isIPv6 } from 'node:net';
import { urlToHttpOptions } from 'node:url';
import { onAbort } from './abortable.ts';
import { callbackIn } from './chunk.ts';
import { type Connection, connectionError } from './connection.ts';
import type { Connections } from './connections.ts';
import type { HttpRequest, HttpResponse } from './http-data.ts';
import { headersOf, HttpSocket, IncomingMessage } from './http-message.ts';
import { jobs } from './jobs.ts';
import { OutgoingMessage } from './outgoing-message.ts';
import type { Timeout, Timers } from './timers.ts';

interface Answer {
  response(response: HttpResponse): void;
  error(error: Error): void;
}

/**
 * Sends the requests of one service to others. As in Node.js, a connection serves one request after the
 * other.
 */
export class HttpClient {
  readonly #connections: Connections;
  readonly #idle = new Map<string, Connection[]>();

  constructor(connections: Connections) {
    this.#connections = connections;
  }

  /** @returns a function that gives up the request */
  ask(url: URL, request: HttpRequest, answer: Answer): () => void {
    const port = Number(url.port) || (url.protocol === 'https:' ? 443 : 80);
    const place = `${url.hostname}:${port}`;
    const idle = this.#idle.get(place) ?? [];
    this.#idle.set(place, idle);
    const connection = idle.pop() ?? this.#connections.open(url.hostname, port);
    const leave = () => {
      const at = idle.indexOf(connection);
      if (at >= 0) idle.splice(at, 1);
    };
    let isOpen = true;
    const end = (tell: () => void) => {
      if (!isOpen) return;
      isOpen = false;
      tell();
    };
    connection.listen({
      part: (part) => {
        end(() => {
          idle.push(connection);
          answer.response(part as HttpResponse);
        });
      },
      ended: () => {
        leave();
        connection.end();
        end(() => answer.error(connectionError('ECONNRESET', 'socket hang up')));
      },
      broken: (error) => {
        leave();
        end(() => answer.error(error));
      },
    });
    connection.send({ ...request, headers: { host: url.host, ...request.headers } });
    return () => end(() => connection.destroy());
  }
}

/** `http.request` and `http.get`. */
export function requestsOver(client: HttpClient, timers: Timers): object {
  class ClientRequest extends OutgoingMessage {
    readonly method: string;
    readonly path: string;
    readonly #url: URL;
    #giveUp = () => {};
    #timeout: Timeout | undefined;
    #isAnswered = false;

    constructor(...args: unknown[]) {
      super();
      const [first] = args;
      const hasUrl = typeof first === 'string' || first instanceof URL;
      const options = Object.assign(
        hasUrl ? urlToHttpOptions(new URL(first)) : {},
        ...args.slice(hasUrl ? 1 : 0).filter((one) => typeof one === 'object'),
      ) as RequestOptions;
      const { protocol, hostname, host, port, path, method, headers, timeout } = options;
      const name = hostname || host || 'localhost';
      this.#url = new URL(
        `${protocol ?? 'http:'}//${isIPv6(name) ? `[${name}]` : name}:${port ?? ''}`,
      );
      this.path = path || '/';
      this.method = (method || 'GET').toUpperCase();
      for (const header of Object.entries(headersOf(headers))) this.setHeader(...header);
      const listener = callbackIn(args);
      if (listener !== undefined) this.once('response', listener);
      if (timeout !== undefined) this.setTimeout(timeout);
      this.once(
        'close',
        onAbort(options, (error) => this.destroy(error)),
      );
    }

    setTimeout(ms: number, listener?: () => void): this {
      if (listener !== undefined) this.once('timeout', listener);
      this.#timeout?.close();
      if (ms > 0 && !this.destroyed)
        this.#timeout = timers.set('timeout', () => this.emit('timeout'), ms);
      return this;
    }

    abort(): void {
      this.destroy();
    }

    destroy(error?: Error): this {
      if (this.destroyed) return this;
      this.destroyed = true;
      this.#giveUp();
      this.#timeout?.close();
      const failure =
        error ?? (this.#isAnswered ? undefined : connectionError('ECONNRESET', 'socket hang up'));
      jobs.addTick(() => {
        if (failure !== undefined) this.emit('error', failure);
        this.emit('close');
      });
      return this;
    }

    protected transmit(content: Pick<HttpRequest, 'body'>): void {
      const request = {
        method: this.method,
        path: this.path,
        headers: this.getHeaders(),
        ...content,
      };
      this.#giveUp = client.ask(this.#url, request, {
        response: (message) => {
          const response = new IncomingMessage(new HttpSocket(this.#url.hostname), message);
          this.#isAnswered = true;
          this.#timeout?.close();
          for (const last of ['end', 'close']) response.once(last, () => this.destroy());
          if (!this.emit('response', response)) response.resume();
        },
        error: (error) => this.destroy(error),
      });
    }
  }

  const request = (...args: unknown[]) => new ClientRequest(...args);
  return { ClientRequest, request, get: (...args: unknown[]) => request(...args).end() };
}
