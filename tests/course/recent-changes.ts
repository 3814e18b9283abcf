/**
 * Whether one of these files or folders has changed lately. CI lists such files in `NETSPLIT_CHANGED`, one in each line, and leaves
 * out the slowest tests of the others. Without that list, everything counts as changed.
 *
 * @param starts the beginnings of paths, from the root of the repository
 */
export function hasChanged(...starts: readonly string[]): boolean {
  const files = process.env['NETSPLIT_CHANGED']?.split('\n');
  return files?.some((file) => starts.some((start) => file.startsWith(start))) ?? true;
}
