import type { SourceFile } from '../subject/check.ts';

/** Undoes the compiler's spellings in a sentence that quotes compiled code. It writes `void 0`, `1e3`, and `state2` for a second `state`. */
export function inSourceWords(sentence: string, files: readonly SourceFile[]): string {
  const words = new Set(files.flatMap(({ text }) => text.match(/[\w$]+/g) ?? []));
  return sentence
    .replaceAll(/\s*\n\s*/g, ' ')
    .replaceAll('/* @__PURE__ */ ', '')
    .replaceAll(/\bvoid 0\b/g, 'undefined')
    .replaceAll(/"([^"'\\]*)"/g, "'$1'")
    .replaceAll(/[\w$]+/g, (word) => {
      if (words.has(word)) return word;
      if (/^\d+e\d+$/.test(word)) return String(Number(word));
      const name = word.replace(/\d+$/, '');
      return words.has(name) ? name : word;
    });
}
