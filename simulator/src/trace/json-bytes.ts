const FIRST_BYTES = 4096;
/** Deeper values are left to `JSON.stringify`, which needs less of the stack. */
const MAX_DEPTH = 32;
/** `JSON.stringify` is faster for longer strings. */
const MAX_STRING_LENGTH = 200;
/** Of an integer of 32 bits. */
const MAX_DIGITS = 10;
const POWERS_OF_TEN = [1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10];

const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const ZERO = 0x30;
const COLON = 0x3a;
const OPEN_BRACKET = 0x5b;
const BACKSLASH = 0x5c;
const CLOSE_BRACKET = 0x5d;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;
const LAST_ASCII = 0x7f;

/** A constant ASCII text, packed so that eight characters are written at once. */
export class Piece {
  readonly length: number;
  /** Eight ASCII characters are never a NaN, so a float keeps them exactly. */
  readonly words: number[] = [];

  constructor(text: string) {
    this.length = text.length;
    const word = new DataView(new ArrayBuffer(8));
    for (let at = 0; at < text.length; at += 8) {
      for (let byte = 0; byte < 8; byte++) word.setUint8(byte, text.charCodeAt(at + byte));
      this.words.push(word.getFloat64(0, true));
    }
  }
}

/**
 * A growing buffer of JSON in UTF-8. Values get the same text as from `JSON.stringify`. For the small
 * values of an event this is several times faster, because it makes no strings.
 */
export class JsonBytes {
  #bytes = new Uint8Array(FIRST_BYTES);
  #view = new DataView(this.#bytes.buffer);
  #length = 0;
  readonly #encoder = new TextEncoder();

  get length(): number {
    return this.#length;
  }

  /** Empties the buffer. The returned bytes are valid until the next write. */
  take(): Uint8Array {
    const bytes = this.#bytes.subarray(0, this.#length);
    this.#length = 0;
    return bytes;
  }

  /** Writes a text as it is. */
  text(text: string): void {
    const free = this.#room(3 * text.length).subarray(this.#length);
    this.#length += this.#encoder.encodeInto(text, free).written;
  }

  piece({ words, length }: Piece): void {
    this.#room(length + 7);
    const view = this.#view;
    const start = this.#length;
    view.setFloat64(start, words[0] as number, true);
    for (let at = 1; at < words.length; at++) {
      view.setFloat64(start + 8 * at, words[at] as number, true);
    }
    this.#length = start + length;
  }

  /** Writes plain data: no value in it is a function, a symbol, a bigint or an instance of a class. */
  value(value: unknown, depth = 0): void {
    if (typeof value === 'string') this.string(value);
    else if (typeof value === 'number') this.number(value);
    else if (typeof value !== 'object' || value === null) this.#ascii(String(value ?? null));
    else if (depth === MAX_DEPTH) this.text(JSON.stringify(value));
    else if (Array.isArray(value)) this.#array(value, depth + 1);
    else this.#object(value, depth + 1);
  }

  /** Adds the fields of `object` to an open object that has a field already. */
  fields(object: object): void {
    this.#fields(object, COMMA, 1);
  }

  string(text: string): void {
    const { length } = text;
    if (length > MAX_STRING_LENGTH) return this.text(JSON.stringify(text));
    const bytes = this.#room(length + 2);
    let end = this.#length;
    bytes[end++] = QUOTE;
    for (let at = 0; at < length; at++) {
      const code = text.charCodeAt(at);
      if (code < SPACE || code === QUOTE || code === BACKSLASH || code > LAST_ASCII) {
        return this.text(JSON.stringify(text));
      }
      bytes[end++] = code;
    }
    bytes[end++] = QUOTE;
    this.#length = end;
  }

  number(number: number): void {
    let rest = number | 0;
    if (rest !== number || rest < 0) {
      return this.#ascii(Number.isFinite(number) ? String(number) : 'null');
    }
    const bytes = this.#room(MAX_DIGITS);
    const start = this.#length;
    let end = start + 1;
    while (rest >= (POWERS_OF_TEN[end - start] as number)) end += 1;
    for (let at = end - 1; at >= start; at--) {
      const tens = (rest / 10) | 0;
      bytes[at] = ZERO + rest - tens * 10;
      rest = tens;
    }
    this.#length = end;
  }

  #array(array: readonly unknown[], depth: number): void {
    this.#byte(OPEN_BRACKET);
    for (let at = 0; at < array.length; at++) {
      if (at > 0) this.#byte(COMMA);
      this.value(array[at], depth);
    }
    this.#byte(CLOSE_BRACKET);
  }

  #object(object: object, depth: number): void {
    const start = this.#length;
    this.#fields(object, OPEN_BRACE, depth);
    if (this.#length === start) this.#byte(OPEN_BRACE);
    this.#byte(CLOSE_BRACE);
  }

  /** @param first the character before the first field */
  #fields(object: object, first: number, depth: number): void {
    let before = first;
    for (const key in object) {
      // In such a loop, V8 makes this call free. It does not do that for `Object.hasOwn`.
      if (!Object.prototype.hasOwnProperty.call(object, key)) continue;
      const value = (object as Record<string, unknown>)[key];
      if (value === undefined) continue;
      this.#byte(before);
      this.string(key);
      this.#byte(COLON);
      this.value(value, depth);
      before = COMMA;
    }
  }

  #ascii(text: string): void {
    for (let at = 0; at < text.length; at++) this.#byte(text.charCodeAt(at));
  }

  #byte(byte: number): void {
    this.#room(1)[this.#length++] = byte;
  }

  /** The buffer, with room for `count` more bytes. */
  #room(count: number): Uint8Array {
    if (this.#length + count > this.#bytes.length) this.#grow(count);
    return this.#bytes;
  }

  #grow(count: number): void {
    const larger = new Uint8Array(2 * this.#bytes.length + count);
    larger.set(this.#bytes);
    this.#bytes = larger;
    this.#view = new DataView(larger.buffer);
  }
}
