import {
  type NetworkConditions,
  type NodeId,
  type Trace,
  type TraceEvent,
} from '@netsplit/simulator';
import { listed } from './listed.ts';
import { foldedLines, type TimedStep } from './folded-lines.ts';
import { faultWords, networkSentence } from './planned-fault.ts';
import { isQuestion } from './question.ts';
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

/** The script up to an event, and the first steps after it. A cut that healed later may be the reason why a node should have acted. */
export function scriptBeyond(trace: Trace, event: number): readonly string[] {
  const steps = stepsOf(trace, Infinity);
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
    const next = events.findIndex((event, index) => index > at && event.t !== atUs);
    const moment = events.slice(at, next === -1 ? undefined : next);
    at += moment.length;
    const steps = moment.flatMap((event) => [
      ...stepOf(event, { separation, clocks }, trace),
      ...(ending.has(event) ? [RULES_END] : []),
    ]);
    const deeds: (string | undefined)[] = [...together(steps), clocks.change()];
    // A healing ends the faults above it, and not the cuts that last after this moment.
    deeds.splice(deeds.indexOf(RULES_END.deed) + 1, 0, separation.change());
    for (const words of deeds) {
      if (words !== undefined) lines.push({ n, atMs: Math.round(atUs / 100) / 10, words });
    }
  }
  return lines;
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

/** A request or a fault. `Separation` describes partitions and cuts, and `StoppedClocks` the clocks that stand still. */
interface Step {
  /** Empty if the step concerns no single node. */
  readonly node: NodeId;
  readonly deed: string;
  /** The link that the step changes. */
  readonly link?: Link;
}

type Link = readonly [from: NodeId, to: NodeId];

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
  const words = faultWords(fault);
  if (fault.kind === 'link') {
    const link = [fault.from, fault.to] as const;
    return [{ node: '', deed: words.slice(linksWords([link]).length + 1), link }];
  }
  const node = 'node' in fault && words.startsWith(`${fault.node} `) ? fault.node : '';
  return [{ node, deed: node === '' ? words : words.slice(node.length + 1) }];
}

/** Describes steps, and joins those that do the same to several nodes: `s1 and s2 are paused`. */
function together(steps: readonly Step[]): readonly string[] {
  const nodes = new Map<string, NodeId[]>();
  for (const { node, deed } of steps) nodes.set(deed, [...(nodes.get(deed) ?? []), node]);
  return [...nodes].map(([deed, names]) => {
    const links = steps.flatMap((step) => (step.deed === deed && step.link ? [step.link] : []));
    if (links.length > 0) return `${linksWords(links)} ${deed}`;
    const different = [...new Set(names)].filter((name) => name !== '');
    const inAll = different.length > 1 ? 'in all ' : '';
    const times =
      names.length > different.length && names.length > 1 ? `, ${inAll}${names.length} times` : '';
    if (different.length === 0) return deed + times;
    return `${listed(different)} ${different.length === 1 ? deed : plural(deed)}${times}`;
  });
}

/** The subject of a sentence about links: `each link among s1, s2 and c1`. */
function linksWords(links: readonly Link[]): string {
  const ways = [...new Set(links.map(([from, to]) => `from ${from} to ${to}`))];
  if (ways.length === 1) return `the link ${ways[0]}`;
  const nodes = [...new Set(links.flat())];
  const areAll =
    links.every(([from, to]) => from !== to) && ways.length === nodes.length * (nodes.length - 1);
  if (!areAll) return `each of the links ${listed(ways)}`;
  return `each link ${nodes.length === 2 ? 'between' : 'among'} ${listed(nodes)}`;
}

function plural(deed: string): string {
  return deed
    .replace(/^is /, 'are ')
    .replace(/(^|\band )(crash|restart|resume|need|stay|lose|lie)(es|s)\b/g, '$1$2')
    .replace(/\bits\b/g, 'their')
    .replace(/\bit (resume|change|forge|replay|withhold)s\b/g, 'they $1')
    .replace(/\bit wrote\b/, 'they wrote');
}
