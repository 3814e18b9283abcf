/** A text in quotes, or an escaped character of a regular expression. */
const KEPT = /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`|\\./;
const GAP = /(?:\s|\/\/.*|\/\*[^]*?\*\/)+/;
const KEPT_OR_GAP = new RegExp(`(${KEPT.source})|${GAP.source}`, 'g');

/** Puts code on one line. It leaves out comments, which would seem to hide the rest, and keeps the spaces inside texts. */
export function oneLine(code: string): string {
  return code.replaceAll(
    KEPT_OR_GAP,
    (_, kept?: string) => kept?.replaceAll(/\r?\n\s*/g, ' ') ?? ' ',
  );
}
