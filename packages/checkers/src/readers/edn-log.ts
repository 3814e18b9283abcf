import { EdnReader } from './edn.ts';
import { type EventLog, eventOf, inOrder, type LogEvent } from './event.ts';
import { HistoryFileError } from './problem.ts';

/**
 * Reads the events of an EDN text: maps one after the other, or in one vector. That is the `history.edn` of Jepsen, Maelstrom,
 * Knossos and Elle, and the log of a key-value store.
 *
 * @throws {HistoryFileError} for text that is not EDN, or a value that is not the map of an event
 */
export function readEdnEvents(text: string): EventLog {
  const reader = new EdnReader(text);
  const isOne = reader.enter();
  const events: LogEvent[] = [];
  for (let next = isOne ? reader.element() : reader.next(); next !== undefined;) {
    const { line, value } = next;
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      throw new HistoryFileError(line, 'it is no map, as {:process 0, :type :invoke, :f :read} is');
    }
    const event = eventOf(line, value as Readonly<Record<string, unknown>>);
    if (event !== undefined) events.push(event);
    next = isOne ? reader.element() : reader.next();
  }
  const after = isOne ? reader.next() : undefined;
  if (after !== undefined) {
    throw new HistoryFileError(after.line, 'something stands after the end of the history');
  }
  return { ...inOrder(events, { byTime: false }), isJepsen: true };
}
