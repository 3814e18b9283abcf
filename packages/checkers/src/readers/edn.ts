import { quoted } from './lines.ts';
import { HistoryFileError } from './problem.ts';

/** A value, and the line in which it begins, counted from 1. */
export interface PlacedValue {
  readonly line: number;
  readonly value: unknown;
}

/** A map of an EDN text. Its keys are names of keywords, and the text of any other key. */
export type EdnMap = Readonly<Record<string, unknown>>;

/**
 * Reads the values of an EDN text, one after the other. Keywords and symbols are texts, a keyword with its colon; vectors, lists
 * and sets are arrays; a tagged value is its value.
 *
 * Netsplit has its own reader, because published EDN readers for JavaScript accept truncated text and do not report lines.
 *
 * @throws {HistoryFileError} with the line, for text that is not EDN
 */
export class EdnReader {
  readonly #text: string;
  #at = 0;
  /** The line at `#countedTo`, up to which line ends have been counted. */
  #line = 1;
  #countedTo = 0;
  readonly #open: string[] = [];

  constructor(text: string, firstLine = 1) {
    this.#text = text;
    this.#line = firstLine;
  }

  /** The next value; undefined at the end of the text. */
  next(): PlacedValue | undefined {
    this.#skipSpace();
    if (this.#at >= this.#text.length) return undefined;
    const line = this.lineHere();
    return { line, value: this.#value() };
  }

  /**
   * Enters a vector or list, so that {@link element} returns its elements one by one. Returns false if there
   * is none here.
   */
  enter(): boolean {
    this.#skipSpace();
    if (this.#text[this.#at] !== '[' && this.#text[this.#at] !== '(') return false;
    this.#open.push(CLOSING[this.#text[this.#at] as '[' | '(']);
    this.#at += 1;
    return true;
  }

  /** The next element of the vector or list that was entered; undefined after the last. */
  element(): PlacedValue | undefined {
    this.#skipSpace();
    const closing = this.#open.at(-1);
    if (this.#at >= this.#text.length) this.#fail(`the text is cut off: a ${closing} is missing`);
    if (this.#text[this.#at] !== closing) return this.next();
    this.#at += 1;
    this.#open.pop();
    return undefined;
  }

  lineHere(): number {
    for (let at = this.#countedTo; at < this.#at; at += 1) {
      if (this.#text.charCodeAt(at) === NEWLINE) this.#line += 1;
    }
    this.#countedTo = this.#at;
    return this.#line;
  }

  /** The rest of the text, for error messages. */
  get rest(): string {
    return this.#text.slice(this.#at, this.#at + 200).split('\n', 1)[0] ?? '';
  }

  #value(): unknown {
    const character = this.#text[this.#at];
    switch (character) {
      case '[':
      case '(':
        this.#at += 1;
        return this.#values(CLOSING[character]);
      case '{':
        this.#at += 1;
        return this.#map();
      case '"':
        return this.#string();
      case '#':
        return this.#dispatch();
      // Metadata: it is left out, and the value after it is returned.
      case '^': {
        this.#at += 1;
        this.#expectValue('^');
        return this.#expectValue('^');
      }
      case '\\':
        this.#at += 1;
        return this.#text[this.#at] === undefined
          ? this.#fail('it ends with \\')
          : this.#character();
      case ']':
      case ')':
      case '}':
        return this.#fail(`${character} closes nothing`);
      default:
        return this.#atom();
    }
  }

  #values(closing: string): unknown[] {
    const values: unknown[] = [];
    for (;;) {
      this.#skipSpace();
      if (this.#text[this.#at] === closing) {
        this.#at += 1;
        return values;
      }
      if (this.#at >= this.#text.length) this.#fail(`the text is cut off: a ${closing} is missing`);
      values.push(this.#value());
    }
  }

  #map(): EdnMap {
    const values = this.#values('}');
    if (values.length % 2 === 1) this.#fail('a map has a key without a value');
    const map: Record<string, unknown> = Object.create(null) as Record<string, unknown>;
    for (let at = 0; at < values.length; at += 2) {
      const key = values[at];
      map[typeof key === 'string' ? nameOf(key) : JSON.stringify(key)] = values[at + 1];
    }
    return map;
  }

  #dispatch(): unknown {
    const next = this.#text[this.#at + 1];
    if (next === '{') {
      this.#at += 2;
      return this.#values('}');
    }
    if (next === '#') {
      this.#at += 2;
      return `##${String(this.#atom())}`;
    }
    this.#at += 1;
    const tag = this.#token();
    if (tag === '') this.#fail(`${quoted(`#${next ?? ''}`)} is no EDN`);
    return this.#expectValue(`#${tag}`);
  }

  #expectValue(after: string): unknown {
    this.#skipSpace();
    if (this.#at >= this.#text.length) this.#fail(`nothing follows ${after}`);
    return this.#value();
  }

  #string(): string {
    const start = this.#at;
    let at = start + 1;
    while (at < this.#text.length && this.#text[at] !== '"') at += this.#text[at] === '\\' ? 2 : 1;
    if (at >= this.#text.length) this.#fail('the text is cut off: a " is missing');
    this.#at = at + 1;
    const inner = this.#text.slice(start + 1, at);
    if (!inner.includes('\\')) return inner;
    return inner.replaceAll(/\\(u[0-9a-fA-F]{4}|[0-7]{1,3}|[^])/g, (_, escape: string) => {
      if (escape.length === 5) return String.fromCharCode(Number.parseInt(escape.slice(1), 16));
      if (/^[0-7]/.test(escape)) return String.fromCharCode(Number.parseInt(escape, 8));
      return ESCAPES[escape] ?? this.#fail(`\\${escape} stands for nothing in a string`);
    });
  }

  #character(): string {
    const name = `${this.#text[this.#at++] ?? ''}${this.#token()}`;
    return NAMED_CHARACTERS[name] ?? name;
  }

  #token(): string {
    const start = this.#at;
    while (this.#at < this.#text.length && !isDelimiter(this.#text.charCodeAt(this.#at))) {
      this.#at += 1;
    }
    return this.#text.slice(start, this.#at);
  }

  #atom(): unknown {
    const token = this.#token();
    switch (token) {
      case 'nil':
        return null;
      case 'true':
        return true;
      case 'false':
        return false;
      case '':
        return this.#fail(`${quoted(this.rest)} is no EDN`);
      default:
    }
    if (!NUMBER.test(token)) return token;
    const digits = token.endsWith('N') || token.endsWith('M') ? token.slice(0, -1) : token;
    const number = Number(digits);
    if (Number.isNaN(number)) return token;
    // A larger integer stays text: as a number, two different ones could become equal.
    return Number.isInteger(number) && !Number.isSafeInteger(number) ? digits : number;
  }

  #skipSpace(): void {
    for (;;) {
      const code = this.#text.charCodeAt(this.#at);
      if (code === SEMICOLON) {
        const end = this.#text.indexOf('\n', this.#at);
        this.#at = end < 0 ? this.#text.length : end;
      } else if (code === HASH && this.#text[this.#at + 1] === '_') {
        this.#at += 2;
        this.#expectValue('#_');
      } else if (isSpace(code)) this.#at += 1;
      else return;
    }
  }

  #fail(what: string): never {
    throw new HistoryFileError(this.lineHere(), what);
  }
}

/** Removes the colon of a keyword. */
export function nameOf(text: string): string {
  return text.startsWith(':') ? text.slice(1) : text;
}

const NUMBER = /^[+-]?\d/;
const NEWLINE = 10;
const SEMICOLON = 59;
const HASH = 35;
const CLOSING = { '[': ']', '(': ')' } as const;
const ESCAPES: Readonly<Record<string, string>> = {
  t: '\t',
  r: '\r',
  n: '\n',
  b: '\b',
  f: '\f',
  '\\': '\\',
  '"': '"',
};
const NAMED_CHARACTERS: Readonly<Record<string, string>> = {
  space: ' ',
  newline: '\n',
  return: '\r',
  tab: '\t',
};

/** EDN treats a comma as a space. */
function isSpace(code: number): boolean {
  return code <= 32 || code === 44 || code === 0xa0 || code === 0xfeff;
}

/** Whether a character ends a token: a space, a bracket, a quote, a comment. */
function isDelimiter(code: number): boolean {
  if (isSpace(code) || code === 34 || code === SEMICOLON) return true;
  return code === 40 || code === 41 || code === 91 || code === 93 || code === 123 || code === 125;
}
