import { NotSimulated, SimulatedPromise } from './promise.ts';
import { EventEmitter } from 'node:events';
import { isIP, isIPv4, isIPv6 } from 'node:net';
import { bodyOf, bytesOf } from './http/body.ts';
import { type Abortable, abortError, onAbort } from './abortable.ts';
import { callbackIn, chunkIn, type Done, hasChunk } from './chunk.ts';
import { codedError } from './coded-error.ts';
import { type Connection, connectionError } from './connection.ts';
import type { Connections } from './connections.ts';
import type { Body } from './http/http-data.ts';
import { jobs } from './jobs.ts';
import { Readable } from './readable.ts';
import type { Timeout, Timers } from './timers.ts';

type Listener = (...args: unknown[]) => void;

interface SocketOptions extends Abortable {
  readonly allowHalfOpen?: boolean;
  readonly timeout?: number;
}

/** Replaces `node:net`: streams of bytes to other services. */
export function netOf(connections: Connections, timers: Timers): object {
  class Socket extends Readable {
    allowHalfOpen: boolean;
    connecting = false;
    writableEnded = false;
    remoteAddress: string | undefined;
    remotePort: number | undefined;
    readonly writableLength = 0;
    bytesRead = 0;
    bytesWritten = 0;
    #connection: Connection | undefined;
    /** Callbacks of writes that wait for the connection. */
    readonly #waiting: Done[] = [];
    #idleMs: number;
    #idle: Timeout | undefined;

    constructor(given?: unknown) {
      super();
      const options = Object(given) as SocketOptions;
      this.allowHalfOpen = options.allowHalfOpen ?? false;
      this.#idleMs = options.timeout ?? 0;
      this.once(
        'close',
        onAbort(options, (error) => jobs.addTick(() => this.destroy(error))),
      );
    }

    get writable(): boolean {
      return !this.destroyed && !this.writableEnded;
    }

    get pending(): boolean {
      return this.#connection === undefined || this.connecting || this.destroyed;
    }

    get readyState(): string {
      if (this.connecting) return 'opening';
      if (this.readable) return this.writable ? 'open' : 'readOnly';
      return this.writable ? 'writeOnly' : 'closed';
    }

    connect(...args: unknown[]): this {
      const { host, port, listener } = targetOf(args);
      if (!Number.isInteger(port) || port < 0 || port > 65_535) {
        const message = `Port should be >= 0 and < 65536. Received ${port}`;
        throw codedError('ERR_SOCKET_BAD_PORT', message, RangeError);
      }
      if (listener !== undefined) this.once('connect', listener);
      this.reopen();
      this.writableEnded = false;
      this.connecting = true;
      this.adopt(connections.open(host, port), host, port);
      this.#touch();
      return this;
    }

    adopt(connection: Connection, host: string, port: number): void {
      this.#connection = connection;
      this.remoteAddress = host;
      this.remotePort = port;
      connection.listen({
        opened: () => {
          this.connecting = false;
          this.#touch();
          for (const action of this.#waiting.splice(0)) jobs.addTick(action);
          this.emit('connect');
          this.emit('ready');
        },
        part: (part) => {
          if ('path' in Object(part))
            throw new NotSimulated('serving HTTP with node:net', 'use createServer of node:http');
          this.#take(bytesOf(part as Body));
        },
        arrived: () => this.flow(),
        ended: () =>
          jobs.addTurn(() => {
            if (this.#connection !== connection) return;
            this.#take(null);
            this.flow();
          }),
        broken: (error) => this.destroy(error),
      });
    }

    write(...args: unknown[]): boolean {
      const bytes = chunkIn(args);
      const callback = callbackIn(args);
      const error = this.#whyNotWritable();
      if (callback !== undefined) this.#whenConnected((failure = error) => callback(failure));
      if (error !== undefined) {
        this.destroy(error);
        return false;
      }
      this.bytesWritten += bytes.length;
      this.#connection?.send(bodyOf(bytes));
      this.#touch();
      return true;
    }

    end(...args: unknown[]): this {
      if (hasChunk(args)) this.write(chunkIn(args));
      const callback = callbackIn(args);
      if (callback !== undefined) this.#whenConnected(callback);
      if (!this.writable) return this;
      this.writableEnded = true;
      this.#connection?.end();
      this.#whenConnected((error) => error ?? this.emit('finish'));
      return this.readableEnded ? this.destroy() : this;
    }

    /** As in TCP, the peer still gets what was written, and then the end. Only its further data is answered with a reset. */
    destroy(reason?: Error | null): this {
      const error = reason ?? undefined;
      if (this.destroyed) return this;
      const connection = this.#connection;
      connection?.listen({ part: () => connection.destroy(), ended() {}, broken() {} });
      if (this.connecting) connection?.destroy();
      else connection?.end();
      this.connecting = false;
      this.markDestroyed(error);
      for (const action of this.#waiting.splice(0))
        jobs.addTick(() => action(error ?? this.#whyNotWritable()));
      this.#idle?.close();
      jobs.addTick(() => {
        if (error !== undefined) this.emit('error', error);
        this.emit('close', error !== undefined);
      });
      return this;
    }

    [Symbol.asyncDispose](): Promise<void> {
      if (this.destroyed) return SimulatedPromise.resolve();
      return new SimulatedPromise((resolve) => {
        // Only the service's own listeners hear of the abort.
        this.on('error', () => {}).once('close', () => resolve());
        this.destroy(this.readableEnded ? null : abortError());
      });
    }

    resetAndDestroy(): this {
      this.#connection?.destroy();
      return this.destroy();
    }

    setTimeout(ms: number, listener?: () => void): this {
      this.#idleMs = ms;
      if (listener !== undefined) this.once('timeout', listener);
      this.#touch();
      return this;
    }

    cork(): void {}

    uncork(): void {}

    setNoDelay(): this {
      return this;
    }

    setKeepAlive(): this {
      return this;
    }

    ref(): this {
      return this;
    }

    unref(): this {
      return this;
    }

    protected afterEnd(): void {
      if (this.writableEnded) this.destroy();
      else if (!this.allowHalfOpen) this.end();
    }

    #take(bytes: Buffer | null): void {
      this.#touch();
      this.bytesRead += bytes?.length ?? 0;
      this.push(bytes);
    }

    #whenConnected(action: Done): void {
      if (this.connecting) this.#waiting.push(action);
      else jobs.addTick(action);
    }

    #whyNotWritable(): Error | undefined {
      if (this.writable) return undefined;
      if (!this.writableEnded)
        return codedError('ERR_STREAM_DESTROYED', 'Cannot call write after a stream was destroyed');
      return this.readableEnded
        ? connectionError('EPIPE', 'write')
        : codedError('ERR_STREAM_WRITE_AFTER_END', 'write after end');
    }

    #touch(): void {
      this.#idle?.close();
      if (this.#idleMs <= 0 || this.destroyed) return;
      this.#idle = timers.set('timeout', () => this.emit('timeout'), this.#idleMs);
    }
  }

  class Server extends EventEmitter {
    listening = false;
    maxConnections: number | undefined;
    #port = 0;
    #sockets = 0;
    readonly #allowHalfOpen: boolean | undefined;

    constructor(...args: unknown[]) {
      super();
      this.#allowHalfOpen = (Object(args[0]) as SocketOptions).allowHalfOpen;
      const listener = args.find((one) => typeof one === 'function');
      if (listener !== undefined) this.on('connection', listener as Listener);
    }

    listen(...args: unknown[]): this {
      const { port: wanted, listener } = targetOf(args);
      const port = connections.portFor(wanted);
      if (listener !== undefined) this.once('listening', listener);
      this.#port = port;
      const isFree = connections.listen(port, (connection) => {
        if (dropsConnection(this, this.#sockets, connection)) return;
        const socket = new Socket({ allowHalfOpen: this.#allowHalfOpen });
        socket.adopt(connection, connection.peer, connections.portFor(0));
        this.#sockets += 1;
        socket.once('close', () => {
          if (--this.#sockets === 0 && !this.listening) jobs.addTick(() => this.emit('close'));
        });
        this.emit('connection', socket);
      });
      jobs.addTick(() => {
        if (!isFree) this.emit('error', connectionError('EADDRINUSE', `listen on port ${port}:`));
        else this.emit('listening');
      });
      this.listening = isFree;
      closeOnAbort(this, args);
      return this;
    }

    address() {
      return { address: '::', family: 'IPv6', port: this.#port };
    }

    close(callback?: () => void): this {
      connections.close(this.#port);
      this.listening = false;
      if (callback !== undefined) this.once('close', callback);
      if (this.#sockets === 0) jobs.addTick(() => this.emit('close'));
      return this;
    }

    [Symbol.asyncDispose](): Promise<void> {
      return new SimulatedPromise((resolve) => this.close(resolve));
    }

    ref(): this {
      return this;
    }

    unref(): this {
      return this;
    }
  }

  const connect = (...args: unknown[]) => new Socket(args[0]).connect(...args);
  return {
    Socket,
    Server,
    connect,
    createConnection: connect,
    createServer: (...args: unknown[]) => new Server(...args),
    isIP,
    isIPv4,
    isIPv6,
  };
}

/** Closes a server when the signal in the arguments of `listen` aborts. */
export function closeOnAbort(
  server: EventEmitter & { close(): unknown },
  [options]: readonly unknown[],
): void {
  const stopListening = onAbort(Object(options) as Abortable, () => server.close());
  server.once('close', stopListening);
}

/** The host, port and listener in the arguments of `listen` or `connect`, in any of their forms. */
export function targetOf(args: readonly unknown[]) {
  const listener = args.find((one) => typeof one === 'function') as (() => void) | undefined;
  const [first, second] = args;
  const isRecord = typeof first === 'object' && first !== null;
  const options = isRecord ? (first as { port?: unknown; host?: unknown; path?: unknown }) : {};
  const port = Number(isRecord ? options.port : first);
  const host = isRecord ? options.host : second;
  return { port, host: typeof host === 'string' ? host : 'localhost', listener };
}

/** Closes a new connection if the server has `maxConnections` already. Returns whether it did. */
export function dropsConnection(
  server: EventEmitter & { readonly maxConnections: number | undefined },
  openCount: number,
  connection: Connection,
): boolean {
  if (openCount < (server.maxConnections ?? Infinity)) return false;
  connection.destroy();
  server.emit('drop', { remoteAddress: connection.peer });
  return true;
}
