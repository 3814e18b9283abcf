/** A quoted path that begins with `./` or `../`. */
const RELATIVE_PATH = /['"](\.\.?\/[^'"\n]{1,240})['"]/g;

/** A file's name as macOS and Windows compare it. */
export const nameKey = (path: string): string =>
  path
    .slice(path.lastIndexOf('/') + 1)
    .normalize('NFC')
    .toLowerCase();

/** The {@link nameKey} of each file that a text may import. Hostile text is only scanned here, never parsed. */
export function importedNames(content: Buffer): readonly string[] {
  const paths = Array.from(content.toString().matchAll(RELATIVE_PATH), ([, path = '']) => path);
  // `./log` and `./log.js` may both name `log.ts`.
  return paths.map(nameKey).flatMap((name) => [name, name.replace(/(\.[jt]s)?$/, '.ts')]);
}
