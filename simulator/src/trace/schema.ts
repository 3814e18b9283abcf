import * as z from 'zod';
import { faultPlanSchema, faultSchema } from '../fault/fault.ts';
import type { Encoded } from '../state/encode.ts';
import type { Patch } from '../state/patch.ts';

/*
 * A trace records a run as JSON documents, one per line.
 *
 * The first line is the header. Then comes a line per event, in order, and a keyframe now and then.
 * Violations, if any, and the end line come last. Events are numbered from 1 (`n`). A message is
 * identified by the number of the event that sent it and its index there; its body is stored only at
 * that send.
 *
 * The schemas accept unknown fields, so that a newer netsplit can add some within a version. The reader
 * keeps them.
 */

/** The version of traces that this netsplit writes and reads. */
export const TRACE_VERSION = 1;

/**
 * Stands for the seed of a run whose nodes read the time and the random numbers of a search. With a real seed they read those of the
 * cluster, and may go another way; traces of earlier versions have one.
 */
export const AS_SEARCHED = 'as-searched';

const count = z.number().int().min(0);
const eventNumber = z.number().int().min(1);
/** Virtual microseconds since the cluster's start. */
const atUs = count;
const node = z.string();

export const headerSchema = z.object({
  netsplitTrace: z.literal(TRACE_VERSION),
  lab: z.string().optional(),
  /** The code that ran: `src`, `solution`, `mutant:…`. */
  subject: z.string().optional(),
  codeHash: z.string().optional(),
  seed: z.string(),
  /** The test or scenario to repeat for the same run. */
  origin: z.unknown().optional(),
  nodes: z
    .array(
      z.object({
        id: node.min(1),
        role: z.string().optional(),
        clock: z
          .object({ offsetMs: z.number().optional(), driftPpm: z.number().optional() })
          .optional(),
      }),
    )
    .min(1),
  network: z.unknown().optional(),
  /** What to draw of the nodes: `pictureOf` reads it. */
  picture: z.unknown().optional(),
  /** The kinds of request that expect no answer. */
  withoutAnswer: z.array(z.string()).readonly().optional(),
  faults: faultPlanSchema,
  /** The revision of the simulator that made the run. Default 1. */
  revision: count.optional(),
});

/** The effects of a handler, in order. `i` is the index of the pending event that the effect caused. */
export const effectSchema = z.discriminatedUnion('do', [
  z.object({
    do: z.literal('send'),
    to: node,
    message: z.unknown().optional(),
    /** The body is that of the event's previous send, as in a broadcast. */
    same: z.literal(true).optional(),
    /** Absent if the message was lost when it was sent. */
    i: count.optional(),
    lost: z.literal(true).optional(),
    /** Why the message was lost, unless by chance: a burst, a full queue, a rule or a liar's silence. */
    why: z.string().optional(),
    /** The corrupted message or the lie that arrives instead. */
    corrupted: z.unknown().optional(),
    /** The rule or lie that applied, by its index among the faults. */
    rule: count.optional(),
    /** The index of a second delivery. */
    copy: count.optional(),
  }),
  /**
   * `dueMs` is in the cluster's time, estimated when the timer is set. It is absent while the node's
   * clock is frozen.
   */
  z.object({
    do: z.literal('timer'),
    name: z.string(),
    dueMs: z.number().optional(),
    /** The due time on the node's own clock, if that differs from the cluster's. */
    localDueMs: z.number().optional(),
    i: count.optional(),
  }),
  z.object({ do: z.literal('cancel'), name: z.string() }),
  z.object({ do: z.literal('respond'), id: z.string(), response: z.unknown().optional() }),
  z.object({ do: z.literal('output'), kind: z.string(), data: z.unknown().optional() }),
  z.object({ do: z.literal('note'), text: z.string() }),
  z.object({ do: z.literal('log'), text: z.string() }),
  z.object({
    do: z.literal('write'),
    key: z.string(),
    /** Absent if the key was deleted. */
    value: z.unknown().optional(),
    /** The disk was full, and the write threw an error. */
    refused: z.literal('full').optional(),
    /** A misdirected write: the key it really went to, or null if it was lost. */
    landed: z.string().nullable().optional(),
  }),
  z.object({ do: z.literal('sync'), i: count.optional() }),
]);

const encoded = z.unknown() as unknown as z.ZodType<Encoded>;
const patchSchema = z.array(
  z.array(z.unknown()).min(1).max(2).refine(hasPath, 'a change is [path, value] or [path]'),
) as unknown as z.ZodType<Patch>;

const diskSchema = z.object({
  /**
   * The keys of unsynced writes that survived a crash, and of those that were lost, in the order of the
   * writes.
   */
  kept: z.array(z.string()).optional(),
  lost: z.array(z.string()).optional(),
  /** A damaged value: its text around the damage, before (if there was any) and after. */
  harmed: z
    .object({
      key: z.string(),
      before: z.string().optional(),
      after: z.string(),
      /** The text is no longer JSON. */
      unreadable: z.literal(true).optional(),
    })
    .optional(),
});

/** The message was duplicated by hand. It arrives once more, as consequence 0 of this event. */
const again = z.literal(true).optional();

const common = {
  n: eventNumber,
  t: atUs,
  /**
   * When the event reached its node, if it had to wait there because the node was paused, busy or
   * syncing.
   */
  arrived: atUs.optional(),
  /** The time on the node's own clock, in microseconds, if it differs from the cluster's. */
  local: z.number().int().optional(),
  /** Empty for events of the whole cluster. */
  node,
  /**
   * The event that caused this one (0 for input from outside), and the index among its consequences.
   */
  cause: z.tuple([count, count]),
  effects: z.array(effectSchema).optional(),
  /** The changes in the node's fields. */
  state: patchSchema.optional(),
  /** The effect of a fault on the node's disk. Empty if there was nothing to damage. */
  disk: diskSchema.optional(),
  /** The node stopped at this uncaught disk error. */
  stopped: z.string().optional(),
  /** The node crashed inside this handler, after so many effects. */
  crashedAfter: count.optional(),
  /** The handler failed with this message, which ended the run. */
  error: z.string().optional(),
  /** A description from another tool's log, shown instead of our own sentence. */
  words: z.string().optional(),
};

export const eventSchema = z.discriminatedUnion('kind', [
  z.object({ ...common, kind: z.literal('start'), incarnation: count }),
  z.object({ ...common, kind: z.literal('message'), from: node, again }),
  z.object({ ...common, kind: z.literal('timer'), timer: z.string() }),
  z.object({
    ...common,
    kind: z.literal('request'),
    id: z.string(),
    request: z.unknown().optional(),
    client: z.string().optional(),
    operation: z.string().optional(),
  }),
  /** A client's request timed out. */
  z.object({
    ...common,
    kind: z.literal('timeout'),
    request: z.string(),
    client: z.string(),
    operation: z.string(),
  }),
  /** A message (`from`) or a client's request (`request`) that was due and did not arrive. */
  z.object({
    ...common,
    kind: z.literal('drop'),
    from: node.optional(),
    request: z.string().optional(),
    client: z.string().optional(),
    operation: z.string().optional(),
    why: z.string(),
    again,
  }),
  z.object({
    ...common,
    kind: z.literal('fault'),
    /** The fault's index in the header. Faults injected later have higher ones. */
    fault: count,
    phase: z.enum(['begin', 'end']),
    /** The fault itself, if it is not in the header. */
    record: faultSchema.optional(),
  }),
  /** A sync ended. Effects that waited for it happen now. */
  z.object({ ...common, kind: z.literal('sync') }),
]);

export const keyframeSchema = z.object({
  keyframe: eventNumber,
  /** The fields of every node after that event. Null while a node is down. */
  state: z.record(z.string(), z.record(z.string(), encoded).nullable()),
});

export const violationSchema = z.object({
  n: eventNumber,
  rule: z.string(),
  message: z.string(),
  reading: z.object({ work: z.string(), section: z.string() }).optional(),
  /** No rule was violated: the run reached the limit of its events or its time. */
  isLimit: z.literal(true).optional(),
  /** The run did not reach a goal in time. `rule` is the goal, and `n` the event to look at first. */
  isStall: z.literal(true).optional(),
  /** `rule` is only the title of the test: the failed check names no rule. */
  isTitle: z.literal(true).optional(),
  /** The cause in one sentence, as the failure report says it. */
  conclusion: z.string().optional(),
  /** The advice of the failure report. */
  advice: z.string().optional(),
  /** The requests that the test used only as random numbers, to steer its scene. */
  steering: z.array(z.string()).optional(),
  /** The events that the failure report lists, with its sentences for them. */
  reported: z.array(z.object({ n: count, sentence: z.string() })).optional(),
});
export const violationLineSchema = z.object({ violation: violationSchema });

/** A client operation that the events do not fully describe. */
const untracedSchema = z.object({
  operation: z.string(),
  client: z.string(),
  /** When the client began the operation. */
  invoked: atUs,
  /** The client gave up. A later answer did not count. */
  gaveUp: z.literal(true).optional(),
  /** The request, if none of its attempts reached a node. */
  request: z.unknown().optional(),
});

export const endSchema = z.object({
  end: count,
  t: atUs,
  fingerprint: z.string(),
  reason: z.string(),
  /** Operations without an answer to their first attempt. Absent in traces of older versions. */
  operations: z.array(untracedSchema).optional(),
  /** A scenario's story: sentences in order, each with the event that it is about. */
  story: z.array(z.object({ say: z.string(), n: eventNumber.optional() })).optional(),
});

/** The first line of a trace: the cluster, its code and its faults. */
export type TraceHeader = z.infer<typeof headerSchema>;
export type RecordedEffect = z.infer<typeof effectSchema>;
export type RecordedEvent = z.infer<typeof eventSchema>;
/** The state of all nodes after an event. Readers can start here instead of at the first event. */
export type Keyframe = z.infer<typeof keyframeSchema>;
/** A violated property, and the event that violated it. */
export type TraceViolation = z.infer<typeof violationSchema>;
export type UntracedOperation = z.infer<typeof untracedSchema>;
/**
 * The last line of a complete trace: the last event, the run's fingerprint, and the reason for its end.
 */
export type TraceEnd = z.infer<typeof endSchema>;

function hasPath(entry: readonly unknown[]): boolean {
  return Array.isArray(entry[0]) && entry[0].every(isStep) && entry[0].length > 0;
}

function isStep(step: unknown): boolean {
  if (typeof step === 'string' || typeof step === 'number') return true;
  return typeof step === 'object' && step !== null && ('key' in step || 'member' in step);
}
