import { misformedTag } from '../state/encoded.ts';
import { MAX_DEPTH } from '../state/state-error.ts';

/**
 * The maximum nesting of a valid line: state at its maximum depth, where each level can be a Map and
 * take three.
 */
const MOST_NESTED = 3 * MAX_DEPTH + 20;

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const OPEN_LIST = 0x5b;
const CLOSE_LIST = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;

/**
 * Whether a line is nested deeper than any valid trace. Checked on the text, before a recursive walk
 * would exhaust the stack.
 */
export function isTooDeep(line: string): boolean {
  if (line.length < MOST_NESTED) return false;
  let depth = 0;
  for (let at = 0; at < line.length; at++) {
    const code = line.charCodeAt(at);
    if (code === QUOTE) at = endOfText(line, at);
    else if (code === CLOSE_LIST || code === CLOSE_OBJECT) depth -= 1;
    else if (code === OPEN_LIST || code === OPEN_OBJECT) {
      depth += 1;
      if (depth > MOST_NESTED) return true;
    }
  }
  return false;
}

/** The position of the closing quote of a JSON string. */
function endOfText(line: string, begin: number): number {
  let at = begin + 1;
  while (at < line.length && line.charCodeAt(at) !== QUOTE) {
    at += line.charCodeAt(at) === BACKSLASH ? 2 : 1;
  }
  return at;
}

/**
 * Whether a line may contain tagged values, such as a Map. Most lines contain none and need no search.
 */
export function mayBeTagged(line: string): boolean {
  // The first search is several times faster, because the second stops at every quote.
  return line.includes('$') && line.includes('"$');
}

/**
 * The first tagged value whose content does not fit its tag, such as `{"$map":""}`.
 *
 * @returns its path below the value, and its problem: `.0.1 is no Map: {"$map":""}`
 */
export function misencoded(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const kind = misformedTag(value);
  if (kind !== undefined) return ` is no ${kind}: ${JSON.stringify(value).slice(0, 60)}`;
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
  for (let index = 0; index < parts.length; index++) {
    const found = misencoded(parts[index]);
    if (found !== undefined) return `.${Object.keys(value)[index]}${found}`;
  }
  return undefined;
}
