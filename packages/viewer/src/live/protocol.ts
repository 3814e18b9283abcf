import { faultSchema } from '@netsplit/simulator';
import * as z from 'zod';

/*
 * Messages between a page and its server over their socket, a JSON document in each frame. Every message
 * of a page is checked against these schemas first.
 */

/** Longest message from a page, in bytes. Only requests to a node and links can be long. */
export const LONGEST_FRAME = 1024 * 1024;
/** Most messages per second from a page. A held key repeats about thirty times per second. */
export const FRAMES_A_SECOND = 60;
/** Longest run for a single message, in virtual milliseconds, because a student's node may be slow. */
export const LONGEST_RUN_MS = 10_000;

const forkId = z.string().regex(/^[a-z]{1,4}$/);
const count = z.number().int().min(0).max(1e9);
const name = z.string().min(1).max(200);
/** (cause, index): the name of a pending event. */
const eventName = z.tuple([count, count]);

/** An action on a cluster. The server sets the time: a fault strikes now, whatever its `atMs`. */
export const liveChoiceSchema = z.discriminatedUnion('do', [
  z.strictObject({ do: z.enum(['take', 'drop', 'duplicate']), event: eventName }),
  z.strictObject({ do: z.literal('delay'), event: eventName, byMs: z.number().min(0).max(1e6) }),
  z.strictObject({ do: z.literal('request'), node: name, request: z.json() }),
  z.strictObject({ do: z.literal('fault'), fault: faultSchema }),
  z.strictObject({
    do: z.literal('run'),
    forMs: z.number().min(0).max(LONGEST_RUN_MS),
    events: count.optional(),
    seed: z.string().max(100).optional(),
  }),
  /** Makes a fork without changing the run. */
  z.strictObject({ do: z.literal('fork') }),
]);

/** An act in the editors of a game. `before` is the text that the page showed when the reader made the edit. */
const editorActSchema = z.discriminatedUnion('do', [
  z.strictObject({ do: z.enum(['cut', 'heal']) }),
  z.strictObject({
    do: z.literal('edit'),
    node: name,
    before: z.string(),
    edit: z.strictObject({ at: count, remove: count, insert: z.string() }),
  }),
]);

/** A message from a page to its server. */
export const pageWordSchema = z.discriminatedUnion('say', [
  /** The page has connected. `link` has the forks from its address. */
  z.strictObject({ say: z.literal('hello'), link: z.string().max(LONGEST_FRAME).optional() }),
  /** The position of the page's cursor. */
  z.strictObject({ say: z.literal('at'), fork: forkId, n: count }),
  /** Asks for the possible choices after event `n`. */
  z.strictObject({ say: z.literal('pending'), fork: forkId, n: count }),
  /** A choice after event `n` of a fork. At the end of the fork it continues the run; earlier, it makes another fork. */
  z.strictObject({ say: z.literal('choose'), fork: forkId, n: count, choice: liveChoiceSchema }),
  /** Continues a fork at its end. A cut makes no new fork here, so that all pages keep editing the same text. */
  z.strictObject({ say: z.literal('editor'), fork: forkId, act: editorActSchema }),
  /** Searches for a continuation that breaks this law, or any law. */
  z.strictObject({
    say: z.literal('ask'),
    fork: forkId,
    n: count,
    rule: z.string().max(1000).optional(),
  }),
  z.strictObject({ say: z.literal('stop-asking') }),
  z.strictObject({ say: z.literal('save'), fork: forkId, name }),
  /** Opens another run: a scenario, or a new cluster with a number of nodes. */
  z.strictObject({
    say: z.literal('begin'),
    scenario: name.optional(),
    nodes: count.max(100).optional(),
    seed: z.string().max(100).optional(),
  }),
]);

export type LiveChoice = z.infer<typeof liveChoiceSchema>;
export type EditorAct = z.infer<typeof editorActSchema>;
export type PageWord = z.infer<typeof pageWordSchema>;

/** The state of a lab's law at the end of a fork. */
export interface LawView {
  readonly rule: string;
  readonly tests: readonly string[];
  readonly reading: { readonly work: string; readonly section: string };
  readonly status: 'holds' | 'broken' | 'not checked';
  /** The violation, or the reason why the law is not checked here. */
  readonly why?: string;
  /** The event that broke it. */
  readonly n?: number;
}

/** A fork without its trace. */
export interface ForkView {
  readonly id: string;
  readonly parent?: string;
  /** The last event that the fork shares with its parent. */
  readonly after: number;
  readonly label: string;
  readonly events: number;
  /** Virtual milliseconds at its end. */
  readonly nowMs: number;
  readonly fingerprint: string;
  /** The fork cannot be continued: every choice in it makes another fork. */
  readonly isFixed: boolean;
  readonly laws: readonly LawView[];
  /** The error or endless loop that ended the run. */
  readonly end?: EndView;
  /** The game that a person plays in this fork. */
  readonly game?: GameView;
  readonly editors?: EditorsView;
  /** Why the fork's remaining choices are impossible after a change of the code. */
  readonly misfit?: string;
  /** The present result of a failed test in words, if it no longer fails in this run. */
  readonly outcome?: string;
  readonly story: readonly { readonly say: string; readonly n?: number }[];
}

/** A game, with its score at the end of a fork. */
export interface GameView {
  readonly goal: string;
  readonly state: 'open' | 'won' | 'lost';
  readonly say: string;
}

/** The editors of a game at the end of a fork. */
export interface EditorsView {
  readonly texts: readonly {
    readonly node: string;
    readonly text: string;
    readonly isUp: boolean;
  }[];
  readonly isCut: boolean;
}

/** How the code under test ended a run. */
export interface EndView {
  readonly sentence: string;
  readonly place?: string;
  readonly excerpt?: string;
  readonly cure?: string;
}

/** A pending event, as a page shows it. */
export interface PendingView {
  readonly event: readonly [cause: number, index: number];
  readonly kind: 'message' | 'timer' | 'request' | 'start' | 'other';
  readonly node: string;
  readonly from?: string;
  /** A short description: `AppendEntries(term 3)` or `election`. */
  readonly what: string;
  /** When it is due, in virtual milliseconds. */
  readonly atMs: number;
}

export interface NodeView {
  readonly id: string;
  readonly role: string;
  readonly isUp: boolean;
}

/** The possible choices after an event. */
export interface PendingList {
  readonly fork: string;
  readonly n: number;
  readonly nowMs: number;
  readonly events: readonly PendingView[];
  readonly nodes: readonly NodeView[];
}

/** A message from the server to its pages. */
export type ServerWord =
  /** The server shows a recorded trace at the path `trace`. Traces for comparison are at `trace-1` and so on. */
  | { readonly say: 'recorded'; readonly mayAct: boolean; readonly beside: readonly string[] }
  /** To the presenter's page, before all else: the address at which readers follow. */
  | { readonly say: 'class'; readonly url: string }
  /** The trace file has changed. */
  | { readonly say: 'changed' }
  | {
      readonly say: 'session';
      readonly lab: string;
      readonly title: string;
      /** `src`, `solution`. */
      readonly code: string;
      readonly codeHash: string;
      /** False for a reader's page, which only follows the presenter. */
      readonly mayAct: boolean;
      readonly scenarios: readonly { readonly id: string; readonly title: string }[];
      /** Example requests to the nodes of each role. */
      readonly requests: readonly {
        readonly role: string;
        readonly request: unknown;
        readonly named?: readonly string[];
      }[];
    }
  | { readonly say: 'forks'; readonly forks: readonly ForkView[]; readonly link: string }
  /** Text of a fork's trace from an offset, without the end line. */
  | { readonly say: 'trace'; readonly fork: string; readonly from: number; readonly text: string }
  | ({ readonly say: 'pending' } & PendingList)
  /** Moves the page's cursor to an event. */
  | { readonly say: 'go'; readonly fork: string; readonly n: number }
  /** The page's act in the editors was performed or refused. */
  | { readonly say: 'editor-done' }
  /** A text for the user. */
  | { readonly say: 'told'; readonly tone: 'word' | 'problem'; readonly text: string }
  | { readonly say: 'asking'; readonly states: number; readonly depth: number }
  | {
      readonly say: 'answer';
      readonly verdict: 'breaks' | 'holds';
      readonly text: string;
      /** The fork that the search began in, and the code that it ran. */
      readonly from: string;
      readonly codeHash: string;
      /** The fork with the run that the search found. */
      readonly fork?: string;
    };
