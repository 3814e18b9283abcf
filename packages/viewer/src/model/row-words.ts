import {
  brief,
  headline,
  nameOf,
  onlySteers,
  type Trace,
  type TraceEvent,
} from '@netsplit/simulator/trace';
import { fewWords, isCommand } from './few-words.ts';
import { mayBeRole, roleOf } from './picture/role.ts';
import { shorten } from './shorten.ts';

/** The text of an event's row in the list. */
export interface RowWords {
  readonly text: string;
  /** Whether the event ended in a crash, changed a role or had an output. Such rows stand out. */
  readonly isNews: boolean;
}

const LONGEST = 32;

const HANDLERS: Partial<Record<TraceEvent['kind'], string>> = {
  start: 'onStart',
  message: 'onMessage',
  timer: 'onTimer',
  request: 'onRequest',
};

const known = new WeakMap<TraceEvent, RowWords>();

/**
 * A row's text: a crash, a new role, or else an output, or else the kind of event. The event's sentence has the
 * details.
 */
export function rowWords(event: TraceEvent, trace: Trace): RowWords {
  let words = known.get(event);
  if (words === undefined) {
    const news =
      event.words === undefined
        ? (crashIn(event) ?? newRole(event, trace) ?? outputOf(event, trace))
        : undefined;
    words = { text: news ?? plainWords(event, trace), isNews: news !== undefined };
    known.set(event, words);
  }
  return words;
}

function crashIn({ node, kind, crashedAfter }: TraceEvent): string | undefined {
  if (crashedAfter === undefined) return undefined;
  return `${node} crashed in ${HANDLERS[kind] ?? 'a handler'}`;
}

/** `s5 becomes leader of term 2`, or `s5 begins a pre-vote`; undefined if the event did not change the node's role. */
function newRole(event: TraceEvent, trace: Trace): string | undefined {
  if (event.kind === 'start' || event.state === undefined) return undefined;
  // Reading whole states is slow, so the change is read first.
  if (!event.state.some(([path, value]) => mayBeRole(String(path.at(-1)), value))) return undefined;
  const before = trace.stateAt(event.n - 1).get(event.node);
  const after = trace.stateAt(event.n).get(event.node);
  if (before === undefined || before === null || after === undefined || after === null) {
    return undefined;
  }
  const { word, isLeading, term, termWord } = roleOf(after);
  if (word === undefined || word === roleOf(before).word) return undefined;
  if (word === 'pre-vote') return `${event.node} begins a pre-vote`;
  const ofTerm = isLeading && term !== undefined ? ` of ${termWord} ${term}` : '';
  return `${event.node} becomes ${word}${ofTerm}`;
}

/**
 * The event's last output of the kind that it begins with: an earlier one may describe a state that is over. If the event violated a property, the output that best matches the violation's
 * message.
 */
function outputOf({ n, node, effects }: TraceEvent, { violations }: Trace): string | undefined {
  const outputs = effects.filter((effect) => effect.do === 'output');
  const blame = violations.find((violation) => violation.n === n)?.message ?? '';
  const [best] = outputs
    .map((one) => ({ ...one, share: shareIn(blame, [one.kind, ...leavesOf(one.data)]) }))
    .toSorted((one, other) => other.share - one.share);
  const output = best?.share === 0 ? outputs.findLast(({ kind }) => kind === best.kind) : best;
  return output && `${node} ${outputWords(output)}`;
}

/**
 * An output in few words: a command or a sentence first, and strings without the names of their fields, as in
 * `believes m2, suspect, incarnation 0`.
 */
export function outputWords({
  kind,
  data,
}: {
  readonly kind: string;
  readonly data?: unknown;
}): string {
  if (typeof data !== 'object' || data === null || Array.isArray(data)) {
    return `${kind} ${brief(data, 1)}`;
  }
  const fields = Object.entries(data);
  const subjects = fields.filter(([, value]) => isSubject(value));
  const others = fields
    .filter(([, value]) => !isSubject(value))
    .map(([name, value]) =>
      typeof value === 'string' && !/^(from|to)$/.test(name)
        ? shorten(value, LONGEST)
        : `${name} ${brief(value, 1)}`,
    );
  return `${kind} ${[...subjects.map(([, value]) => fewWords(value)), ...others].join(', ')}`;
}

/** Whether a value is the subject of an output: a command, or a text of several words. Other values are details. */
function isSubject(value: unknown): boolean {
  return typeof value === 'string' ? /\s/.test(value) : isCommand(value);
}

/** The share of these words that occur in a message, from 0 to 1. */
function shareIn(message: string, words: readonly string[]): number {
  const found = new Set(message.match(/[\w-]+/g) ?? []);
  return words.filter((word) => found.has(word)).length / words.length;
}

function leavesOf(value: unknown): string[] {
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(leavesOf);
  return [String(value)];
}

function plainWords(event: TraceEvent, trace: Trace): string {
  if (event.words !== undefined) return event.words;
  if (event.kind === 'request') {
    if (onlySteers(event.id, trace)) return 'only steers the test';
    return `${event.node} was asked ${fewWords(event.request)}`;
  }
  if (event.kind === 'timer') return `${event.node} timer ${event.timer}`;
  if (event.kind === 'message') return `${event.from} → ${event.node} ${nameOf(event.message)}`;
  if (event.kind === 'drop' && event.from !== undefined && event.from !== '') {
    return `${event.from} → ${event.node} ${nameOf(event.message)} lost`;
  }
  return headline(event, trace);
}
