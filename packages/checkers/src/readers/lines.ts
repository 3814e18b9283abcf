/** A line of a text, without the space around it. */
interface Line {
  /** Its number, from 1. */
  readonly line: number;
  readonly content: string;
}

/** The lines of a text that are not empty. */
export function* linesOf(text: string): Generator<Line> {
  let line = 0;
  for (let start = 0; start < text.length;) {
    const found = text.indexOf('\n', start);
    const end = found < 0 ? text.length : found;
    line += 1;
    // `trim` also removes a byte-order mark.
    const content = text.slice(start, end).trim();
    if (content !== '') yield { line, content };
    start = end + 1;
  }
}

/** Quotes a line for a message, and cuts a long one. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > MOST_QUOTED ? `${text.slice(0, MOST_QUOTED)}…` : text);
}

const MOST_QUOTED = 80;
