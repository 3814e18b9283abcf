import type { Trace, TraceEvent } from '@netsplit/simulator';
import type { Contract } from '../../contract/contract.ts';
import type { Violation } from '../../contract/violation.ts';
import { nodesIn } from '../words/named.ts';
import { printedIn } from './printed.ts';
import { awaitedIn } from '../stall/stall.ts';
import { type Story, told } from './story.ts';
import { type Unhandled, unhandledIn } from './unhandled.ts';

/** Names a handler that never acts, unless the test or the story has a better cause. */
export function withUnhandled(
  story: Story,
  trace: Trace,
  violation: Violation,
  ownRoles: Contract['roles'],
): Story {
  if (violation.kind === 'stalled') {
    if (violation.advice !== undefined) return story;
    const awaited = awaitedIn(trace, { ...violation, unanswered: violation.unanswered ?? [] });
    const found = unhandledIn(trace, awaited, ownRoles);
    if (found === undefined || explainsBetter(story, found)) return story;
    const {
      events: [first],
      conclusion,
      advice,
    } = found;
    return { ...including(first, story, trace), at: first.n, conclusion, advice, needsGuide: true };
  }
  if (violation.kind !== 'expectation' && violation.kind !== 'invariant') return story;
  const found = story.conclusion === undefined ? unhandledIn(trace, [], ownRoles) : undefined;
  if (found === undefined || found.events[0].n > (story.until ?? 0)) return story;
  if (violation.advice !== undefined && missesNamedNode(found, violation.sentence, trace))
    return story;
  return { ...including(found.events[0], story, trace), conclusion: found.conclusion };
}

/** Whether a sentence is about a node that has the idle handler too, and got none of its messages. The others may have had no news. */
function missesNamedNode({ events }: Unhandled, sentence: string, trace: Trace): boolean {
  const [named] = nodesIn(sentence, trace);
  const roleOf = (node?: string): string | undefined =>
    trace.header.nodes.find(({ id }) => id === node)?.role;
  return (
    events[0].kind === 'message' &&
    roleOf(named) === roleOf(events[0].node) &&
    events.every(({ node }) => node !== named)
  );
}

/** Adds an event and its cause to a story. */
function including(event: TraceEvent, story: Story, trace: Trace): Story {
  const added = [event.cause[0], event.n]
    .filter((n) => story.events.every((one) => one.n !== n))
    .flatMap((n) => trace.eventAt(n) ?? []);
  const events = [...story.events, ...told(added, trace).events].toSorted(
    (one, other) => one.n - other.n,
  );
  return { ...story, events, printed: printedIn(trace, events.at(-1)?.n ?? 0) };
}

/** Whether another explanation of a stall says more: it is about the same events, or knows why a message was dropped. */
function explainsBetter({ at, advice, needsGuide }: Story, { events }: Unhandled): boolean {
  if (events[0].kind === 'message') return advice !== undefined && needsGuide !== true;
  return (advice !== undefined || needsGuide === true) && events.some(({ n }) => n === at);
}
