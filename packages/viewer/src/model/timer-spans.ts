import { isCrash, type Trace } from '@netsplit/simulator/trace';
import { eachAbout, TOPIC, type Columns } from './columns.ts';

/** A timer, from the event that set it to the event at which it fired or was cancelled. */
export interface TimerSpan {
  readonly node: string;
  readonly name: string;
  readonly dueMs: number;
  /** Event positions. `to` is Infinity if the timer was still set at the end of the run. */
  readonly from: number;
  readonly to: number;
  readonly fate: 'fired' | 'cancelled' | 'replaced' | 'crashed' | 'set';
}

type Mutable = { -readonly [Key in keyof TimerSpan]: TimerSpan[Key] };

/** All timers of a run, in the order in which they were set. */
export function timerSpansOf(trace: Trace, columns: Columns): readonly TimerSpan[] {
  const spans: Mutable[] = [];
  /** Node → name of a timer → its latest span. */
  const latestByNode = new Map<string, Map<string, Mutable>>();
  eachAbout(TOPIC.timers | TOPIC.faults, trace, columns, (event, at) => {
    const { node } = event;
    let latest = latestByNode.get(node);
    if (latest === undefined) latestByNode.set(node, (latest = new Map<string, Mutable>()));
    if (event.kind === 'timer') end(latest.get(event.timer), at, 'fired');
    for (const effect of event.effects) {
      if (effect.do === 'cancel') end(latest.get(effect.name), at, 'cancelled');
      if (effect.do !== 'timer') continue;
      // A timer on a stopped clock has no due time.
      const { name, dueMs = Infinity } = effect;
      end(latest.get(name), at, 'replaced');
      const span: Mutable = { node, name, dueMs, from: at, to: Infinity, fate: 'set' };
      latest.set(name, span);
      spans.push(span);
    }
    if (isCrash(event, trace)) {
      for (const span of latest.values()) end(span, at, 'crashed');
      latest.clear();
    }
  });
  return spans;
}

/** Ends a span, unless it has ended before. */
function end(span: Mutable | undefined, at: number, fate: TimerSpan['fate']): void {
  if (span?.fate !== 'set') return;
  span.to = at;
  span.fate = fate;
}

/** Finds the timers that are set after an event, the earliest due first. */
export class ArmedTimers {
  readonly #spans: readonly TimerSpan[];
  /** By span: the latest end of this span and of all spans before it. */
  readonly #reach: Float64Array;

  constructor(spans: readonly TimerSpan[]) {
    this.#spans = spans;
    this.#reach = new Float64Array(spans.length);
    let farthest = -1;
    spans.forEach((span, index) => {
      farthest = Math.max(farthest, span.to);
      this.#reach[index] = farthest;
    });
  }

  after(position: number): readonly TimerSpan[] {
    let low = 0;
    let high = this.#spans.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#reach[middle] ?? 0) <= position) low = middle + 1;
      else high = middle;
    }
    const armed: TimerSpan[] = [];
    for (let index = low; index < this.#spans.length; index++) {
      const span = this.#spans[index];
      if (span === undefined || span.from > position) break;
      if (span.to > position) armed.push(span);
    }
    return armed.toSorted((a, b) => a.dueMs - b.dueMs);
  }
}
