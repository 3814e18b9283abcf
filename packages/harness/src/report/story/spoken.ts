import { changesOf, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import { isLostSend } from '../events/loss.ts';
import { holds } from '../words/values.ts';

/** How many earlier events are searched for a change. */
const FAR_BACK = 2000;
/** Shorter words occur in too many field names. */
const SHORTEST_WORD = 4;

/**
 * Finds events that explain a sentence: the last in which a node changed a field or set a timer that the sentence mentions, and
 * the first in which it got a message with a number from the sentence, as in `term 2`.
 *
 * @param limits.before the event before which to search
 * @param limits.nodes the nodes whose events count
 */
export function lastChangesOf(
  sentence: string,
  { before, nodes }: { readonly before: number; readonly nodes: readonly NodeId[] },
  trace: Trace,
): readonly TraceEvent[] {
  const words = new Set((sentence.match(/[A-Za-z]+|\d+/g) ?? []).map((word) => word.toLowerCase()));
  const end = trace.positionOf(before);
  const recent = trace.events.slice(Math.max(0, end - FAR_BACK), end);
  return nodes.flatMap((node) => {
    const own = recent.filter(
      (event) => event.node === node && event.kind !== 'drop' && event.kind !== 'fault',
    );
    return [
      ...lastFieldChanges(own, words, trace),
      ...(speaksOfTimers(sentence) ? own.filter((event) => setsTimer(event, words)).slice(-2) : []),
      ...numbersIn(sentence).flatMap(([name, value]) => {
        const first = own.find(
          (event) => event.kind === 'message' && has(event.message, name, value),
        );
        return first === undefined ? [] : [first];
      }),
    ];
  });
}

/**
 * Losses of what a sentence quotes: for `p2 delivered 'b' of p1 before 'a'`, the event in which p1's message with `a` to the node of
 * `end` was lost for the first time.
 */
export function lossesOf(sentence: string, end: TraceEvent, trace: Trace): readonly TraceEvent[] {
  const quoted = [...sentence.matchAll(/(?<!\w)'([^']+)'(?!\w)/g)].map(([, text = '']) => text);
  const before = trace.events.slice(0, trace.positionOf(end.n));
  return [...new Set(quoted)].flatMap((text) => {
    const lost = before.find((event) =>
      event.kind === 'drop'
        ? event.node === end.node && holds(event.message, text)
        : event.effects.some(
            (effect) => isLostSend(effect) && effect.to === end.node && holds(effect.message, text),
          ),
    );
    return lost === undefined ? [] : [lost];
  });
}

/** Whether a sentence mentions timers. Its report then tells which events set them. */
export function speaksOfTimers(sentence: string): boolean {
  return /\b[Tt]imers?\b/.test(sentence);
}

/** The last change of each field that a sentence mentions: if possible, the last change to a value that is in the sentence. */
function lastFieldChanges(
  own: readonly TraceEvent[],
  words: ReadonlySet<string>,
  trace: Trace,
): readonly TraceEvent[] {
  const latest = new Map<string, { readonly event: TraceEvent; readonly isQuoted: boolean }>();
  for (const event of own.toReversed()) {
    if (event.kind === 'start') break;
    for (const [path] of event.state ?? []) {
      const field = path.at(-1);
      if (typeof field !== 'string' || path.some((step) => typeof step === 'number')) continue;
      if (latest.get(field)?.isQuoted === true || !isSpokenOf(field, words)) continue;
      const after = changesOf(event, trace).find(({ label }) => label.endsWith(field))?.after;
      const isQuoted = words.has(String(after).toLowerCase());
      if (isQuoted || !latest.has(field)) latest.set(field, { event, isQuoted });
    }
  }
  return [...latest.values()].map(({ event }) => event);
}

/** Whether a sentence mentions a field: `in term 2` mentions `currentTerm`, and `votes for s7` mentions `votedFor`. */
function isSpokenOf(field: string, words: ReadonlySet<string>): boolean {
  const parts = (field.match(/[A-Za-z][a-z]*/g) ?? []).map((part) => part.toLowerCase());
  return parts.some(
    (part) => part.length >= SHORTEST_WORD && [...words].some((word) => haveOneStem(part, word)),
  );
}

function haveOneStem(one: string, other: string): boolean {
  if (one === other) return true;
  const stem = (word: string): string => word.replace(/(es|ed|e|s|ing)$/, '');
  return stem(one) === stem(other) && stem(one).length >= SHORTEST_WORD - 1;
}

function setsTimer({ effects }: TraceEvent, words: ReadonlySet<string>): boolean {
  return effects.some(
    (effect) => (effect.do === 'timer' || effect.do === 'cancel') && isTimerOf(effect.name, words),
  );
}

/** Whether words mention a timer: by its whole name, or as `retry` mentions `retry-r1`. */
function isTimerOf(name: string, words: ReadonlySet<string>): boolean {
  const parts = name.toLowerCase().match(/[a-z]+|\d+/g) ?? [];
  return (
    parts.length > 0 &&
    (parts.every((part) => words.has(part)) ||
      parts.some((part) => part.length >= SHORTEST_WORD && words.has(part)))
  );
}

/** The numbers in a sentence with the word before each: `term 2`. */
function numbersIn(sentence: string): readonly (readonly [name: string, value: number])[] {
  return [...sentence.matchAll(/\b([A-Za-z]+) (\d+)\b/g)].map(
    ([, name = '', value]) => [name, Number(value)] as const,
  );
}

function has(message: unknown, name: string, value: number): boolean {
  if (typeof message !== 'object' || message === null) return false;
  // The first word of a sentence has a capital.
  return Object.entries(message).some(
    ([field, its]) => its === value && field.toLowerCase() === name.toLowerCase(),
  );
}
