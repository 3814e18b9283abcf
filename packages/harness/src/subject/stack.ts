import { SourceMap, type SourceMapPayload } from 'node:module';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { types } from 'node:util';
import type { CodePlace, Explanation } from '../contract/hosting.ts';
import type { Bundle } from './bundle.ts';
import type { SourceFile } from './check.ts';
import { guard } from './guard.ts';
import { codeFrame, placeText } from './problem.ts';
import { describeThrown, NO_ERROR } from './thrown.ts';

/** A stack frame in a student's code. */
export interface Frame {
  /** `src/server.ts` */
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** From 1. */
  readonly column: number;
  /** `Server.onMessage`; empty at the top of a file. */
  readonly function: string;
  readonly codeFrame: string;
}

/** An error with places in the student's own files. */
export interface MappedError {
  readonly message: string;
  /** The student's frames, innermost first: ours, and Node's, are left out. */
  readonly frames: readonly Frame[];
  readonly cure?: string;
}

/** Time limit for reading an error, because a getter of the student's code may loop. */
const READING_MS = 1000;
const MAX_STACK_TEXT = 100_000;
/** Longer error messages are cut. */
const MAX_MESSAGE = 2000;

/** Errors whose names are left out, because they tell a student nothing. */
const UNNAMED: ReadonlySet<string> = new Set([
  'Error',
  'EffectRefused',
  'StateError',
  'ValueError',
]);

/** A place in a student's file. Lines and columns count from 1. */
export interface Origin {
  readonly file: SourceFile;
  readonly line: number;
  readonly column: number;
}

/** Finds the student's lines in an error's stack. Node.js does not map the frames of `vm` scripts. */
export class StackMapper {
  readonly #bundle: Bundle;
  readonly #files: ReadonlyMap<string, SourceFile>;
  #map: SourceMap | undefined;

  constructor(bundle: Bundle, files: ReadonlyMap<string, SourceFile>) {
    this.#bundle = bundle;
    this.#files = files;
  }

  /** @param thrown anything at all: null, a proxy, an error whose getters throw or never return */
  map(thrown: unknown): MappedError {
    if (!types.isNativeError(thrown))
      return { message: describeThrown(thrown), frames: [], cure: NO_ERROR };
    const { name = 'Error', message: fullMessage = '', stack = '' } = textsOf(thrown);
    const text = fullMessage.slice(0, MAX_MESSAGE);
    const message = UNNAMED.has(name) ? text || name : `${name}: ${text}`;
    const cure = cureFor(name, text);
    return { message, frames: this.#frames(stack), ...(cure === undefined ? {} : { cure }) };
  }

  explain(thrown: unknown): Explanation {
    const { message, frames, cure } = this.map(thrown);
    const [top] = frames;
    const where = top === undefined ? {} : { place: placeText(top), excerpt: top.codeFrame };
    const [handler] = OTHER_HANDLER.exec(frames.at(-1)?.function ?? '') ?? [];
    return {
      message,
      ...where,
      ...(handler === undefined ? {} : { handler }),
      ...(cure === undefined ? {} : { cure }),
    };
  }

  /** The student's line at an offset in the bundle; undefined if the code there is not the student's. */
  placeAt(offset: number): CodePlace | undefined {
    const found = this.originAt(offset);
    if (found === undefined) return undefined;
    const { file, line, column } = found;
    const place = placeText({ file: file.name, line, column });
    return { place, excerpt: codeFrame(file.text, line, column, 2) };
  }

  /** Like {@link placeAt}, as data. */
  originAt(offset: number): Origin | undefined {
    const lines = this.#bundle.code.slice(0, offset).split('\n');
    return this.#origin(lines.length, (lines.at(-1)?.length ?? 0) + 1);
  }

  #frames(stack: string): readonly Frame[] {
    const lines = stack.slice(0, MAX_STACK_TEXT).split('\n');
    return lines.map((line) => this.#frame(line)).filter((frame) => frame !== undefined);
  }

  #frame(text: string): Frame | undefined {
    const [, called = '', script = '', line = '', column = ''] = FRAME.exec(text) ?? [];
    if (script !== this.#bundle.filename) return undefined;
    const found = this.#origin(Number(line), Number(column));
    if (found === undefined) return undefined;
    const { file, ...place } = found;
    return {
      file: file.name,
      ...place,
      function: called.replace(/^new /, '').replace(/ \[as .*\]$/, ''),
      codeFrame: codeFrame(file.text, place.line, place.column, 2),
    };
  }

  #origin(line: number, column: number): Origin | undefined {
    this.#map ??= new SourceMap(JSON.parse(this.#bundle.map) as SourceMapPayload);
    const entry = this.#map.findEntry(line - 1, column - 1);
    if (!('originalSource' in entry)) return undefined;
    const base = dirname(fileURLToPath(this.#bundle.filename));
    const file = this.#files.get(resolve(base, entry.originalSource));
    if (file === undefined) return undefined;
    return { file, line: entry.originalLine + 1, column: entry.originalColumn + 1 };
  }
}

/** `    at Server.onMessage (file:///lab/src.bundle.js:12:5)`, with or without the name. */
const FRAME = /^\s+at (?:(.*) \()?(.*):(\d+):(\d+)\)?$/;

/** A method that is named like a handler, and is none of the four that the simulator calls. */
const OTHER_HANDLER = /(?<=\.)on(?!(?:Start|Message|Timer|Request)$)[A-Z]\w*$/;

function cureFor(name: string, message: string): string | undefined {
  if (name === 'RangeError' && message.includes('call stack')) {
    return 'a function calls itself, or goes round in a circle of calls, and never ends';
  }
  if (/^send\('\d+', …\): there is no such node/.test(message)) {
    return 'this is a number, and not the name of a node. It may be the name of a timer, or a position in a list: for … in gives positions; for … of gives the items';
  }
  if (/object is not extensible|^Cannot (assign to read only|delete) property/.test(message)) {
    return 'this object is frozen, as this.peers and the constants of a file are. Keep a copy in a field, and change that. structuredClone(value) copies all levels, and { ...value } only the first';
  }
  const [, object = ''] = /^(this\.\w+) is not a function/.exec(message) ?? [];
  if (METHODS.has(object)) return `call one of its methods. ${METHODS.get(object)}`;
  const [, owner = ''] = /^([\w.]+)\.\w+ is not a function/.exec(message) ?? [];
  const methods = name === 'TypeError' ? METHODS.get(owner) : undefined;
  return methods === undefined ? undefined : `check the name. ${methods}`;
}

const METHODS: ReadonlyMap<string, string> = new Map([
  [
    'this',
    'Besides your own methods, a node has send, broadcast, respond, output, setTimer, cancelTimer, now and note',
  ],
  [
    'this.random',
    'The methods of this.random are float(), integer(min, max), chance(probability), pick(list) and shuffle(list)',
  ],
  [
    'this.disk',
    'The methods of this.disk are read(key), write(key, value), delete(key), keys() and sync()',
  ],
]);

type Texts = { [Key in 'message' | 'name' | 'stack']?: string };

/** Reads the name, message and stack of an error. If the stack cannot be read, it is made of the other two. */
function textsOf(error: Error): Texts {
  const texts: Texts = {};
  try {
    guard(() => {
      for (const key of ['message', 'name', 'stack'] as const) texts[key] = textIn(error, key);
    }, READING_MS);
  } catch {
    // The time limit was reached: return the part that was read.
  }
  return texts;
}

/** A property that holds a text; undefined for any other, and for one whose getter throws. */
function textIn(error: Error, key: keyof Texts): string | undefined {
  try {
    const text: unknown = error[key];
    return typeof text === 'string' ? text : undefined;
  } catch {
    return undefined;
  }
}
