import { SourceMap, type SourceMapPayload } from 'node:module';
import { relative, resolve } from 'node:path';
import { mappedColumn } from './added-code.ts';

const BUNDLE = '.bundle.js';

/** A line of a printed stack. `inspect` begins an error's fields after the last one. */
const FRAME = /\n +at .*(?::\d+:\d+\)?|\(<anonymous>\))(?= \{$|,$|$)/gm;

/** Turns places in the script of a service into places in its own files: `src/store.ts:12:5`. */
export class Places {
  /** The name under which the script runs. */
  readonly filename: string;
  readonly #script: string;
  readonly #map: string;
  #parsed: { readonly lines: readonly string[]; readonly map: SourceMap } | undefined;

  /** @param script with watched loops */
  constructor(mainPath: string, script: string, map: string) {
    this.filename = `${mainPath}${BUNDLE}`;
    this.#script = script;
    this.#map = map;
  }

  /** The first place of an error's stack that lies in the service's files. */
  ofError(error: unknown): string | undefined {
    const stack = error instanceof Error && typeof error.stack === 'string' ? error.stack : '';
    return this.#pieces(stack).find(({ place }) => place !== undefined)?.place;
  }

  /** Rewrites the stacks in a text that the service prints. Their lines in the simulator and in Node.js go. */
  inText(text: string): string {
    if (!text.includes(this.filename)) return text;
    const isOwn = (frame: string) => this.#pieces(frame).some(({ place }) => place !== undefined);
    const short = text.replaceAll(FRAME, (frame) => (isOwn(frame) ? frame : ''));
    return this.#pieces(short)
      .map(({ place = '<simulation>', rest }, at) => (at === 0 ? rest : `${place}${rest}`))
      .join('');
  }

  /** Cuts a text at each place in the script. */
  #pieces(text: string): readonly { readonly place?: string | undefined; readonly rest: string }[] {
    const [first = '', ...others] = text.split(this.filename);
    const pieces = others.map((piece) => {
      const [numbers = '', row, column] = /^:(\d+):(\d+)/.exec(piece) ?? [];
      const place = numbers === '' ? undefined : this.#placeAt(Number(row) - 1, Number(column) - 1);
      return { place, rest: piece.slice(numbers.length) };
    });
    return [{ rest: first }, ...pieces];
  }

  #placeAt(row: number, column: number): string | undefined {
    this.#parsed ??= {
      lines: this.#script.split('\n'),
      map: new SourceMap(JSON.parse(this.#map) as SourceMapPayload),
    };
    const { lines, map } = this.#parsed;
    const entry = map.findEntry(row, mappedColumn(lines[row] ?? '', column));
    if (!('originalSource' in entry) || entry.originalSource.startsWith('netsplit'))
      return undefined;
    const file = relative(process.cwd(), resolve(this.filename, '..', entry.originalSource));
    return `${file}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  }
}
