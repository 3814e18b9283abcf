import { EventEmitter } from 'node:events';
import { validateHeaderName, validateHeaderValue } from 'node:http';
import { bodyOf } from './body.ts';
import { callbackIn, chunkIn, hasChunk } from '../chunk.ts';
import { codedError } from '../coded-error.ts';
import type { Body } from './http-data.ts';
import { jobs } from '../jobs.ts';
import { NotSimulated } from '../promise.ts';

/** A client's request or a server's response. It is sent as a whole when the service ends it, and refuses what Node.js refuses. */
export abstract class OutgoingMessage extends EventEmitter {
  readonly writable = true;
  destroyed = false;
  headersSent = false;
  writableEnded = false;
  readonly #headers: Record<string, unknown> = {};
  readonly #chunks: Buffer[] = [];

  protected abstract transmit(content: { readonly body?: Body }): void;

  get closed(): boolean {
    return this.destroyed;
  }

  get finished(): boolean {
    return this.writableEnded;
  }

  get writableFinished(): boolean {
    return this.writableEnded;
  }

  setHeader(name: string, value: unknown): this {
    this.expectNoHeadersSent('set');
    validateHeaderName(name);
    validateHeaderValue(name, value as string);
    this.#headers[name.toLowerCase()] = value;
    return this;
  }

  appendHeader(name: string, value: unknown): this {
    const earlier = this.getHeader(name);
    return this.setHeader(name, earlier === undefined ? value : [earlier, value].flat());
  }

  setHeaders(headers: Headers | ReadonlyMap<string, unknown>): this {
    this.setPairs([...headers]);
    return this;
  }

  /** Replaces the earlier values of each name, and keeps all values that the list has for it. */
  protected setPairs(pairs: readonly (readonly [string, unknown])[]): void {
    const names = new Set<string>();
    for (const [name, value] of pairs) {
      const key = String(name).toLowerCase();
      if (names.has(key)) this.appendHeader(name, value);
      else this.setHeader(name, value);
      names.add(key);
    }
  }

  /** The headers as the receiver reads them. */
  protected get headerTexts(): Readonly<Record<string, string>> {
    return Object.fromEntries(
      Object.entries(this.#headers).map(([name, value]) => [
        name,
        Array.isArray(value) ? value.join(name === 'cookie' ? '; ' : ', ') : String(value),
      ]),
    );
  }

  getHeaderNames(): string[] {
    return Object.keys(this.#headers);
  }

  getHeader(name: string): unknown {
    return this.#headers[name.toLowerCase()];
  }

  getHeaders(): Readonly<Record<string, unknown>> {
    return { ...this.#headers };
  }

  hasHeader(name: string): boolean {
    return this.getHeader(name) !== undefined;
  }

  removeHeader(name: string): void {
    this.expectNoHeadersSent('remove');
    delete this.#headers[name.toLowerCase()];
  }

  flushHeaders(): void {
    this.headersSent = true;
  }

  write(...args: unknown[]): boolean {
    const bytes = chunkIn(args);
    const callback = callbackIn(args);
    if (this.writableEnded) {
      const error = codedError('ERR_STREAM_WRITE_AFTER_END', 'write after end');
      if (callback !== undefined) jobs.addTick(() => callback(error));
      if (!this.destroyed) jobs.addTick(() => this.emit('error', error));
      return false;
    }
    this.flushHeaders();
    this.#chunks.push(bytes);
    if (callback !== undefined) jobs.addTick(callback);
    return true;
  }

  end(...args: unknown[]): this {
    if (hasChunk(args) || (args[0] === '' && !this.writableEnded)) this.write(chunkIn(args));
    if (this.writableEnded) return this;
    this.flushHeaders();
    this.writableEnded = true;
    if (this.destroyed) return this;
    const callback = callbackIn(args);
    if (callback !== undefined) this.once('finish', callback);
    jobs.addTick(() => this.emit('finish'));
    const bytes = this.#announcedBytes();
    this.transmit(this.#chunks.length === 0 || !this.mayHaveBody ? {} : { body: bodyOf(bytes) });
    return this;
  }

  protected get mayHaveBody(): boolean {
    return true;
  }

  /** The receiver reads no more bytes than the header announces. */
  #announcedBytes(): Buffer {
    const bytes = Buffer.concat(this.#chunks);
    const length = Number(this.getHeader('content-length') ?? bytes.length);
    if (this.mayHaveBody && bytes.length < length) {
      throw new NotSimulated(
        `a body shorter than its content-length (${bytes.length} of ${length} bytes)`,
        'the receiver would wait for the rest',
      );
    }
    return bytes.subarray(0, length);
  }

  protected expectNoHeadersSent(verb: string): void {
    if (!this.headersSent) return;
    throw codedError(
      'ERR_HTTP_HEADERS_SENT',
      `Cannot ${verb} headers after they are sent to the client`,
    );
  }
}
