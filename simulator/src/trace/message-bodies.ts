import { positionIn } from './position.ts';
import type { RecordedEffect, RecordedEvent } from './schema.ts';
import type { TraceEffect, TraceEvent } from './trace.ts';

const NONE: readonly TraceEffect[] = Object.freeze([]);

/** The fields that reading adds to an event. */
interface Added {
  effects?: readonly TraceEffect[] | undefined;
  message?: unknown;
}

/** Restores the bodies of messages. A trace stores each body only once, at its send. */
export class MessageBodies {
  readonly #events: readonly TraceEvent[];
  /** The bodies of messages duplicated by hand, by the number of the event of their first arrival. */
  readonly #repeated = new Map<number, unknown>();

  /** @param events the events before the one to resolve; the reader adds each resolved event */
  constructor(events: readonly TraceEvent[]) {
    this.#events = events;
  }

  /** Completes a parsed event in place. Copying every event would slow down long traces. */
  resolve(event: RecordedEvent): TraceEvent {
    const { effects, kind } = event;
    const added: Added = event;
    if (effects === undefined) added.effects = NONE;
    else repeatBodies(effects);
    if (kind === 'message' || kind === 'drop') {
      added.message = this.#bodyOf(event.cause[0], event.cause[1]);
      if (event.again === true) this.#repeated.set(event.n, added.message);
    }
    return event as TraceEvent;
  }

  #bodyOf(cause: number, index: number): unknown {
    const sender = this.#events[positionIn(this.#events, cause)];
    const effects = sender?.n === cause ? sender.effects : NONE;
    for (const effect of effects) {
      if (effect.do === 'send' && (effect.i === index || effect.copy === index)) {
        return effect.corrupted === undefined ? effect.message : effect.corrupted;
      }
    }
    return index === 0 ? this.#repeated.get(cause) : undefined;
  }
}

function repeatBodies(effects: readonly RecordedEffect[]): void {
  let last: unknown;
  for (const effect of effects) {
    if (effect.do !== 'send') continue;
    if (effect.same === true) effect.message = last;
    else last = effect.message;
  }
}
