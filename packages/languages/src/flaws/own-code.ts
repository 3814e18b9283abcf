// Searches the lines of a program that its student wrote.
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { programIn } from '../build.ts';
import { type Language, LANGUAGES } from '../language.ts';

/** Comments and strings. An unfinished one matches too, so no text is read twice. */
const NO_CODE: Readonly<Record<Language, RegExp>> = {
  python: /#.*|("""|''')[^]*?(?:\1|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/g,
  go: /\/\/.*|\/\*[^]*?(?:\*\/|$)|`[^`]*`?|'\\?"'|"(?:\\.|[^"\\\n])*"?/g,
  rust: /\/\/.*|\/\*[^]*?(?:\*\/|$)|'\\?"'|"(?:\\[^]|[^"\\])*"?/g,
};

/** A line without its comment, and with its strings emptied. */
export interface CodeLine {
  /** Such as `node.py:12`. */
  readonly place: string;
  readonly number: number;
  readonly code: string;
}

export interface OwnCode {
  readonly language: Language;
  readonly lines: readonly CodeLine[];
  /** The place of the first line that matches. */
  readonly placeOf: (code: RegExp) => string | undefined;
}

/** Reads the program in a folder. */
export function searchOwnCode(folder: string): OwnCode {
  const { language, paths } = programIn(folder);
  const lines = ownCode(folder, language, paths).flatMap(([path, codes]) =>
    codes.map((code, at) => ({ place: `${path}:${at + 1}`, number: at + 1, code })),
  );
  return {
    language,
    lines,
    placeOf: (pattern) => lines.find(({ code }) => pattern.test(code))?.place,
  };
}

/** The lines below this one that are indented further: the body of its class, function or loop. */
export function linesInside(head: CodeLine, { lines }: OwnCode): readonly CodeLine[] {
  const below = lines.slice(lines.indexOf(head) + 1).filter(({ code }) => code.trim() !== '');
  const end = below.findIndex((line) => indentOf(line) <= indentOf(head));
  return end === -1 ? below : below.slice(0, end);
}

export const indentOf = ({ code }: CodeLine): number => code.search(/\S/);

/** The lines of the student's files that belong to the program, without comments and with empty strings. */
function ownCode(
  folder: string,
  language: Language,
  paths: readonly string[],
): (readonly [path: string, lines: readonly string[]])[] {
  const { main, library, contract } = LANGUAGES[language];
  const read = (path: string): string =>
    readFileSync(join(folder, path), 'utf8').replace(
      NO_CODE[language],
      (text) => (/^[#/]/.test(text) ? '' : '""') + text.replaceAll(/[^\n]/g, ''),
    );
  // Go compiles a whole folder. Elsewhere, a file that the main one does not name may be a script of its own.
  const words = new Set(read(main).match(/\w+/g));
  const isUsed = (path: string): boolean =>
    language === 'go'
      ? /^[^/\\]+(?<!_test)\.go$/.test(path)
      : path === main || words.has(basename(path).replace(/\.\w+$/, ''));
  return paths
    .filter((path) => path !== library && path !== contract && isUsed(path))
    .map((path) => [path, read(path).split('\n')]);
}
