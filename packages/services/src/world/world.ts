import { METHODS, STATUS_CODES } from 'node:http';
import type { NodeContext } from '@netsplit/simulator';
import { dateOn, performanceOn, temporalOn } from './clock.ts';
import { Connections } from './connections.ts';
import { consoleOf } from './console.ts';
import { fetchOver } from './fetch/fetch.ts';
import { Request } from './fetch/fetch-request.ts';
import { Response } from './fetch/fetch-response.ts';
import { FinalizationRegistry, WeakRef } from './garbage.ts';
import { HereOf } from './here.ts';
import { clientRequestOf } from './http/client-request.ts';
import { HttpClient, requestsOver } from './http/http-client.ts';
import { IncomingMessage } from './http/http-message.ts';
import { HttpServers } from './http/http-server.ts';
import { jobs } from './jobs.ts';
import { NAVIGATOR } from './machine.ts';
import { cryptoWith } from './modules/crypto.ts';
import { moduleFor } from './modules/modules.ts';
import { netOf } from './net.ts';
import { isPacket } from './packet-message.ts';
import { type Launch, processOf } from './process.ts';
import { NotSimulated, SimulatedPromise } from './promise.ts';
import { mathWith } from './random.ts';
import { ServerResponse } from './http/server-response.ts';
import { AbortController, abortSignalOn, EventTarget } from './signals.ts';
import { structuredClone } from './structured-clone.ts';
import { AsyncDisposableStack } from './syntax/async-disposable-stack.ts';
import { HELPERS, HELPERS_MODULE } from './syntax/esbuild-helpers.ts';
import { Timers } from './timers.ts';

type Callback = (...args: unknown[]) => unknown;

/** The environment of one service's code, in place of that of Node.js. */
export class World {
  readonly id: string;
  readonly timers: Timers;
  readonly here: HereOf;
  readonly net: object;
  readonly http: object;
  readonly crypto: Readonly<Record<string, unknown>>;
  readonly globals: ReturnType<typeof globalsOf>;
  readonly #connections: Connections;
  readonly #servers: HttpServers;

  constructor(context: NodeContext, launch: Launch) {
    this.id = context.id;
    this.timers = new Timers(context);
    this.here = new HereOf(context);
    this.#connections = new Connections(context, this.timers);
    this.#servers = new HttpServers(this.#connections, this.timers);
    const client = new HttpClient(this.#connections);
    this.net = netOf(this.#connections, this.timers);
    this.crypto = cryptoWith(() => context.draw(), dateOn(() => context.now()).now);
    this.http = {
      ...requestsOver(client, this.timers),
      Server: this.#servers.Server,
      createServer: (...args: unknown[]) => new this.#servers.Server(...args),
      IncomingMessage,
      ServerResponse,
      METHODS,
      STATUS_CODES,
    };
    this.globals = globalsOf(context, launch, this, client);
  }

  module(name: string): unknown {
    if (name === HELPERS_MODULE) return HELPERS;
    return name === 'here' ? { here: this.here } : moduleFor(name, this);
  }

  message(from: string, message: unknown): void {
    if (isPacket(message)) this.#connections.receive(from, message);
    else this.here.take(from, (message as { readonly message: unknown }).message);
  }

  request(request: unknown, respond: (response: unknown) => void): void {
    if (this.here.answers(request, respond)) return;
    const isTaken = this.#servers.take(clientRequestOf(request), respond);
    if (!isTaken) respond({ status: 0, body: 'ECONNREFUSED' });
  }

  /** Sends what the connections have queued in the present event. */
  flush(): void {
    this.#connections.flush();
  }
}

function globalsOf(
  context: NodeContext,
  launch: Launch,
  { timers, crypto }: World,
  client: HttpClient,
) {
  const clearTimeout = (which: unknown) => timers.clear(which);
  const own = {
    Promise: SimulatedPromise,
    queueMicrotask: (callback: () => void) => jobs.add(callback),
    setTimeout: (callback: Callback, ms?: number, ...args: unknown[]) =>
      timers.set('timeout', callback, ms, args),
    setInterval: (callback: Callback, ms?: number, ...args: unknown[]) =>
      timers.set('interval', callback, ms, args),
    setImmediate: (callback: Callback, ...args: unknown[]) =>
      timers.set('immediate', callback, 0, args),
    clearTimeout,
    clearInterval: clearTimeout,
    clearImmediate: clearTimeout,
    Date: dateOn(() => context.now()),
    // Some builds of Node.js lack it.
    Temporal: 'Temporal' in globalThis ? temporalOn(() => context.now()) : undefined,
    performance: performanceOn(context),
    Math: mathWith(() => context.draw()),
    structuredClone,
    crypto: crypto['webcrypto'],
    fetch: fetchOver(client, timers),
    Request,
    Response,
    EventTarget,
    AbortController,
    AbortSignal: abortSignalOn(timers),
    process: processOf(context, launch),
    navigator: NAVIGATOR,
    console: consoleOf(launch.print),
    AsyncDisposableStack,
    WebSocket: refused('WebSocket'),
    Worker: refused('Worker'),
    BroadcastChannel: refused('BroadcastChannel'),
    MessageChannel: refused('MessageChannel'),
    EventSource: refused('EventSource'),
    ReadableStream: refused('ReadableStream'),
    WritableStream: refused('WritableStream'),
    TransformStream: refused('TransformStream'),
    WeakRef,
    FinalizationRegistry,
    WebAssembly: undefined,
  };
  const globalObject = Object.create(globalThis, Object.getOwnPropertyDescriptors(own)) as object;
  const itself = { value: globalObject, writable: true, configurable: true };
  Object.defineProperties(globalObject, { globalThis: itself, global: itself });
  return Object.assign(own, { globalThis: globalObject, global: globalObject });
}

/** Returns a class that throws when it is used, and names itself. */
function refused(name: string): NewableFunction {
  return class {
    constructor() {
      throw new NotSimulated(name);
    }
  };
}

/** The names of all globals that replace those of Node.js. */
export const GLOBAL_NAMES = [
  'Promise',
  'queueMicrotask',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'clearImmediate',
  'Date',
  'Temporal',
  'performance',
  'Math',
  'structuredClone',
  'crypto',
  'fetch',
  'Request',
  'Response',
  'EventTarget',
  'AbortController',
  'AbortSignal',
  'process',
  'navigator',
  'console',
  'AsyncDisposableStack',
  'WebSocket',
  'Worker',
  'BroadcastChannel',
  'MessageChannel',
  'EventSource',
  'ReadableStream',
  'WritableStream',
  'TransformStream',
  'WeakRef',
  'FinalizationRegistry',
  'WebAssembly',
  'globalThis',
  'global',
] as const satisfies readonly (keyof ReturnType<typeof globalsOf>)[];
