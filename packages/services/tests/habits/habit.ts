/** The body of an async function, and what it gives in Node.js 26: its result, else `seen`, or the code or name of its error. */
export type Habit = readonly [name: string, body: string, result: unknown];

/** The names that a body can use. */
export const PRELUDE = `
  import { AsyncResource } from 'node:async_hooks';
  import events, { EventEmitter, once } from 'node:events';
  import crypto from 'node:crypto';
  import channels from 'node:diagnostics_channel';
  import dns from 'node:dns';
  import http from 'node:http';
  import net from 'node:net';
  import os from 'node:os';
  import Stream from 'node:stream';
  import consumers from 'node:stream/consumers';
  import timers from 'node:timers';
  import { setImmediate as turn, setInterval as every, setTimeout as sleep } from 'node:timers/promises';
  import util from 'node:util';
  import zlib from 'node:zlib';
  const host = '127.0.0.1';
  const listen = async (server) => (await once(server.listen(0, host), 'listening'), server.address().port);
  const serve = async (handler) => 'http://' + host + ':' + (await listen(http.createServer(handler)));
  const dial = async (...args) => net.connect(await listen(net.createServer(...args)), host);
  const read = async (stream) => { let text = ''; for await (const chunk of stream) text += chunk; return text; };
  const answer = async (request) => (await once(request, 'response'))[0];
  const text = async (...args) => (await fetch(...args)).text();
  const seen = [];
  const see = (what) => () => seen.push(what);
`;
