import * as z from 'zod';

/**
 * The lines that Netsplit and a program exchange. Each is a JSON object; the program answers every line with one line.
 * `docs/guides/student/protocol.md` describes them for readers.
 */
export const PROTOCOL_VERSION = 1;

const name = z.string();
/** Any JSON value. It comes from `JSON.parse`, so only its presence is checked. */
const json = z.unknown().refine((value): boolean => value !== undefined, 'a value is missing');
const node = z.int().describe('The number of one life of a node. A restart gets a new number.');
const event = {
  node,
  nowMs: z.number().describe('The clock of the node.'),
  forget: z.array(z.int()).readonly().optional().describe('Lives that are over.'),
};

const line = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('hello'),
    protocol: z.literal(PROTOCOL_VERSION),
    lab: name,
    roles: z.array(name).readonly(),
  }),
  z.object({
    type: z.literal('start'),
    ...event,
    role: name,
    id: name,
    peers: z.array(name).readonly(),
    seed: z.uint32().describe('Seeds the random numbers of this life.'),
    asksDraws: z
      .literal(true)
      .optional()
      .describe('This life and its copies ask for each random number.'),
    disk: z.record(name, json).describe('The data that earlier lives left on the disk.'),
    damaged: z
      .array(name)
      .readonly()
      .optional()
      .describe('Further keys on the disk, whose values cannot be read: a crash tore them, say.'),
  }),
  z.object({ type: z.literal('message'), ...event, from: name, message: json }),
  z.object({ type: z.literal('timer'), ...event, name }),
  z.object({ type: z.literal('request'), ...event, id: name, request: json }),
  z.object({ type: z.literal('drawn'), value: z.uint32() }),
  z.object({ type: z.literal('state'), node }),
  z.object({ type: z.literal('copy'), node, of: node }),
  z.object({ type: z.literal('call'), name, args: z.array(json).readonly() }),
]);

/** A line to the program. */
export type Line = Readonly<z.output<typeof line>>;

const effect = z.discriminatedUnion('do', [
  z.strictObject({ do: z.literal('send'), to: name, message: json }),
  z.strictObject({ do: z.literal('broadcast'), message: json }),
  z.strictObject({ do: z.literal('timer'), name, delayMs: z.number() }),
  z.strictObject({ do: z.literal('cancel'), name }),
  z.strictObject({ do: z.literal('respond'), id: name, response: json }),
  z.strictObject({ do: z.literal('output'), kind: name, data: json }),
  z.strictObject({ do: z.literal('note'), text: z.string() }),
  z.strictObject({ do: z.literal('log'), text: z.string() }),
  z.strictObject({ do: z.literal('write'), key: name, value: z.unknown().optional() }),
  z.strictObject({ do: z.literal('sync') }),
]);

/** The program's code has failed: a handler threw, say. */
const failure = z.strictObject({
  message: z.string(),
  /** The language's own account of where it happened. */
  trace: z.string().optional(),
});

/** Each wrong effect costs the validator an error object, so the length is checked first. */
const MOST_EFFECTS = 100_000;
const effects = z.preprocess((value, context) => {
  if (Array.isArray(value) && value.length > MOST_EFFECTS)
    context.addIssue(`an event may have ${MOST_EFFECTS} effects`);
  return value;
}, z.array(effect));
const handled = z.strictObject({ effects: effects.default([]), error: failure.optional() });

/** The answers to lines of each type. */
export const answers = {
  hello: z.strictObject({
    protocol: z.literal(PROTOCOL_VERSION),
    /** Whether the program answers `copy`. Exhaustive tests and `explore` need it. */
    copies: z.boolean().default(false),
    /** Whether its nodes can ask for each random number, so that a search can try every choice. */
    asksDraws: z.boolean().default(false),
    /** Advice uses the names of the library for this language. */
    language: z.string().optional(),
  }),
  event: handled,
  eventWithDraws: handled.extend({ ask: z.literal('draw').optional() }),
  state: z.strictObject({ state: z.record(z.string(), json) }),
  copy: z.strictObject({}),
  call: z.union([z.strictObject({ result: json }), z.strictObject({ error: failure })]),
} as const;

export type AnswerType = keyof typeof answers;
export type Answer<Type extends AnswerType> = z.output<(typeof answers)[Type]>;

/** The protocol as a JSON Schema, with a definition for lines and one for each type of answer. */
export function protocolSchema(): object {
  const named = Object.entries(answers).map(([type, schema]) => [`${type}Answer`, schema] as const);
  const all = z.object({ line, ...Object.fromEntries(named) });
  const { $schema, properties = {} } = z.toJSONSchema(all, { io: 'input' });
  return {
    $schema,
    title: `The protocol between Netsplit and a program, version ${PROTOCOL_VERSION}`,
    anyOf: Object.keys(properties).map((key) => ({ $ref: `#/$defs/${key}` })),
    $defs: properties,
  };
}
