import { STATUS_CODES } from 'node:http';
import { bytesOf } from './body.ts';
import { cookiesIn } from './cookies.ts';
import type { HttpRequest, HttpResponse } from './http-data.ts';
import type { HttpSocket } from './http-socket.ts';
import { jobs } from '../jobs.ts';
import { Readable } from '../readable.ts';
import { AbortController } from '../signals.ts';

/** An incoming HTTP message: a request at a server, a response at a client. Its body arrives when the service reads it. */
export class IncomingMessage extends Readable {
  aborted = false;
  readonly httpVersion = '1.1';
  readonly httpVersionMajor = 1;
  readonly httpVersionMinor = 1;
  readonly complete = true;
  readonly headers: Readonly<Record<string, string | string[]>>;
  readonly method: string | undefined;
  readonly url: string | undefined;
  readonly statusCode: number | undefined;
  readonly statusMessage: string | undefined;
  readonly socket: HttpSocket;
  #controller: AbortController | undefined;
  #isAnswered = false;

  constructor(socket: HttpSocket, message: HttpRequest | HttpResponse) {
    super();
    const body = bytesOf(message.body);
    this.headers = {
      ...(body.length > 0 && { 'content-length': String(body.length) }),
      ...headersOf(message.headers),
    };
    this.socket = socket;
    this.push(body);
    this.push(null);
    if ('path' in message) {
      this.url = message.path;
      this.method = methodOf(message);
    } else {
      this.statusCode = message.status;
      this.statusMessage = STATUS_CODES[message.status];
    }
  }

  /** The names are in lower case. */
  get rawHeaders(): string[] {
    return Object.entries(this.headers).flatMap(([name, values]) =>
      [values].flat().flatMap((value) => [name, value]),
    );
  }

  get connection() {
    return this.socket;
  }

  /** Aborts when the connection closes before the answer, or when the body is given up. */
  get signal(): AbortSignal {
    if (this.#controller !== undefined) return this.#controller.signal;
    this.#controller = new AbortController();
    const isCutOff = this.socket.destroyed && !this.#isAnswered;
    if (isCutOff || (this.destroyed && !this.readableEnded)) this.#abort();
    else if (!this.#isAnswered) this.socket.once('close', this.#abort);
    return this.#controller.signal;
  }

  /** From now on, the end of the connection does not abort the signal. */
  markAnswered(): void {
    this.#isAnswered = true;
    this.socket.off('close', this.#abort);
  }

  readonly #abort = (): void => this.#controller?.abort();

  setTimeout(ms: number, listener?: () => void): this {
    if (listener !== undefined) this.on('timeout', listener);
    this.socket.setTimeout(ms);
    return this;
  }

  destroy(error?: Error): this {
    if (this.readable) this.socket.destroy();
    this.#close(error);
    return this;
  }

  protected afterEnd(): void {
    this.#close();
  }

  /** The service can still answer, as it does when a body is too long. */
  protected override afterLoop(): void {
    this.#close();
  }

  #close(error?: Error): void {
    if (this.destroyed) return;
    this.markDestroyed(error);
    if (!this.readableEnded) this.#abort();
    jobs.addTick(() => {
      if (error !== undefined && this.listenerCount('error') > 0) this.emit('error', error);
      this.emit('close');
    });
  }
}

function methodOf({ method, body }: HttpRequest): string {
  return (method ?? (body === undefined ? 'GET' : 'POST')).toUpperCase();
}

/** Reads headers in any form that Node.js accepts. Returns them by their names in lower case. */
function headersOf(given: unknown): Record<string, string | string[]> {
  return Object.fromEntries(
    headerPairs(given).map(([spelling, value]) => {
      const name = String(spelling).toLowerCase();
      return [name, name === 'set-cookie' ? cookiesIn(String(value)) : String(value)];
    }),
  );
}

/** The names and values in a record, a list of pairs, or a flat list. */
export function headerPairs(given: unknown): (readonly [string, unknown])[] {
  if (given === undefined || given === null) return [];
  if (typeof given !== 'object' || !(Symbol.iterator in given)) return Object.entries(given);
  const list = [...(given as Iterable<unknown>)];
  if (typeof list[0] !== 'string') return list as [string, unknown][];
  return list.flatMap((name, at) => (at % 2 === 0 ? [[String(name), list[at + 1]] as const] : []));
}
