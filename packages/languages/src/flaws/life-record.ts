import type { Exchange } from '../program.ts';
import type { Answer, Line } from '../protocol.ts';

type EventLine = Extract<Line, { nowMs: number }>;

/** The events of a node from one start on, with its answers. */
export interface Life {
  readonly id: string;
  readonly events: { readonly line: EventLine; readonly answer: Answer<'event'> }[];
}

/** Keeps a report quick, however long its run is. */
const MOST_EVENTS = 3000;

/** Records the lives that begin from now on. */
export class LifeRecord {
  readonly lives: Life[] = [];
  readonly #byNumber = new Map<string, Life>();
  #events = 0;

  /** Each process numbers its nodes by itself, so `slot` names the one that answered. */
  add(slot: number, exchange: Exchange): void {
    if (exchange.type !== 'event' || ++this.#events > MOST_EVENTS) return;
    const line = JSON.parse(exchange.text) as EventLine;
    const key = `${slot} ${line.node}`;
    if (line.type === 'start') {
      const life = { id: line.id, events: [] };
      this.lives.push(life);
      this.#byNumber.set(key, life);
    }
    this.#byNumber.get(key)?.events.push({ line, answer: exchange.answer as Answer<'event'> });
  }
}
