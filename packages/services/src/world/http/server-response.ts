import { connectionError } from '../connection.ts';
import { codedError } from '../coded-error.ts';
import type { HttpResponse } from './http-data.ts';
import { headerPairs, type IncomingMessage } from './http-message.ts';
import type { HttpSocket } from './http-socket.ts';
import { jobs } from '../jobs.ts';
import { OutgoingMessage } from './outgoing-message.ts';

/** A server's response to one request. */
export class ServerResponse extends OutgoingMessage {
  statusCode = 200;
  statusMessage = '';
  readonly req: IncomingMessage;
  readonly socket: HttpSocket;
  readonly #answer: (response: HttpResponse) => void;
  #sentStatus = 0;

  constructor(request: IncomingMessage, answer: (response: HttpResponse) => void) {
    super();
    this.req = request;
    this.socket = request.socket;
    this.#answer = answer;
    this.socket.on('close', this.#abandon);
  }

  writeHead(status: number, ...rest: unknown[]): this {
    this.expectNoHeadersSent('write');
    const code = Math.trunc(status);
    if (!(code >= 100 && code <= 999))
      throw codedError(
        'ERR_HTTP_INVALID_STATUS_CODE',
        `Invalid status code: ${status}`,
        RangeError,
      );
    this.setPairs(headerPairs(rest.find((one) => typeof one === 'object')));
    this.statusCode = this.#sentStatus = code;
    this.headersSent = true;
    return this;
  }

  override flushHeaders(): void {
    if (!this.headersSent) this.writeHead(this.statusCode);
  }

  override write(...args: unknown[]): boolean {
    this.socket.touch();
    return super.write(...args);
  }

  setTimeout(ms: number, listener?: () => void): this {
    if (listener !== undefined) this.on('timeout', listener);
    if (!this.writableEnded) this.socket.setTimeout(ms);
    return this;
  }

  destroy(): this {
    if (!this.destroyed) this.socket.destroy();
    return this;
  }

  protected override get mayHaveBody(): boolean {
    return this.req.method !== 'HEAD' && this.#sentStatus !== 204 && this.#sentStatus !== 304;
  }

  protected transmit(content: Pick<HttpResponse, 'body'>): void {
    if (this.socket.destroyed) return;
    const status = this.#sentStatus;
    const headers = this.headerTexts;
    this.socket.off('close', this.#abandon);
    this.req.markAnswered();
    this.#answer({
      status,
      ...(Object.keys(headers).length > 0 && { headers }),
      ...content,
    });
    jobs.addTick(() => {
      // Node.js drops a body that nobody reads.
      if (this.req.readableFlowing === null) this.req.resume();
      this.#close();
    });
  }

  readonly #abandon = (): void => {
    this.req.aborted = this.req.readable;
    if (this.req.aborted) this.req.emit('aborted');
    this.req.destroy(connectionError('ECONNRESET', 'aborted'));
    this.#close();
  };

  #close(): void {
    this.destroyed = true;
    this.emit('close');
  }
}
