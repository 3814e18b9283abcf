// The protocol between the grader and the jail: lines of JSON in frames. Types and a few limits only. The
// jail may be hostile, so its lines are validated.

/** Data that a handler can read without asking, and options of the reply. */
export type HandlerInput = readonly [
  /** Null if the node must ask, because reading has an effect. */
  nowMs: number | null,
  /** The next random numbers; null if the node must ask for each. */
  draws: readonly number[] | null,
  isDiskFull: 0 | 1,
  /** 1: report whether the fields are plain data; 2: send them. */
  state: 0 | 1 | 2,
  /** Whether to send output. */
  keepsOutput: 0 | 1,
];

/** Lines from the grader. The reply repeats the `tag`; `node` is a number that the grader assigns. */
export type Command =
  | readonly [tag: number, op: 'load', node: 0, input: null, filename: string, code: string]
  | readonly [
      tag: number,
      op: 'start',
      node: number,
      input: HandlerInput,
      classIndex: number,
      cluster: number,
      position: number,
    ]
  /** The names of a cluster's nodes, sent once. */
  | readonly [tag: number, op: 'cluster', cluster: number, input: null, names: readonly string[]]
  | readonly [
      tag: number,
      op: 'message',
      node: number,
      input: HandlerInput,
      from: string,
      body: unknown,
    ]
  | readonly [tag: number, op: 'timer', node: number, input: HandlerInput, name: string]
  | readonly [
      tag: number,
      op: 'request',
      node: number,
      input: HandlerInput,
      id: string,
      body: unknown,
    ]
  | readonly [tag: number, op: 'copy', node: number, input: null, from: number]
  | readonly [tag: number, op: 'release', node: 0, input: null, nodes: readonly number[]]
  | readonly [tag: number, op: 'release-all', node: 0, input: null]
  | readonly [tag: number, op: 'state', node: number, input: null, how: 1 | 2]
  | readonly [
      tag: number,
      op: 'call',
      node: 0,
      input: null,
      index: number,
      args: readonly unknown[],
    ]
  | Answer;

export type Answer =
  | readonly [tag: number, op: 'answer', node: 0, input: null, is: 'value', value?: unknown]
  | readonly [
      tag: number,
      op: 'answer',
      node: 0,
      input: null,
      is: 'error',
      error: readonly [name: string, message: string],
    ];

export type Effect =
  | readonly ['send', to: string, message: unknown]
  | readonly ['all', message: unknown]
  | readonly ['timer', name: string, delayMs: number]
  | readonly ['cancel', name: string | null]
  | readonly ['respond', id: string, response: unknown]
  | readonly ['output', kind: string, data: unknown]
  | readonly ['note', text: string]
  | readonly ['log', text: string]
  | readonly ['write', key: string, value?: unknown]
  | readonly ['sync'];

/** A handler's questions while it runs. */
export type Question =
  | readonly ['now']
  | readonly ['draw', count: number]
  | readonly ['read', key: string]
  | readonly ['keys']
  /** An effect that may be refused. */
  | readonly ['try', effect: Effect];

/** A thrown value: an Error's words, or a description. */
export type Thrown = readonly [
  isError: 0 | 1,
  name: string,
  message: string,
  stack: string,
  described: string,
];

export type StateReply =
  | readonly ['plain', values: number]
  | readonly ['fields', encoded: unknown]
  | readonly ['refused', path: string, message: string];

/** Lines from the jail. */
export type Reply =
  | readonly [
      tag: number,
      is: 'done',
      effects: readonly Effect[],
      drawn: number,
      thrown: Thrown | null,
      state: StateReply | null,
    ]
  | readonly [tag: number, is: 'ask', effects: readonly Effect[], drawn: number, question: Question]
  | readonly [tag: number, is: 'value', value: unknown]
  | readonly [tag: number, is: 'threw', thrown: Thrown];

/** A frame has its length in four bytes, little-endian, followed by the lines. */
export const FRAME_HEADER = 4;
/** Largest frame. Honest nodes stay far below: a message of a megabyte is a mistake in itself. */
export const MOST_FRAME_BYTES = 16 * 1024 * 1024;
