import type { Operation, Value } from '@netsplit/checkers';
import * as z from 'zod';
import type { Draws } from '../draws.ts';
import { integerOf } from '../protocol/exact-json.ts';
import { type Body, type Request, shown } from '../protocol/message.ts';

/** A client's request, and the reply if one came in time. */
export interface Exchange {
  readonly client: string;
  readonly node: string;
  readonly request: Request;
  readonly reply?: Body;
  /** The node was down, so it never saw the request. */
  readonly wasDown?: boolean;
  readonly invokedAtMs: number;
  readonly endedAtMs: number;
  /** The event of the trace that ended it. */
  readonly event: number;
}

/** An entry of a history. */
export interface Call extends Exchange {
  readonly outcome: Operation['outcome'];
  /** It was made after the faults had ended and the cluster had time to recover. */
  readonly isFinal: boolean;
}

/** A reason why a program does not pass. */
export interface Finding {
  readonly verdict: 'invalid' | 'unknown';
  readonly why: string;
  readonly evidence?: readonly string[];
  /** A likely cause, and its cure. */
  readonly advice?: string;
  /** The event of the trace that shows it. */
  readonly event?: number | undefined;
  readonly lack?: Lack;
  /** Calls whose replies had to be current. A stale answer of a service may explain them. */
  readonly suspects?: readonly Call[];
}

/** Writes that are missing in the end. The faults of the run may explain them. */
export interface Lack {
  /** The nodes that lack them, unless a stale read cannot be the reason. */
  readonly nodes: readonly string[];
  /** Empty if the history does not tell which are missing. */
  readonly writes: readonly Call[];
  /** Advice for a program that does send its writes again. */
  readonly otherwise?: string;
  /** Advice for a program that uses a service, in place of that of the finding. */
  readonly withService?: string;
}

/** Sends a request. Returns the reply if the request succeeded. */
export type Ask = (request: Request) => Promise<Body | undefined>;

/** The requests and the checker of one test. It has state, so each test needs a new one. */
export interface Workload {
  /** For each type of request, the schema of its reply. */
  readonly replies: Readonly<Record<string, z.ZodType>>;
  /** For each type of request, the error codes that are results: "the key does not exist", for example. */
  readonly resultCodes?: Readonly<Record<string, readonly number[]>>;
  /** Default: 5 s. */
  readonly timeoutMs?: number;
  /** A request that each node gets after `init`. */
  readonly setup?: Request;
  /** Makes a client. The returned function performs its next operation. */
  client(ask: Ask, draws: Draws): () => Promise<unknown>;
  /** A write that one node gets after all other requests, so that no other node has read it by chance. */
  readonly lastWrite?: Request;
  /** Makes the final reads at one node. */
  readonly finish?: (ask: Ask) => Promise<unknown>;
  /** Whether even a final read may be stale. The services are then current at the end, so that they hide no write. */
  readonly allowsLag?: true;
  /** Checks a history whose replies fit their schemas. Undefined if it is right. */
  check(history: readonly Call[]): Finding | undefined;
  /** Doubts about a history that `check` has passed. */
  warnings?(history: readonly Call[]): string[];
  stableLatenciesMs?(history: readonly Call[]): number[];
}

export const anyValue = z.custom<Value>((value) => value !== undefined, 'is missing');

/** An integer of any size. */
export const integer = z.unknown().transform(integerOf).pipe(z.bigint('expected an integer'));

/** A list. Null counts as empty, because Go writes an empty slice so. */
export function listOf<Item>(item: z.ZodType<Item>): z.ZodType<Item[]> {
  return z
    .array(item)
    .nullable()
    .transform((items) => items ?? []);
}

export function ofType(history: readonly Call[], type: string): Call[] {
  return history.filter(({ request }) => request.type === type);
}

export function succeeded(history: readonly Call[], type: string): Call[] {
  return ofType(history, type).filter(({ outcome }) => outcome === 'ok');
}

/** Says why `read` cannot have seen the value of `write`, as the end of a sentence. Undefined if it can. */
export function whyUnreadable(write: Call | undefined, read: Call): string | undefined {
  if (write === undefined || write.invokedAtMs > read.endedAtMs) return 'no client had sent it';
  return write.outcome === 'fail' ? 'its request failed with a definite error' : undefined;
}

/** The cure for a write that took effect after a definite error. */
export const INDEFINITE_ERRORS =
  'If a write may still happen, for example after a timeout, answer error 0 or 13, or nothing.';

/** The history as if each write that got a definite error had timed out. */
export function withRefusalsOpen(history: readonly Call[]): Call[] {
  return history.map((call) =>
    call.outcome === 'fail' && call.reply !== undefined && call.request.type !== 'read'
      ? { ...call, outcome: 'info' }
      : call,
  );
}

/** A call as the checkers take it. */
export function operationOf<Input, Output>(
  call: Call,
  id: number,
  input: Input,
  output: Output,
): Operation<Input, Output> {
  const { client, outcome, invokedAtMs, endedAtMs } = call;
  return {
    id,
    process: client,
    input,
    outcome,
    invokedAt: invokedAtMs,
    ...(outcome !== 'info' && { returnedAt: endedAtMs }),
    ...(outcome === 'ok' && { output }),
  };
}

/** A violation with the calls that prove it. The viewer opens at the last one. */
export function invalid(
  why: string,
  calls: readonly (Exchange | undefined)[],
  more: readonly string[] = [],
): Finding {
  const known = [...new Set(calls)].filter((call) => call !== undefined);
  return {
    verdict: 'invalid',
    why,
    evidence: [...known.map(told), ...more],
    event: known.at(-1)?.event,
  };
}

/** An exchange in one line. */
export function told({
  client,
  node,
  request,
  reply,
  wasDown,
  invokedAtMs,
  endedAtMs,
  event,
}: Exchange): string {
  const silence = wasDown === true ? 'the node was down' : 'no reply';
  const end =
    reply === undefined ? silence : shown({ ...reply, msg_id: undefined, in_reply_to: undefined });
  const time = `${invokedAtMs.toFixed(0)}–${endedAtMs.toFixed(0)} ms`;
  return `#${event} (${time}) ${client} to ${node}: ${shown(request)} → ${end}`;
}
