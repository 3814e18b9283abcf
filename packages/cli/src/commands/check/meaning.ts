import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Meaning, Vocabulary } from '@netsplit/checkers';
import type { Context } from '../../command.ts';

/** Enough characters of a trace to contain the name of its lab. */
const BEGINNING = 1000;

/**
 * If the file is a lab's trace, returns how the lab's requests translate into operations of the model. `history.ts` in the
 * lab's folder defines that.
 *
 * @returns undefined if the requests are the model's operations already
 */
export async function meaningIn(
  file: string,
  model: Vocabulary,
  { desk }: Context,
): Promise<Meaning | undefined> {
  const [, name = ''] = /^\{"netsplitTrace":\d+,"lab":"([\w-]+)"/.exec(beginningOf(file)) ?? [];
  const lab = name === '' ? undefined : desk.labNamed(name);
  const path = lab && join(lab.dir, 'history.ts');
  if (path === undefined || !existsSync(path)) return undefined;
  const { importLabFile } = await import('@netsplit/harness/host');
  const { meanings } = await importLabFile<{ meanings: Record<string, Meaning> }>(path);
  return meanings?.[model];
}

/** The first characters of a file. Empty if it cannot be read: reading the history will report why. */
function beginningOf(file: string): string {
  try {
    // A pipe gives its bytes only once, and the history needs them.
    if (!statSync(file).isFile()) return '';
    const descriptor = openSync(file, 'r');
    try {
      const bytes = Buffer.alloc(BEGINNING);
      return bytes.toString('utf8', 0, readSync(descriptor, bytes));
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return '';
  }
}
