/** A comment, a string, or the operator `//`. An unfinished string matches too, so no text is read twice. */
const FOREIGN =
  /#.*|("""|''')(?:\\[^]|[^])*?(?:\1|$)|"(?:\\[^]|[^"\\\n])*"?|'(?:\\[^]|[^'\\\n])*'?|\/\//g;

/** Prepares Python for the scanner of JavaScript: removes comments and docstrings, and empties strings. Lines keep their numbers. */
export function scannablePython(text: string): string {
  return text.replace(FOREIGN, (found, tripleQuote: string | undefined) => {
    if (found === '//') return '/';
    const lineBreaks = found.replaceAll(/[^\n]/g, '');
    return found.startsWith('#') || tripleQuote !== undefined ? lineBreaks : `""${lineBreaks}`;
  });
}
