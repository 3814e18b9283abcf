import type { Language } from '../language.ts';
import { searchOwnCode } from './own-code.ts';

const FILE_USE: Readonly<Record<Language, RegExp>> = {
  python:
    /(?<![.\w]|def )open\((?!os\.devnull)|\bbasicConfig\(.*\bfilename\s*=|FileHandler\(|\.(read|write)_(text|bytes)\(/,
  go: /\b(os|ioutil)\.(Create|Open|OpenFile|ReadFile|WriteFile)\((?!os\.DevNull)/,
  rust: /\b(File::(create|open)|OpenOptions::new|fs::(read|read_to_string|write))\(/,
};

/** The first line of a folder's program that opens a file: `node.py:12`. That fails in grading. */
export function placeOfFileUse(folder: string): string | undefined {
  const { language, placeOf } = searchOwnCode(folder);
  return placeOf(FILE_USE[language]);
}

/** A change of Python's path, unless it adds the file's own folder; or a module of Rust with a path of its own. */
const OUTSIDE_IMPORT =
  /\bsys\.path(\.(append|insert|extend)\((?!(0, *)?os\.path\.dirname\((os\.path\.abspath\()?__file__\)+\s*$)|\s*\+?=[^=]|\[.*\]\s*=[^=])|#\[path\b/;

/** The first line that may load code from outside of the folder. A hand-in has only the folder. */
export function placeOfOutsideImport(folder: string): string | undefined {
  return searchOwnCode(folder).placeOf(OUTSIDE_IMPORT);
}
