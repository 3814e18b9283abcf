// Keeps a bundle in a folder, until a file that it was made of changes:
//
//   bundle.json  names the current bundle, and the files that it was made of
//   <name>/      a bundle
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

/** Another process may still load files of an older bundle. */
const KEEP_OLD_MS = 24 * 60 * 60 * 1000;

/**
 * The folder of a bundle. It is made if there is none, or if a file has changed since.
 *
 * @param {string} cache
 * @param {string} version a bundle of another version is out of date
 * @param {(folder: string) => Promise<string[]>} make writes the bundle, and returns the files that it depends on
 * @returns {Promise<string>}
 */
export async function cachedBundle(cache, version, make) {
  const index = join(cache, 'bundle.json');
  const current = currentBundle(index, version);
  if (current !== undefined) return join(cache, current);
  const { threadId } = await import('node:worker_threads');
  const name = `${process.pid}-${threadId}-${Date.now().toString(36)}`;
  const beganMs = Date.now();
  const files = await make(join(cache, name));
  // The bundle may have the old text of such a file, so the next start makes it again.
  if (files.some((path) => hasChangedSince(path, beganMs))) return join(cache, name);
  // Written beside and renamed, so that no other process reads half of it.
  const written = join(cache, `${name}.json`);
  const stamps = files.map((path) => [path, stampOf(path)]);
  mkdirSync(cache, { recursive: true });
  writeFileSync(written, JSON.stringify({ name, version, files: stamps }));
  renameSync(written, index);
  removeOldEntries(cache);
  return join(cache, name);
}

function currentBundle(index, wanted) {
  if (!existsSync(index)) return undefined;
  const { name, version, files } = JSON.parse(readFileSync(index, 'utf8'));
  if (version !== wanted) return undefined;
  return files.every(([path, stamp]) => stampOf(path) === stamp) ? name : undefined;
}

/** Changes when the file does. The time of the last content change would not do: all files out of an archive have the same. */
function stampOf(path) {
  const { ctimeMs, size } = statSync(path, { throwIfNoEntry: false }) ?? {};
  return `${ctimeMs} ${size}`;
}

/** A time in the future comes from the clock of another machine, and tells nothing. */
function hasChangedSince(path, ms) {
  const { ctimeMs = 0 } = statSync(path, { throwIfNoEntry: false }) ?? {};
  return ctimeMs > ms && ctimeMs <= Date.now() + 1;
}

function removeOldEntries(cache) {
  for (const name of readdirSync(cache)) {
    const path = join(cache, name);
    const changedMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Date.now() - changedMs > KEEP_OLD_MS) rmSync(path, { recursive: true, force: true });
  }
}
