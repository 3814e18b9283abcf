const PLAIN = /^[\p{L}\p{M}\p{N}_./:@%+,=-]+$/u;
/** A POSIX shell acts on these characters even between double quotes. */
const EXPANDED = /["$`\\!]/;

/** Quotes a text, if needed, so that it is one word of a command that the user copies. */
export function shellWord(text: string): string {
  // The command prompt of Windows knows no single quotes, and a backslash is part of a path there.
  if (process.platform === 'win32')
    return PLAIN.test(text.replaceAll('\\', '/')) ? text : `"${text}"`;
  if (PLAIN.test(text)) return text;
  return EXPANDED.test(text) ? `'${text.replaceAll("'", String.raw`'\''`)}'` : `"${text}"`;
}
