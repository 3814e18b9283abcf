// JSON has only texts as keys. Go and Rust turn them back into numbers, and Python does not.

import type { Life } from './life-record.ts';
import type { OwnCode } from './own-code.ts';

/** Describes the first dict in a message or on a disk whose keys were numbers, unless the program converts keys somewhere. */
export function numberKey(program: OwnCode, lives: readonly Life[]): string | undefined {
  if (program.language !== 'python' || convertsKeys(program)) return undefined;
  for (const { id, events } of lives) {
    for (const effect of events.flatMap(({ answer }) => answer.effects)) {
      const [verb, value] =
        'message' in effect
          ? ['sent', effect.message]
          : ['wrote', effect.do === 'write' ? effect.value : undefined];
      const key = numberKeyIn(value);
      if (key !== undefined)
        return `${id} ${verb} a dict with the key "${key}". JSON has only texts as keys: if this was the number ${key}, it comes back as a text, and a look-up with the number finds nothing. Convert such keys with int(key), or use a list of pairs.`;
    }
  }
  return undefined;
}

/** Whether it calls `int` on the variable of a loop, or `str` to make a key. */
function convertsKeys({ lines }: OwnCode): boolean {
  const text = lines.map(({ code }) => code).join('\n');
  return (
    /\bmap\(int\b|(\[|\.(get|pop|setdefault)\(|[{,] *)str\([^()]*\) *[\]:,)]/.test(text) ||
    text.matchAll(/\bfor \(?(\w+)/g).some(([, name]) => text.includes(`int(${name})`))
  );
}

function numberKeyIn(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const keys = Array.isArray(value) ? [] : Object.keys(value);
  if (keys.length > 0 && keys.every((key) => /^-?\d+$/.test(key))) return keys[0];
  return Object.values(value).values().map(numberKeyIn).find(Boolean);
}
