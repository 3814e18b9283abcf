import type { LineSearch } from '../locate/locate.ts';
import { contractOf } from '../subject/load-subject.ts';
import { bundleCode } from '../subject/load.ts';
import type { Problem } from '../subject/problem.ts';

/** Finds the first line that gets `undefined` for an imported value, because two files import each other. */
export async function findImportSlip(
  code: Pick<LineSearch, 'labDir' | 'source' | 'files'>,
): Promise<Problem | undefined> {
  const { labDir, source, files } = code;
  if (files.length < 2) return undefined;
  const edited = new Map(files.map(({ path, text }) => [path, text]));
  const bundled = await bundleCode({ labDir, source, edited, contract: await contractOf(labDir) });
  return bundled.earlyRead?.();
}
