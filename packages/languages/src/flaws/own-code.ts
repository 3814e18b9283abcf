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

/** The language of a folder, and a function that returns the first place that matches: `node.py:12`. */
export function searchOwnCode(folder: string): {
  readonly language: Language;
  readonly placeOf: (code: RegExp) => string | undefined;
} {
  const { language, paths } = programIn(folder);
  const files = ownCode(folder, language, paths);
  const placeOf = (code: RegExp): string | undefined => {
    for (const [path, lines] of files) {
      const at = lines.findIndex((line) => code.test(line));
      if (at >= 0) return `${path}:${at + 1}`;
    }
    return undefined;
  };
  return { language, placeOf };
}

/** The lines of the student's files that belong to the program, without comments and strings. */
function ownCode(
  folder: string,
  language: Language,
  paths: readonly string[],
): (readonly [path: string, lines: readonly string[]])[] {
  const { main, library, contract } = LANGUAGES[language];
  const read = (path: string): string =>
    readFileSync(join(folder, path), 'utf8').replace(NO_CODE[language], (text) =>
      text.replaceAll(/[^\n]/g, ''),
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
