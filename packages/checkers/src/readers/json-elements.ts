import { linesOf, quoted } from './lines.ts';
import { HistoryFileError } from './problem.ts';

export interface Element {
  /** The line in which it begins, counted from 1. */
  readonly line: number;
  readonly value: unknown;
}

/**
 * Returns the elements of a JSON array, or the documents of a text, each with its line, which JSON.parse does not report. A
 * document may be longer than a line.
 */
export function elementsOf(text: string): Element[] {
  const start = text.search(/\S/);
  if (text[start] === '[') return inArray(text, start);
  const [first] = linesOf(text);
  const elements =
    first !== undefined && isWhole(first.content)
      ? Array.from(linesOf(text), ({ line, content }) => ({ line, value: parse(line, content) }))
      : split(text, start, lineAt(text, start), undefined).elements;
  const [only] = elements;
  return elements.length === 1 && only !== undefined ? within(only) : elements;
}

/** Unwraps a document whose only array is the history: `{"history": [ … ]}`. */
function within(element: Element): Element[] {
  const { line, value } = element;
  if (typeof value !== 'object' || value === null) return [element];
  const lists = Object.values(value).filter(
    (one): one is unknown[] => Array.isArray(one) && typeof one[0] === 'object',
  );
  const [list] = lists;
  if ('type' in value || 'input' in value || lists.length !== 1 || list === undefined)
    return [element];
  return list.map((one) => ({ line, value: one }));
}

function isWhole(line: string): boolean {
  try {
    JSON.parse(line);
    return true;
  } catch {
    // A document that continues in the next line ends with one of these characters.
    return !/[[{,:]$/.test(line);
  }
}

function inArray(text: string, start: number): Element[] {
  const { elements, end, line } = split(text, start + 1, lineAt(text, start), ']');
  if (end === undefined) {
    throw new HistoryFileError(
      line,
      'the array is cut off: it begins with [ and has no ] at its end',
    );
  }
  const rest = text.slice(end).trim();
  if (rest !== '') {
    throw new HistoryFileError(
      lineAt(text, end),
      `${quoted(rest)} stands after the end of the array`,
    );
  }
  return elements;
}

interface Split {
  readonly elements: Element[];
  /** The place after the closing bracket; undefined if there was none. */
  readonly end: number | undefined;
  readonly line: number;
}

/** Splits a text into its values: at commas in an array, and else where each value ends. */
function split(text: string, start: number, firstLine: number, closing: ']' | undefined): Split {
  const elements: Element[] = [];
  let line = firstLine;
  let from = start;
  let depth = 0;
  const take = (to: number) => {
    const content = text.slice(from, to);
    const leading = content.search(/\S/);
    const begins = line + linesIn(leading < 0 ? '' : content.slice(0, leading));
    elements.push({ line: begins, value: parse(begins, content.trim()) });
    line += linesIn(content);
  };
  for (let at = start; at < text.length; at += 1) {
    const character = text[at];
    if (character === '"') at = endOfString(text, at);
    else if (character === '[' || character === '{') depth += 1;
    else if ((character === ']' || character === '}') && depth > 0) {
      depth -= 1;
      if (depth > 0 || closing !== undefined) continue;
      take(at + 1);
      from = at + 1;
    } else if (
      closing !== undefined &&
      depth === 0 &&
      (character === ',' || character === closing)
    ) {
      // An array may be empty, or end with a comma.
      const isEmpty = text.slice(from, at).trim() === '';
      if (character === ',' || !isEmpty) take(at);
      from = at + 1;
      if (character === closing) return { elements, end: from, line };
    }
  }
  if (closing === undefined && text.slice(from).trim() !== '') take(text.length);
  return { elements, end: undefined, line };
}

function parse(line: number, text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    throw new HistoryFileError(line, `${quoted(text)} is not JSON`);
  }
}

/** Returns the place of the quote that ends the string, or the end of the text. */
function endOfString(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at += 1) {
    if (text[at] === '\\') at += 1;
    else if (text[at] === '"') return at;
  }
  return text.length;
}

function lineAt(text: string, at: number): number {
  return 1 + linesIn(text.slice(0, at));
}

function linesIn(text: string): number {
  return text.split('\n').length - 1;
}
