import type { Fault, NetworkConditions, Trace, TraceEvent } from '@netsplit/simulator';
import { isIdleCrash } from '../events/crash.ts';
import { healsNothing } from '../events/healing.ts';
import { linksWords, type Step, together } from './joined-steps.ts';
import { foldedLines, type TimedStep } from './folded-lines.ts';
import { faultWords, networkSentence } from './planned-fault.ts';
import { isQuestion } from '../events/question.ts';
import { requestText } from './request-text.ts';
import { Separation } from './separation.ts';
import { StoppedClocks } from './stopped-clocks.ts';

/**
 * Lists a test's requests and faults up to an event, one line each: `at 277 ms s1 alone, s2 with s3`.
 *
 * A scripted scene cuts and heals link by link. A reader needs the resulting groups, so all cuts of one moment become one line.
 *
 * @param isTold chooses the requests; by default all but those that only look at a node
 */
export function scriptOf(
  trace: Trace,
  end: number,
  isTold?: (request: TraceEvent) => boolean,
): readonly string[] {
  return foldedLines(stepsOf(trace, end, isTold));
}

const MOST_LATER = 5;

/** The script up to an event, and the first steps after it if a fault follows. A cut that healed later may be the reason why a node should have acted. */
export function scriptBeyond(trace: Trace, event: number): readonly string[] {
  const lastFault = trace.events.findLast(({ kind }) => kind === 'fault')?.n ?? 0;
  const steps = stepsOf(trace, Math.max(event, lastFault));
  const lines = foldedLines(steps);
  const shown = foldedLines(steps.filter(({ n }) => n <= event)).length + MOST_LATER;
  const hidden = lines.length - shown;
  return hidden < 2 ? lines : [...lines.slice(0, shown), `… ${hidden} later steps`];
}

/** The steps of {@link scriptOf}, before a series of them becomes one line. */
export function stepsOf(
  trace: Trace,
  end: number,
  isTold = (request: TraceEvent): boolean => !isQuestion(request),
): readonly TimedStep[] {
  const separation = new Separation(trace);
  const clocks = new StoppedClocks(trace);
  const lines: TimedStep[] = [];
  const events = trace.events.filter(
    (event) =>
      event.n <= end && (event.kind === 'fault' || (event.kind === 'request' && isTold(event))),
  );
  const ending = healsThatEndRules(events, trace);
  for (let at = 0; at < events.length;) {
    const { n = 0, t: atUs = 0 } = events[at] ?? {};
    const moment = momentAt(events, at, trace);
    at += moment.length;
    const steps = moment.flatMap((event) => [
      ...stepOf(event, { separation, clocks }, trace),
      ...(ending.has(event) ? [RULES_END] : []),
    ]);
    const deeds: (string | undefined)[] = [...together(steps), clocks.change()];
    // A healing ends the faults above it, and not the cuts that last after this moment.
    deeds.splice(
      deeds.indexOf(RULES_END.deed) + 1,
      0,
      separation.change(steps.includes(RULES_END)),
    );
    for (const words of deeds) {
      if (words !== undefined) lines.push({ n, atMs: Math.round(atUs / 100) / 10, words });
    }
  }
  return lines;
}

/** The events of one time from a position on, up to one that begins a new moment. A script lists the cuts of each moment first. */
function momentAt(
  events: readonly TraceEvent[],
  first: number,
  trace: Trace,
): readonly TraceEvent[] {
  const moment: TraceEvent[] = [];
  for (let event = events[first]; event !== undefined; event = events[first + moment.length]) {
    if (event.t !== events[first]?.t || beginsAMoment(event, moment, trace)) break;
    moment.push(event);
  }
  return moment;
}

const LINK_FAULTS: readonly Fault['kind'][] = ['partition', 'cut', 'heal'];

/**
 * A healing stays after a request, which met the cut. The first change of links stays after a crash or a restart, and a later
 * one after each message that arrived or was dropped before it.
 */
function beginsAMoment(event: TraceEvent, before: readonly TraceEvent[], trace: Trace): boolean {
  const isOneOf = (kinds: readonly Fault['kind'][], one: TraceEvent): boolean =>
    kinds.some((kind) => trace.faultOf(one)?.kind === kind);
  if (!isOneOf(LINK_FAULTS, event)) return false;
  if (isOneOf(['heal'], event) && before.some(({ kind }) => kind === 'request')) return true;
  const earlier = before.findLast((one) => isOneOf(LINK_FAULTS, one));
  if (earlier === undefined) return before.some((one) => isOneOf(['crash', 'restart'], one));
  return trace.events
    .slice(trace.positionOf(earlier.n), trace.positionOf(event.n))
    .some(({ kind }) => kind === 'message' || kind === 'drop');
}

/** A line about the network's conditions during the whole run. None if the network only has a delay. */
export function networkOf({ header }: Trace): string[] {
  const network = header.network as NetworkConditions | undefined;
  const { delayMs, fifo, ...others } = network ?? {};
  const isPlain = Object.keys(others).length === 0;
  if (network === undefined || (isPlain && fifo !== true)) return [];
  // A run that a search found has no delay: its steps decide when each message arrives.
  if (isPlain && delayMs === 0) return ['all the time each link keeps the order of its messages'];
  return [`all the time the network ${networkSentence(network)}`];
}

const RULES_END: Step = { node: '', deed: 'the network heals, which ends its faults above' };

/** The heals that end a fault other than a cut. `Separation` does not tell of them, so the fault would seem to last. */
function healsThatEndRules(events: readonly TraceEvent[], trace: Trace): ReadonlySet<TraceEvent> {
  const heals = new Set<TraceEvent>();
  const open = new Set<number>();
  for (const event of events) {
    if (event.kind !== 'fault') continue;
    const kind = trace.faultOf(event)?.kind;
    if (event.phase === 'end') open.delete(event.fault);
    else if (kind === 'rule' || kind === 'hold' || kind === 'link') open.add(event.fault);
    else if (kind === 'heal' && open.size > 0) {
      heals.add(event);
      open.clear();
    }
  }
  return heals;
}

function stepOf(
  event: TraceEvent,
  { separation, clocks }: { readonly separation: Separation; readonly clocks: StoppedClocks },
  trace: Trace,
): readonly Step[] {
  if (event.kind === 'request') {
    return [{ node: event.node, deed: `is asked ${requestText(event.request)}` }];
  }
  const fault = trace.faultOf(event);
  if (event.kind !== 'fault' || fault === undefined) return [];
  if (separation.sees(event, fault) || event.phase === 'end' || clocks.sees(fault)) return [];
  if (healsNothing(event, trace)) return [];
  // With `forMs`, the crash of a node that is down may still restart it.
  if (isIdleCrash(event, trace) && !('forMs' in fault)) return [];
  const words = faultWords(fault);
  if (fault.kind === 'link') {
    const link = [fault.from, fault.to] as const;
    return [{ node: '', deed: words.slice(linksWords([link]).length + 1), link }];
  }
  const node = 'node' in fault && words.startsWith(`${fault.node} `) ? fault.node : '';
  return [{ node, deed: node === '' ? words : words.slice(node.length + 1) }];
}
