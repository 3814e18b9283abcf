import { briefState, isCrash, type PathStep } from '@netsplit/simulator/trace';
import { KIND, NONE } from './columns.ts';
import { fieldLabel, valueIn, type FieldRef } from './field.ts';
import { lastWriter, valueBefore, changedField, wrote } from './field-changes.ts';
import {
  faultBehind,
  isChangedOnItsWay,
  lastFaultBefore,
  type FaultEvidence,
} from './fault-evidence.ts';
import type { RunModel } from './run-model.ts';

/**
 * A link in the chain of causes behind an event. `origin`: the event in question; `write`: the event that
 * wrote a field; `sent`: the event that sent the message or set the timer, if no write is found; `fault`: the
 * injected fault; `reported`: an event that the failure report lists, which need not cause the previous link.
 */
export interface WhyLink {
  readonly at: number;
  readonly kind: 'origin' | 'write' | 'sent' | 'fault' | 'reported';
  /** The field that this event wrote, or the field in question for an `origin`. Every `write` has one. */
  readonly field: FieldRef | undefined;
  /** A phrase that explains how this event led to the previous link. */
  readonly words: string;
  /** A detail of the chain: the list shows it, but the key `w` skips it. */
  readonly isBetween: boolean;
}

/** Most writes that a chain follows. */
const MOST_WRITES = 16;
/** Most earlier events of a node that are searched for a write. */
const MOST_SEARCHED = 400;

/**
 * Explains an event: the last write of its value, the message that brought the value, and so on, back to a
 * fault. The first link is the event itself. The last link is the fault, if a fault contributed.
 * At a violation, the events of its report replace that guess, unless a field is chosen.
 *
 * @param field the field in question; by default the field that the event wrote and that best matches the
 * text of its violation
 */
export function whyChain(
  model: RunModel,
  at: number,
  field: FieldRef | undefined,
): readonly WhyLink[] {
  const origin = originOf(model, at, field);
  const reported = field === undefined ? reportedLinks(model, at) : [];
  if (reported.length > 0)
    return [{ ...origin, kind: 'reported', words: 'the failure' }, ...reported];
  const links: WhyLink[] = [origin];
  let fault: FaultEvidence | undefined;
  for (let last = origin; links.length <= MOST_WRITES;) {
    fault = last === origin ? directFault(model, last) : faultBehind(model, last.at);
    if (fault !== undefined && fault.at < last.at) break;
    fault = undefined;
    const next = writeBefore(model, last, last === origin);
    if (next === undefined || next.at >= last.at) break;
    links.push(next);
    last = next;
  }
  const end = links.at(-1) ?? origin;
  fault ??= lastFaultBefore(model, end.at) ?? lastFaultBefore(model, origin.at);
  if (fault === undefined || fault.at === origin.at) return links;
  // If the chain goes back beyond the last fault, cut it there.
  const since = links.filter((link) => link.at > fault.at);
  const words = faultWords(model, since.at(-1) ?? origin, fault);
  return [
    // `w` goes from the first write directly to the fault. The links between them are details.
    ...since.map((link, index) => ({ ...link, isBetween: index > 1 })),
    { at: fault.at, kind: 'fault', field: undefined, words, isBetween: false },
  ];
}

/** The text of a link: the field in question for the first link, and how the event led to the link before it for all others. */
export function linkWords({ kind, words, field }: WhyLink): string {
  if (kind !== 'origin') return words;
  return field === undefined
    ? 'the event in question'
    : `the field in question: ${fieldLabel(field.path)}`;
}

/** The earlier events that the report of a violation lists, the latest first. */
function reportedLinks(model: RunModel, violating: number): readonly WhyLink[] {
  const { trace } = model;
  const violation = trace.violations.find(({ n }) => n === model.eventAt(violating)?.n);
  if (violation?.reported === undefined) return [];
  const sentences = new Map(violation.reported.map(({ n, sentence }) => [n, sentence]));
  const events = [...sentences.keys()].flatMap((n) => trace.eventAt(n) ?? []);
  return events
    .filter(({ n }) => n < violation.n)
    .toSorted((one, other) => other.n - one.n)
    .map((event): WhyLink => {
      const at = trace.positionOf(event.n);
      const link = { at, kind: 'reported', field: undefined, isBetween: false } as const;
      // The report ends the sentence of a crash or a restart with the things that were lost.
      if (event.kind === 'start' || isCrash(event, trace))
        return { ...link, words: sentences.get(event.n)?.split('; ').slice(1).at(-1) ?? '' };
      const field = writtenField(model, at, violation.message);
      const caused = events.find(
        ({ kind, cause }) => (kind === 'message' || kind === 'timer') && cause[0] === event.n,
      );
      const words = [
        field && asLink(model, at, field, 'wrote')?.words,
        caused && `led to #${caused.n}`,
      ];
      return { ...link, words: words.filter(Boolean).join('; ') };
    });
}

/** A crash explains a start, and a corruption or a lie explains its message. For all other events, writes come first. */
function directFault(model: RunModel, { at }: WhyLink): FaultEvidence | undefined {
  const isDirect = model.columns.kind[at] === KIND.start || isChangedOnItsWay(model, at);
  return isDirect ? faultBehind(model, at) : undefined;
}

function originOf(model: RunModel, at: number, chosen: FieldRef | undefined): WhyLink {
  const field = chosen ?? writtenField(model, at, wordsAbout(model, at));
  const words = field === undefined ? '' : fieldLabel(field.path);
  return { at, kind: 'origin', field, words, isBetween: false };
}

/** The write that led to a link. */
function writeBefore(model: RunModel, link: WhyLink, isOrigin: boolean): WhyLink | undefined {
  const { at, field } = link;
  if (field === undefined) {
    const sender = senderWrite(model, at, '');
    return sender ?? (isOrigin ? ownWrite(model, at) : undefined) ?? senderOf(model, at);
  }
  const isWriter = wrote(model, at, field);
  if (!isWriter) return asLink(model, lastWriter(model, field, at), field, 'wrote');
  const value = valueIn(model.trace.stateAt(model.eventAt(at)?.n ?? 0).get(field.node), field);
  const sender = senderWrite(model, at, briefState(value));
  const before = asLink(model, lastWriter(model, field, at - 1), field, 'wrote');
  // A node's first state explains nothing. In that case, the message does.
  const isFirst = before !== undefined && isFirstStart(model, before.at);
  if (isOrigin) return before === undefined || isFirst ? (sender ?? before) : before;
  return sender ?? (isFirst ? undefined : before);
}

/** The write at or before the send of the message that an event received. */
function senderWrite(model: RunModel, at: number, about: string): WhyLink | undefined {
  const { columns, flights } = model;
  if (columns.kind[at] !== KIND.message) return undefined;
  const sent = flights.sent[flights.endingAt[at] ?? NONE] ?? columns.cause[at] ?? NONE;
  const event = model.eventAt(at);
  if (sent === NONE || event?.kind !== 'message') return undefined;
  const found = ownWrite(model, sent, `${about} ${JSON.stringify(event.message) ?? ''}`);
  if (found === undefined) return undefined;
  const words = `${found.words}, and told ${event.node} by #${model.eventAt(sent)?.n ?? 0}`;
  return { ...found, words };
}

/** The event that sent the message, or set the timer, of this event. */
function senderOf(model: RunModel, at: number): WhyLink | undefined {
  const cause = model.columns.cause[at] ?? NONE;
  const event = model.eventAt(cause);
  if (event === undefined || model.columns.kind[cause] === KIND.fault) return undefined;
  const words = `${event.node} caused it`;
  return { at: cause, kind: 'sent', field: undefined, words, isBetween: false };
}

/** The last write of an event's node up to that event. */
function ownWrite(model: RunModel, at: number, about = ''): WhyLink | undefined {
  const { previous } = model.columns;
  let position = at;
  for (let tried = 0; position !== NONE && tried < MOST_SEARCHED; tried++) {
    const field = writtenField(model, position, about);
    if (field !== undefined) return asLink(model, position, field, 'wrote');
    position = previous[position] ?? NONE;
  }
  return undefined;
}

function asLink(model: RunModel, at: number, field: FieldRef, verb: string): WhyLink | undefined {
  const event = model.eventAt(at);
  if (event === undefined) return undefined;
  const after = briefState(valueIn(model.trace.stateAt(event.n).get(field.node), field), 1);
  const words = `${field.node} ${verb} ${fieldLabel(field.path)} = ${after}`;
  return { at, kind: 'write', field, words, isBetween: false };
}

/** The field that an event wrote and that best matches a message. The first written field if none matches. */
function writtenField(model: RunModel, at: number, words: string): FieldRef | undefined {
  const event = model.eventAt(at);
  if (event?.state === undefined || event.node === '') return undefined;
  const text = words.toLowerCase();
  let best: FieldRef | undefined;
  let most = -1;
  for (const [path] of event.state) {
    const field = { node: event.node, path: changedField(path) };
    if (!wrote(model, at, field)) continue;
    const score = scoreOf(model, at, field, text);
    if (score <= most) continue;
    best = field;
    most = score;
  }
  return best;
}

/** Scores how well a text matches a field: the new value counts most, then the name, then the old value. */
function scoreOf(model: RunModel, at: number, field: FieldRef, text: string): number {
  const event = model.eventAt(at);
  if (text === '' || event === undefined) return 0;
  const { node } = field;
  const after = briefState(valueIn(model.trace.stateAt(event.n).get(node), field), 1);
  const before = briefState(valueBefore(model, event, field), 1);
  const isNamed = (value: string): number =>
    value.length > 1 && text.includes(value.toLowerCase()) ? 1 : 0;
  const names = namesIn(field.path).filter((name) => text.includes(name));
  const isGone = valueIn(model.trace.stateAt(event.n).get(node), field) === undefined;
  return (isGone ? 0 : 2 * names.length + 3 * isNamed(after)) + isNamed(before);
}

/** The longer words in a field's name: `voted` of `votedFor`. */
function namesIn(path: readonly PathStep[]): readonly string[] {
  const last = path.findLast((step) => typeof step === 'string');
  const parts = (typeof last === 'string' ? last : '').replace(/([A-Z])/g, ' $1').split(/[\s_]+/);
  return parts.map((part) => part.toLowerCase()).filter((part) => part.length > 3);
}

function wordsAbout(model: RunModel, at: number): string {
  const n = model.eventAt(at)?.n;
  const violations = model.trace.violations.filter((violation) => violation.n === n);
  return violations.map(({ rule, message }) => `${rule} ${message}`).join(' ');
}

function isFirstStart(model: RunModel, at: number): boolean {
  const event = model.eventAt(at);
  return event?.kind === 'start' && event.incarnation === 0;
}

function faultWords(model: RunModel, { at }: WhyLink, { at: fault, how }: FaultEvidence): string {
  const event = model.eventAt(fault);
  const isOfNode = event !== undefined && event.kind !== 'fault' && isCrash(event, model.trace);
  return isOfNode ? `${event.node} crashed: ${how}` : `#${model.eventAt(at)?.n ?? 0}: ${how}`;
}
