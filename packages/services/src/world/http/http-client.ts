import type { RequestOptions } from 'node:http';
import { isIPv6 } from 'node:net';
import { urlToHttpOptions } from 'node:url';
import { warnOnce } from '@netsplit/simulator/parts';
import { onAbort } from '../abortable.ts';
import { carried } from '../async-context.ts';
import { callbackIn } from '../chunk.ts';
import { codedError } from '../coded-error.ts';
import type { Connection } from '../connection.ts';
import type { Connections } from '../connections.ts';
import { Agent } from './http-agent.ts';
import type { HttpRequest, HttpResponse } from './http-data.ts';
import { headerPairs, IncomingMessage } from './http-message.ts';
import { HttpSocket } from './http-socket.ts';
import { jobs } from '../jobs.ts';
import { OutgoingMessage } from './outgoing-message.ts';
import type { Timers } from '../timers.ts';

/** The callbacks of a request. */
export interface Answer {
  opened?(): void;
  response(response: HttpResponse): void;
  error(error: Error): void;
  /** The server closed the connection without a response. */
  closed(): void;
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

  /** Whether a request to this address would find an open connection. */
  hasIdle(url: URL): boolean {
    return (this.#idle.get(placeOf(url).place)?.length ?? 0) > 0;
  }

  /** @returns a function that gives up the request */
  ask(url: URL, request: HttpRequest, answer: Answer): () => void {
    const { port, place } = placeOf(url);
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
      opened: () => answer.opened?.(),
      part: (part) => {
        end(() => {
          idle.push(connection);
          answer.response(part as HttpResponse);
        });
      },
      ended: () => {
        leave();
        connection.end();
        end(() => answer.closed());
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

function placeOf(url: URL) {
  const port = Number(url.port) || (url.protocol === 'https:' ? 443 : 80);
  return { port, place: `${url.hostname}:${port}` };
}

/** `http.request` and `http.get`. */
export function requestsOver(client: HttpClient, timers: Timers): object {
  const globalAgent = new Agent({ keepAlive: true });

  class ClientRequest extends OutgoingMessage {
    readonly method: string;
    readonly path: string;
    reusedSocket = false;
    readonly #url: URL;
    #giveUp = () => {};
    readonly socket: HttpSocket;
    readonly #leaveAgent: () => void;
    readonly #asksToClose: boolean;
    /** Steps that wait for the agent. Undefined once the request has its connection. */
    #waiting: (() => void)[] | undefined = [];
    #isAnswered = false;

    constructor(...args: unknown[]) {
      super();
      const [first] = args;
      const hasUrl = typeof first === 'string' || first instanceof URL;
      const options = Object.assign(
        hasUrl ? urlToHttpOptions(new URL(first)) : {},
        ...args.slice(hasUrl ? 1 : 0).filter((one) => typeof one === 'object'),
      ) as RequestOptions;
      const { protocol, hostname, host, port, path, method, headers, auth } = options;
      const name = hostname || host || 'localhost';
      this.#url = new URL(
        `${protocol ?? 'http:'}//${isIPv6(name) ? `[${name}]` : name}:${port ?? ''}`,
      );
      this.path = path || '/';
      if (/[^\u0021-\u00ff]/.test(this.path))
        throw codedError(
          'ERR_UNESCAPED_CHARACTERS',
          'Request path contains unescaped characters',
          TypeError,
        );
      this.method = (method || 'GET').toUpperCase();
      for (const header of headerPairs(headers)) this.setHeader(...header);
      if (auth && !this.hasHeader('authorization'))
        this.setHeader('authorization', `Basic ${Buffer.from(auth).toString('base64')}`);
      this.socket = new HttpSocket(this.#url.hostname, timers, (error) => this.destroy(error));
      this.socket.on('timeout', () => this.emit('timeout'));
      const chosen: unknown = options.agent ?? globalAgent;
      const agent = chosen instanceof Agent ? chosen : new Agent();
      this.#asksToClose = agent.asksToClose;
      this.#leaveAgent = agent.admit(
        this.#url.host,
        carried(() => this.#begin()),
      );
      const timeout = options.timeout ?? agent.options.timeout;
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
      if (!this.destroyed) this.#whenAdmitted(() => this.socket.setTimeout(ms));
      return this;
    }

    abort(): void {
      this.destroy();
    }

    destroy(error?: Error): this {
      if (this.destroyed) return this;
      this.destroyed = true;
      this.#giveUp();
      this.socket.setTimeout(0);
      const failure =
        error ?? (this.#isAnswered ? undefined : codedError('ECONNRESET', 'socket hang up'));
      jobs.addTick(() => {
        if (failure !== undefined) this.emit('error', failure);
        this.emit('close');
        this.#leaveAgent();
      });
      return this;
    }

    protected transmit(content: Pick<HttpRequest, 'body'>): void {
      this.#whenAdmitted(() => this.#send(content));
    }

    #whenAdmitted(step: () => void): void {
      if (this.#waiting === undefined) step();
      else this.#waiting.push(step);
    }

    #begin(): void {
      if (this.destroyed) return;
      for (const step of this.#waiting ?? []) step();
      this.#waiting = undefined;
      jobs.addTick(() => this.destroyed || this.emit('socket', this.socket));
    }

    /** For these methods Node.js adds no length, so the server cannot know that a body follows. */
    #arrives({ body }: Pick<HttpRequest, 'body'>): boolean {
      const isFramed = this.hasHeader('content-length') || this.hasHeader('transfer-encoding');
      if (!body || isFramed || !/^(GET|HEAD|DELETE|OPTIONS|TRACE)$/.test(this.method)) return true;
      warnOnce(
        `as in Node.js, the body of a ${this.method} request of node:http does not arrive: give it a content-length`,
      );
      return false;
    }

    #send(content: Pick<HttpRequest, 'body'>): void {
      const request = {
        method: this.method,
        path: this.path,
        headers: { ...(this.#asksToClose && { connection: 'close' }), ...this.headerTexts },
        ...(this.#arrives(content) && content),
      };
      this.reusedSocket = client.hasIdle(this.#url);
      this.socket.connecting = !this.reusedSocket;
      this.#giveUp = client.ask(this.#url, request, {
        opened: () => {
          this.socket.connecting = false;
          this.socket.emit('connect');
        },
        response: (message) => {
          const response = new IncomingMessage(this.socket, message);
          this.#isAnswered = true;
          this.socket.setTimeout(0);
          for (const last of ['end', 'close']) response.once(last, () => this.destroy());
          if (!this.emit('response', response)) response.resume();
        },
        error: (error) => this.destroy(error),
        closed: () => this.destroy(),
      });
    }
  }

  const request = (...args: unknown[]) => new ClientRequest(...args);
  return {
    Agent,
    globalAgent,
    ClientRequest,
    request,
    get: (...args: unknown[]) => request(...args).end(),
  };
}
