import { setImmediate } from 'node:timers/promises';
import { cpuMs } from '../subject/pauses.ts';
import type { Candidate } from './candidates.ts';
import { outcomeOf } from './check.ts';
import { EditQueue } from './edit-queue.ts';
import type { Edit } from './edit.ts';
import { CHECK_MS, type Jury } from './jury.ts';
import type { KnownCheck, Versions } from './versions.ts';

interface Trial {
  readonly versions: Versions;
  readonly failed: KnownCheck;
  readonly jury: Jury;
  readonly untilMs: number;
  readonly onTry: (tried: number) => void;
}

interface Mend {
  /** The number of passing tests whose runs it changes. */
  readonly disturbed: number;
  readonly edit: Edit;
}

/** A second try gets so much more time than the first. */
const LONGER_MS = 1000;
/** After a mend that disturbs a test, the search looks this far for a better one. */
const FURTHER_EDITS = 150;

/** Runs the failure with each edit in turn, and gives those that pass to the jury. */
export async function tryEdits(
  candidates: readonly Candidate[],
  { versions, failed, jury, untilMs, onTry }: Trial,
): Promise<{ readonly best: Mend | undefined; readonly tried: number }> {
  const firstTryMs = Math.min(100 + 4 * failed.ms, CHECK_MS);
  const queue = new EditQueue(candidates);
  const tried = new Set<Candidate>();
  let best: Mend | undefined;
  for (const candidate of queue) {
    if (cpuMs() > untilMs) break;
    const { edit, place } = candidate;
    const isFirstTry = !tried.has(candidate);
    onTry(tried.add(candidate).size);
    // Lets Ctrl-C through.
    await setImmediate();
    const quick = await versions.quick(edit);
    if (quick === undefined) continue;
    const { status, clusters } = await outcomeOf(
      failed,
      quick,
      firstTryMs + (isFirstTry ? 0 : LONGER_MS),
    );
    // A run that has got past the failing cluster is promising. The jury runs the whole test.
    if (status === 'too slow' && clusters <= failed.clusters) {
      if (isFirstTry) queue.tryAgain(candidate);
      continue;
    }
    if (status === 'failed') continue;
    const most = (best?.disturbed ?? Infinity) - 1;
    const disturbed = await jury.judge(await versions.exact(edit), place, most);
    if (disturbed === undefined) continue;
    best = { edit, disturbed };
    if (disturbed === 0) break;
    queue.endAfter(FURTHER_EDITS);
  }
  return { best, tried: tried.size };
}
