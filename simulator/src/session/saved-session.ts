import * as z from 'zod';
import { faultPlanSchema, faultSchema } from '../fault/fault.ts';
import type { NetworkConditions } from '../network/conditions.ts';
import type { Distribution } from '../random/distribution.ts';

/** The version of saved sessions that this netsplit writes and reads. */
export const SESSION_VERSION = 1;

const count = z.number().int().min(0);
const name = z.string().min(1);

/**
 * A pending event: its name (cause and index) and its description. A replay compares the description,
 * to notice that the code has changed.
 */
const choosable = z.strictObject({
  name: z.tuple([count, count]),
  kind: z.enum([
    'start',
    'message',
    'timer',
    'request',
    'sync',
    'fault-begin',
    'fault-end',
    'timeout',
  ]),
  node: z.string(),
  /** The sender of a message. */
  from: z.string().optional(),
  /** The name of a timer or a request, or the kind of a message. Older sessions lack the kind. */
  of: z.string().optional(),
});

/** Validates one choice of a saved session. */
export const sessionChoiceSchema = z.discriminatedUnion('do', [
  /** Lets the event happen: a message arrives, a timer fires, a node starts. */
  z.strictObject({ do: z.literal('take'), event: choosable }),
  /** Delivers a message now, and once more later. */
  z.strictObject({ do: z.literal('duplicate'), event: choosable }),
  /** Drops a message. */
  z.strictObject({ do: z.literal('drop'), event: choosable }),
  /** Makes a message or a request due later. */
  z.strictObject({ do: z.literal('delay'), event: choosable, byMs: z.number().min(0) }),
  /** Sends a client's request to a node, now or later. It is then pending. */
  z.strictObject({
    do: z.literal('request'),
    node: name,
    request: z.json(),
    atMs: z.number().min(0).optional(),
  }),
  /**
   * Injects a fault. If it is due, it begins at once. With `inTurn` it begins after the events that are
   * due before it.
   */
  z.strictObject({
    do: z.literal('fault'),
    fault: faultSchema,
    inTurn: z.literal(true).optional(),
  }),
  /**
   * Lets events happen by themselves, earliest first, for `forMs` or until `events` of them have
   * happened. With a `seed`, all later random numbers are drawn from it.
   */
  z.strictObject({
    do: z.literal('run'),
    forMs: z.number().min(0),
    events: count.optional(),
    seed: z.string().optional(),
  }),
]);

/** Validates a saved session. */
export const savedSessionSchema = z.strictObject({
  netsplitSession: z.literal(SESSION_VERSION),
  /** A title for readers. */
  title: z.string().optional(),
  lab: z.string().optional(),
  /** The hash of the code that the session ran on. */
  codeHash: z.string().optional(),
  seed: z.string(),
  nodes: z.array(
    z.strictObject({
      id: name,
      role: z.string().optional(),
      clock: z.json().optional(),
    }),
  ),
  network: z
    .unknown()
    .refine((value) => value !== null, 'is null')
    .optional(),
  syncMs: z.unknown().optional(),
  faults: faultPlanSchema,
  choices: z.array(sessionChoiceSchema),
  /** The number of events, and the fingerprint at the end. */
  events: count,
  fingerprint: z.string(),
  /** The rule that the saved run had broken, or the error that had ended it. */
  broke: z.string().optional(),
});

/** One choice of a session. */
export type SessionChoice = z.infer<typeof sessionChoiceSchema>;
/** A pending event in a saved session: its name and its description. */
export type Choosable = z.infer<typeof choosable>;

/** A manual session as plain JSON: its initial conditions and its choices. */
export interface SavedSession extends z.infer<typeof savedSessionSchema> {
  readonly network?: NetworkConditions;
  readonly syncMs?: Distribution;
}

/** The text is no saved session, or this netsplit cannot read it. */
export class SessionUnreadable extends Error {
  override readonly name = 'SessionUnreadable';
}

/**
 * Reads a saved session.
 *
 * @throws {SessionUnreadable} with the problem and its place
 */
export function readSession(text: string): SavedSession {
  let json: unknown;
  try {
    json = JSON.parse(text.replace(/^\uFEFF/, ''));
  } catch (error) {
    throw new SessionUnreadable(
      `this is no saved session: it is not JSON (${(error as Error).message})`,
    );
  }
  const version = (json as { netsplitSession?: unknown } | null)?.netsplitSession;
  if (version !== SESSION_VERSION) {
    throw new SessionUnreadable(
      version === undefined
        ? 'this is no saved session: it has no field netsplitSession'
        : `this session has version ${JSON.stringify(version)}, but this netsplit reads version ${SESSION_VERSION}`,
    );
  }
  const read = savedSessionSchema.safeParse(json);
  if (read.success) return read.data as SavedSession;
  const [problem] = read.error.issues;
  throw new SessionUnreadable(
    `this saved session is damaged: ${problem?.path.join('.') ?? ''}: ${problem?.message ?? ''}`,
  );
}
