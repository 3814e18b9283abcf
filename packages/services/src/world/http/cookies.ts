/**
 * Tells apart the values of `set-cookie`, which a message joins as it does those of any header. A cookie's value has no
 * space, and no `=` follows the comma in a date.
 */
export function cookiesIn(joined: string): string[] {
  return joined.split(/, (?=[^\s;,=]+=)/);
}
