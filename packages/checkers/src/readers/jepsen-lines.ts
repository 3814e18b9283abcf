import { EdnReader, nameOf } from './edn.ts';
import { type EventLog, eventOfJepsen, type LogEvent } from './event.ts';
import { linesOf, quoted } from './lines.ts';
import { HistoryFileError } from './problem.ts';

/**
 * An operation as Jepsen prints it, after any prefix of its logger: process, type, function, value, error.
 */
const OPERATION =
  /(?:^|\bjepsen\.(?:util|print)\b.*?\s)(:?\w[\w-]*)\s+:([\w-]+)\s+(:?[^\s:][^\s]*)(?:\s+(\S.*))?$/;
/** The beginning of the logger's other messages. */
const OTHER_MESSAGE =
  /^(?:\S+\s+){0,3}(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b(?!.*\bjepsen\.(?:util|print)\b.*?\s:?\w[\w-]*\s+:)/;

/** An operation after a prefix that is not known. It must not be skipped as another message. */
const STRAY_OPERATION = /\d\s+:(?:invoke|ok|fail|info)\s+:\w/;

/** Whether a line is one of Jepsen's. */
export function isJepsenLine(line: string): boolean {
  return (
    /\bjepsen\.(?:util|print)\b/.test(line) || /^:?[\w-]+\s+:(invoke|ok|fail|info)\s/.test(line)
  );
}

/**
 * Reads the events of Jepsen's `history.txt` and `jepsen.log`, of any version:
 *
 *     0	:invoke	:write	3
 *     INFO  jepsen.util - 0	:ok	:write	3
 *     INFO [2026-03-01 00:02:07,906] jepsen worker 1 - jepsen.print 1	:invoke	:read	nil
 *
 * Other messages of the logger are skipped, with the lines that belong to them, and counted in a note.
 *
 * @throws {HistoryFileError} for any other line
 */
export function readJepsenLines(text: string): EventLog {
  const events: LogEvent[] = [];
  const clients = new Set<string>();
  let others = 0;
  let isAmongOthers = false;
  for (const { line, content } of linesOf(text)) {
    const match = OPERATION.exec(content);
    if (match === null) {
      if (STRAY_OPERATION.test(content) || (!isAmongOthers && !OTHER_MESSAGE.test(content))) {
        const form = '<process> :<type> :<function> <value>';
        throw new HistoryFileError(line, `${quoted(content)} is not of the form ${form}`);
      }
      isAmongOthers = true;
      others += 1;
      continue;
    }
    isAmongOthers = false;
    const { 1: process = '', 2: type = '', 3: f = '', 4: rest = '' } = match;
    if (type === 'invoke' && process !== ':nemesis') clients.add(process);
    // The nemesis is written as a keyword, and its values need not be EDN.
    if (process.startsWith(':') && !clients.has(process)) continue;
    if (rest === '') {
      throw new HistoryFileError(line, 'the line ends without a value, where nil stands for none');
    }
    const reader = new EdnReader(rest, line);
    const value = reader.next()?.value ?? null;
    const event = eventOfJepsen(line, {
      process: Number.isNaN(Number(process)) ? process : Number(process),
      type: `:${type}`,
      f: nameOf(f),
      value,
    });
    if (event !== undefined) events.push(event);
  }
  if (events.length === 0) {
    throw new HistoryFileError(
      1,
      'none of its lines is about an operation, as 0 :invoke :read nil is: take history.txt or history.edn',
    );
  }
  const notes = others === 0 ? [] : [`${others} lines of the log are about no operation`];
  return { events, notes, isJepsen: true };
}
