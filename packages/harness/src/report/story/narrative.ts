import {
  causality,
  isOfTransport,
  readTrace,
  type RequestId,
  type Trace,
  type TraceEvent,
} from '@netsplit/simulator';
import type { Contract } from '../../contract/contract.ts';
import type { Violation } from '../../contract/violation.ts';
import type { TestKind } from '../../testing/test-description.ts';
import { changesOfAsked } from './asked-entry.ts';
import { endlessAttempts } from '../stall/changed-attempts.ts';
import { conclusionOf, repeatedBy } from './conclusion.ts';
import { doubledWords } from '../events/doubled-message.ts';
import { endlessLoopIn } from './endless-loop.ts';
import { errorCauseAt } from './error-cause.ts';
import { lateCopyAt } from './late-copy.ts';
import { crashThatUndoes } from './lost-writes.ts';
import { isLostSend } from '../events/loss.ts';
import { nodesIn, numberedIn } from '../words/named.ts';
import { type IsOwnField, withOwnFields } from './own-fields.ts';
import { isBeside, isQuestion } from '../events/question.ts';
import { didNothing } from '../events/did-nothing.ts';
import { isShown } from '../events/shown.ts';
import { forgottenBetween, wayBackFrom } from '../events/provenance.ts';
import { isToldByStart, restartWords } from './restart-changes.ts';
import { rivalsOf } from './rivals.ts';
import { networkOf, scriptBeyond, scriptOf } from '../script/script.ts';
import { sideStepsOf } from './side-steps.ts';
import { lastChangesOf, lossesOf } from './spoken.ts';
import { awaitedIn, idleSince, stallOf } from '../stall/stall.ts';
import type { Stall } from '../stall/stall-explanation.ts';
import { type Story, told, toldEvent, type ToldEvent, withTimers } from './story.ts';
import { withSurroundings } from './surroundings.ts';
import { suspectsOf } from './suspects.ts';
import { untouched } from '../stall/unanswered.ts';
import { unexplainedStall } from '../stall/unexplained-stall.ts';
import { withUnhandled } from './unhandled-story.ts';

export interface StoryOptions {
  /** The story of a random or searched run gets more events, and points out doubled messages. */
  readonly kind?: TestKind;
  /** The requests to leave out, because they only steer the test. */
  readonly steering?: ReadonlySet<RequestId>;
  /** The events that a random walk took out of order. */
  readonly disturbed?: readonly number[] | undefined;
  /** The test's advice. If it speaks of `setTimer`, each event tells which timers it set. */
  readonly advice?: string;
  /** Chooses the fields that a crowded sentence shows. */
  readonly isOwn?: IsOwnField;
  /** Role → class. The story may name a handler of these classes that never acts. */
  readonly ownRoles?: Contract['roles'];
  /** Whether to add the earlier outputs or answers of the last one's kind. An example, or a test of a lab, names such events itself. */
  readonly showsRivals?: boolean;
}

/** The length of the chain of causes that is followed back from an event. */
const CHAIN = 6;
/** How many earlier events are added as context to an event that its causes do not explain. */
const OWN_PAST = 2;
/** Of the nodes or events that a sentence names, this many are shown. */
const MOST_NAMED = 4;
/** How many of the last changes of an entry are shown. */
const ENTRY_CHANGES = 5;

/**
 * Tells in a few events how a run came to its violation. The violating event is the last one.
 *
 * If there is room, includes faults and lost messages between these events: a lost answer does not cause a retry, but explains it.
 */
export function storyOf(
  recording: string | Trace,
  violation: Violation,
  {
    kind = 'example',
    steering = new Set(),
    disturbed = [],
    advice = '',
    isOwn = () => true,
    ownRoles = {},
    showsRivals = false,
  }: StoryOptions = {},
): Story {
  const trace = typeof recording === 'string' ? readTrace(recording).trace : recording;
  if (trace === undefined) return { events: [], printed: [], script: [] };
  const story = withUnhandled(storyIn(trace, violation), trace, violation, ownRoles);
  const isTold = ({ n }: ToldEvent): boolean => {
    const event = trace.eventAt(n);
    return event?.kind !== 'request' || !steering.has(event.id);
  };
  const end = story.events.at(-1)?.n ?? 0;
  const steps =
    disturbed.length > MOST_DISTURBED ? [] : disturbed.flatMap((n) => trace.eventAt(n) ?? []);
  const copy = steps
    .flatMap((step) => lateCopyAt(step, trace) ?? [])
    .find(({ events }) => events.every(({ n }) => n <= end));
  const named = numberedIn(violation.sentence, trace).slice(0, MOST_NAMED);
  const shown = story.events.flatMap(({ n }) => trace.eventAt(n) ?? []);
  // The last event of a stall or an endless loop shows no wrong value.
  const beside = ['stalled', 'runaway'].includes(violation.kind)
    ? []
    : sideStepsOf(shown, named, trace, kind);
  const said = findingOf(violation);
  const suspects = violation.kind === 'runaway' ? [] : suspectsOf(shown, trace, said);
  // An answer may have been right until a crash.
  const answers =
    violation.kind === 'expectation' ? [...named, ...beside, ...shown].filter(isShown) : [];
  const undoing = answers.map((answer) => crashThatUndoes(answer, trace)).findLast(Boolean);
  const added = [
    ...new Set([
      ...named,
      ...beside,
      ...suspects,
      ...(showsRivals && ['expectation', 'invariant'].includes(violation.kind)
        ? rivalsOf(trace.eventAt(violation.event ?? 0), trace)
        : []),
      ...effectsOf(steps, trace),
      ...(copy?.events ?? []),
      ...(undoing === undefined ? [] : [undoing]),
    ]),
  ]
    .toSorted((one, other) => one.n - other.n)
    // The story of an idle node ends at its last event. The sentence may cite a later one.
    .filter((event) => event.n < end || named.includes(event) || event === undoing)
    .filter(({ n }) => !story.events.some((one) => one.n === n));
  const chosen = [...story.events, ...added.map((event) => toldEvent(event, trace))].filter(isTold);
  const all = chosen.filter(({ n }) => !isToldByStart(trace.eventAt(n), chosen, trace));
  const marked = new Set([story.at ?? violation.event, ...named.map(({ n }) => n)]);
  const events = (advice.includes('setTimer') ? withTimers(all, trace) : all).map((one) => ({
    ...one,
    sentence:
      (kind === 'example' ? '' : doubledWords(trace.eventAt(one.n), trace)) +
      withOwnFields(one.sentence, trace.eventAt(one.n), trace, isOwn, marked.has(one.n)) +
      restartWords(trace.eventAt(one.n), trace, said),
  }));
  return {
    ...story,
    ...(copy && story.conclusion === undefined && { conclusion: copy.conclusion }),
    events: events.toSorted((one, other) => one.n - other.n),
  };
}

/** With more events out of order, their effects would hide the rest of a story. */
const MOST_DISTURBED = 3;

/** Each event that was out of order, and the first event after it that changed another node. The failure may show much later. */
function effectsOf(steps: readonly TraceEvent[], trace: Trace): readonly TraceEvent[] {
  return steps.flatMap((step) => {
    const future = causality(trace)
      .future(step.n)
      .map((at) => trace.eventAt(at));
    const isChanged = (event?: TraceEvent): boolean =>
      event?.node !== step.node && (event?.state?.length ?? 0) > 0;
    return [step, future.find(isChanged)].filter((event) => event !== undefined);
  });
}

function storyIn(trace: Trace, violation: Violation): Story {
  if (violation.kind === 'runaway' && violation.limit === 'events')
    return storyOfRunaway(trace, violation);
  if (violation.kind === 'code') return storyOfError(trace, violation);
  if (violation.kind === 'expectation') {
    const story = storyOfEvent(trace, violation);
    return {
      ...story,
      script: [...networkOf(trace), ...scriptBeyond(trace, story.until ?? Infinity)],
    };
  }
  if (violation.kind !== 'stalled') return storyOfEvent(trace, violation);
  // A stall has `noticedAt` if its test has found the event that caused it.
  const story =
    violation.noticedAt === undefined
      ? storyOfStall(violation, trace)
      : storyOfEvent(trace, violation);
  // A step after the last event of the story may be the reason why nothing followed, or why something should have.
  return {
    ...story,
    script: [...networkOf(trace), ...scriptOf(trace, Infinity)],
    until: undefined,
  };
}

function storyOfRunaway(trace: Trace, violation: Violation): Story {
  const story = storyOfEvent(trace, violation);
  // The test has found a wrong step before the loop.
  if (violation.noticedAt !== undefined) return story;
  const loop = endlessLoopIn(trace);
  if (loop === undefined) {
    const stall = endlessAttempts(trace);
    return stall === undefined ? story : toldStall(stall, trace);
  }
  const { events, conclusion, advice } = loop;
  return { ...story, events: told(events, trace).events, conclusion, advice, at: events.at(-1)?.n };
}

function storyOfError(trace: Trace, violation: Violation): Story {
  const story = storyOfEvent(trace, violation);
  const end = trace.eventAt(violation.event ?? 0);
  const cause = end && errorCauseAt(end, trace);
  if (cause === undefined) return story;
  const { events, conclusion, advice } = cause;
  const others = story.events.filter(({ n }) => !events.some((event) => event.n === n));
  return {
    conclusion,
    advice,
    ...story,
    events: [...others, ...told(events, trace).events].toSorted((one, other) => one.n - other.n),
  };
}

function storyOfEvent(trace: Trace, violation: Violation): Story {
  const noticed = violation.event === undefined ? undefined : trace.eventAt(violation.event);
  if (noticed === undefined) return told(trace.events.slice(-CHAIN), trace);
  const said = findingOf(violation);
  // With `noticedAt`, the test has chosen the event.
  const idle = violation.noticedAt === undefined ? lastOfNamed(said, noticed, trace) : undefined;
  const end = idle ?? noticed;
  if (end !== noticed) return storyOfIdle(end, said, trace);
  const changes = isQuestion(end) ? changesOfAsked(end, trace).slice(0, ENTRY_CHANGES) : [];
  if (changes.length > 0) {
    // The test only looked. The entry went wrong earlier, perhaps thousands of events ago.
    const causes = changes.map(({ cause }) => trace.eventAt(cause[0]));
    const events = withSurroundings([end, ...changes, ...causes], trace);
    return { ...told(events, trace, said), at: changes[0]?.n };
  }
  const first = repeatedBy(end, said, trace);
  const way = wayBackFrom(end, trace);
  const forgot = first && forgottenBetween(first, end, trace);
  const conclusion = conclusionOf(
    end,
    { ...(first && { first }), ...(forgot && { forgot }), way, named: nodesIn(said, trace) },
    trace,
  );
  const valueCameFrom = way.flatMap(({ event }) => [event, trace.eventAt(event.cause[0])]);
  const causes = chainTo(end, trace);
  const events = [
    end,
    ...(first === undefined ? [] : [first]),
    ...(forgot === undefined ? [] : [forgot.event]),
    ...lossesOf(said, end, trace),
    ...othersIn(said, end, trace),
    ...explaining(said, end, trace),
    ...lastChangeBefore(end, trace),
    // If clients saw a value, its origin explains most. If the event only sent messages, its causes explain more.
    ...(isShown(end) ? [...valueCameFrom, ...causes] : [...causes, ...valueCameFrom]),
    ...lastLossAt(end, trace),
    // A value that the node made itself is explained by the node's earlier events.
    ...(way.length < CHAIN / 2 ? ownPast(end, trace) : []),
  ];
  return {
    ...told(withSurroundings(events, trace), trace, said),
    ...(conclusion && { conclusion }),
  };
}

/** If a node did nothing with a message, its last change may be the reason. */
function lastChangeBefore(end: TraceEvent, trace: Trace): readonly TraceEvent[] {
  if (end.kind !== 'message' || !didNothing(end, trace)) return [];
  const change = trace.events.findLast(
    ({ n, node, state = [] }) => n < end.n && node === end.node && state.length > 0,
  );
  return change === undefined ? [] : [change];
}

/** The words that the events have to explain. A stall's sentence begins with its goal, whose nodes may all be innocent. */
function findingOf(violation: Violation): string {
  const { sentence: said } = violation;
  if (violation.kind !== 'stalled') return said;
  const at = said.indexOf(`${violation.goal}. `);
  return at === -1 ? said : said.slice(at + violation.goal.length + 2);
}

/**
 * The last changes of the fields and timers that a sentence mentions: at the node of the event, or at the first node that the
 * sentence names if it does not name the event's own.
 */
function explaining(said: string, { n, node }: TraceEvent, trace: Trace): readonly TraceEvent[] {
  const named = nodesIn(said, trace);
  const nodes = named.includes(node) || named.length === 0 ? [node] : named.slice(0, 1);
  return lastChangesOf(said, { before: n, nodes }, trace);
}

/**
 * If a node breaks a rule by doing nothing, the violation is noticed at an event of another node. Returns the idle node's last
 * event before that; undefined if `noticed` shows the violation itself.
 */
function lastOfNamed(sentence: string, noticed: TraceEvent, trace: Trace): TraceEvent | undefined {
  if (isShown(noticed) || sentence.match(/\B#\d+/g)?.includes(`#${noticed.n}`)) return;
  const named = nodesIn(sentence, trace);
  if (named.length === 0 || named.includes(noticed.node)) return undefined;
  return trace.events.findLast(
    (event) =>
      event.n < noticed.n && event.node === named[0] && event.kind !== 'drop' && !isQuestion(event),
  );
}

function storyOfIdle(last: TraceEvent, said: string, trace: Trace): Story {
  const idle = idleSince(last.node, trace);
  const events = [
    ...(idle === undefined ? [] : [idle.at, trace.eventAt(idle.at.cause[0])]),
    last,
    ...explaining(said, last, trace),
    ...chainTo(last, trace),
  ];
  const conclusion = idle?.conclusion;
  return {
    ...told(withSurroundings(events, trace), trace, said),
    ...(conclusion !== undefined && { conclusion }),
    at: idle?.at.n ?? last.n,
  };
}

/** An event and the chain of events that caused it, the latest first. */
function chainTo({ n }: TraceEvent, trace: Trace): readonly (TraceEvent | undefined)[] {
  // Twice as many as needed: half of them may be acknowledgements of a transport, which are left out.
  const chain = causality(trace)
    .pathTo(n, 2 * CHAIN)
    .map((at) => trace.eventAt(at));
  return chain
    .filter((event) => event?.kind !== 'message' || !isOfTransport(event.message))
    .slice(-CHAIN)
    .toReversed();
}

function storyOfStall(
  violation: Extract<Violation, { readonly kind: 'stalled' }>,
  trace: Trace,
): Story {
  const goal = { ...violation, unanswered: violation.unanswered ?? [] };
  const explained = stallOf(trace, goal);
  const awaited = awaitedIn(trace, goal);
  const asked = awaited.find(({ id }) => id === violation.waitsFor) ?? awaited[0];
  const stall =
    explained ??
    (asked && untouched(asked, trace)) ??
    unexplainedStall(asked, violation.goal, trace);
  if (stall === undefined) return told(trace.events.slice(-CHAIN), trace);
  // The test's own sentence may name a cause that no event shows.
  const isNamed = explained === undefined && findingOf(violation) !== violation.sentence;
  return isNamed ? stallEvents(stall, trace) : toldStall(stall, trace);
}

function toldStall(stall: Stall, trace: Trace): Story {
  const { conclusion, advice, needsGuide } = stall;
  return { ...stallEvents(stall, trace), conclusion, advice, needsGuide };
}

function stallEvents({ at, events, conclusion }: Stall, trace: Trace): Story {
  const shown = withSurroundings([at, ...events, trace.eventAt(at.cause[0])], trace);
  return { ...told(shown, trace, conclusion), at: at.n };
}

/** Other events that the violation's sentence names: `#16`, the answer to `r1`, or the latest output or answer of another node. */
function othersIn(sentence: string, end: TraceEvent, trace: Trace): readonly TraceEvent[] {
  const before = trace.events.filter(({ n }) => n < end.n);
  // A long list of nodes would fill the story with their outputs.
  const skipped = new Set(nodesIn(sentence, trace).slice(MOST_NAMED));
  const words = [...new Set(sentence.match(/#?\w+/g))].filter((word) => !skipped.has(word));
  return words.flatMap((word) => {
    const named = word.startsWith('#')
      ? trace.eventAt(Number(word.slice(1)))
      : before.findLast(
          (event) =>
            event.effects.some((effect) => effect.do === 'respond' && effect.id === word) ||
            (event.node === word && word !== end.node && isShown(event) && !isQuestion(event)),
        );
    return named === undefined || named.n > end.n ? [] : [named];
  });
}

/** The last loss of a message from or to the node of an event, if the node has had only a few events since. */
function lastLossAt({ n, node }: TraceEvent, trace: Trace): readonly TraceEvent[] {
  let own = 0;
  for (let at = n - 1; at > 0 && own <= OWN_PAST; at--) {
    const event = trace.eventAt(at);
    if (event === undefined || event.kind === 'drop' || event.kind === 'fault') continue;
    const isLost = event.effects.some(
      (effect) => isLostSend(effect) && (event.node === node || effect.to === node),
    );
    if (isLost) return [event];
    if (event.node === node) own += 1;
  }
  return [];
}

function ownPast(end: TraceEvent, trace: Trace): readonly TraceEvent[] {
  const own = trace.events.filter(
    (event) => event.n < end.n && event.node === end.node && !isBeside(event),
  );
  return own.slice(-OWN_PAST).toReversed();
}
