import type { Trace, TraceEvent } from '@netsplit/simulator';
import { isSame } from '../words/values.ts';

const MOST_RIVALS = 2;

/** An output, or an answer, which has no kind. */
interface Shown {
  readonly kind: string | undefined;
  readonly data?: unknown;
}

/**
 * Most rules are broken by two outputs or answers, such as two leaders of one term, and no message need link them. Returns the
 * earlier events that showed the same kind of thing as this one: those that share most fields with it, and of those the latest.
 */
export function rivalsOf(end: TraceEvent | undefined, trace: Trace): readonly TraceEvent[] {
  const last = end && shownIn(end).at(-1);
  if (end === undefined || last === undefined) return [];
  const rivals = trace.events.slice(0, trace.positionOf(end.n)).flatMap((event) => {
    const rival = shownIn(event).findLast(({ kind }) => kind === last.kind);
    return rival === undefined ? [] : [{ event, shared: sharedFields(rival.data, last.data) }];
  });
  return rivals
    .toSorted((one, other) => one.shared - other.shared)
    .slice(-MOST_RIVALS)
    .map(({ event }) => event);
}

function shownIn({ effects }: TraceEvent): readonly Shown[] {
  return effects.flatMap((effect): readonly Shown[] => {
    if (effect.do === 'respond') return [{ kind: undefined, data: effect.response }];
    return effect.do === 'output' ? [effect] : [];
  });
}

function sharedFields(one: unknown, other: unknown): number {
  const fields = new Map(fieldsOf(other));
  return fieldsOf(one).filter(([name, value]) => isSame(fields.get(name), value)).length;
}

function fieldsOf(data: unknown): readonly [string, unknown][] {
  return typeof data === 'object' && data !== null ? Object.entries(data) : [['', data]];
}
