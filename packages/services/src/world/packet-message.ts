import { END, isEnd, type Packet } from './connection.ts';
import type { Body, HttpRequest, HttpResponse } from './http/http-data.ts';

/** The content of a part. JSON is parsed, so that a trace is readable. */
interface Content {
  readonly json?: unknown;
  readonly body?: Body;
}

/** A part of a stream in a message: `POST /orders`, `200`, `data` or `end`. */
interface Frame extends Content {
  readonly kind: string;
  readonly $aside?: { readonly headers?: HttpRequest['headers'] };
}

/**
 * A packet as a message of the simulated network. `$aside` has what only the connection needs: the sentences
 * of a trace leave it out.
 */
export interface PacketMessage extends Content {
  readonly kind: string;
  /** Several parts in one packet. */
  readonly parts?: readonly Frame[];
  readonly $aside: Omit<Packet, 'parts'> & {
    readonly headers?: HttpRequest['headers'];
    /** The packet has no part. */
    readonly empty?: true;
  };
}

export function isPacket(message: unknown): message is PacketMessage {
  return (message as Partial<PacketMessage>).$aside !== undefined;
}

export function messageOf({ parts = [], ...numbers }: Packet): PacketMessage {
  const [first, ...more] = parts.map(frameOf);
  if (first === undefined) return { kind: kindOf(numbers), $aside: { ...numbers, empty: true } };
  if (more.length > 0) return { kind: first.kind, parts: [first, ...more], $aside: numbers };
  return { ...first, $aside: { ...numbers, ...first.$aside } };
}

export function packetOf({ parts, ...frame }: PacketMessage): Packet {
  const { headers: _, empty, ...numbers } = frame.$aside;
  return empty === true ? numbers : { ...numbers, parts: (parts ?? [frame]).map(partOf) };
}

function kindOf({ reset, run, got = 0 }: Packet): string {
  if (reset !== undefined) return reset;
  if (run === undefined) return 'open';
  return got === 0 ? 'opened' : 'received';
}

function frameOf(part: unknown): Frame {
  if (isEnd(part)) return { kind: 'end' };
  const {
    method = 'GET',
    path,
    status,
    headers,
    body,
  } = Object(part) as Partial<HttpRequest & HttpResponse>;
  if (path === undefined && status === undefined) return { kind: 'data', body: part as Body };
  const kind = path === undefined ? String(status) : `${method} ${path}`;
  return { kind, ...contentOf(body), ...(headers && { $aside: { headers } }) };
}

function partOf({ kind, $aside, ...content }: Frame): unknown {
  if (kind === 'end') return END;
  const body = 'json' in content ? JSON.stringify(content.json) : content.body;
  if (kind === 'data') return body;
  const more = {
    ...($aside?.headers && { headers: $aside.headers }),
    ...(body !== undefined && { body }),
  };
  const space = kind.indexOf(' ');
  if (space === -1) return { status: Number(kind), ...more };
  return { method: kind.slice(0, space), path: kind.slice(space + 1), ...more };
}

function contentOf(body: Body | undefined): Content {
  if (body === undefined) return {};
  if (typeof body !== 'string' || !/^[[{]/.test(body)) return { body };
  try {
    const json: unknown = JSON.parse(body);
    // Only what comes out of it unchanged: neither spaces nor long numbers may be lost.
    return isAllowed(json) && JSON.stringify(json) === body ? { json } : { body };
  } catch {
    return { body };
  }
}

/** Levels of JSON in a message. The simulator refuses more than 100, with those of the message itself. */
const MOST_NESTED = 50;

/** Whether the simulator accepts a value in a message. Other bodies stay text. */
function isAllowed(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (depth === MOST_NESTED || Object.hasOwn(value, '__proto__')) return false;
  return Object.values(value).every((part) => isAllowed(part, depth + 1));
}
