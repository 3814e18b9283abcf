import { setImmediate } from 'node:timers/promises';
import { cpuMs } from '../subject/pauses.ts';
import type { Candidate } from './candidates.ts';
import { outcomeOf } from './check.ts';
import { EditQueue } from './edit-queue.ts';
import type { Edit } from './edit.ts';
import { CHECK_MS, type Jury, type Merit } from './jury.ts';
import type { KnownCheck, Versions } from './versions.ts';

interface Trial {
  readonly versions: Versions;
  readonly failed: KnownCheck;
  readonly jury: Jury;
  readonly untilMs: number;
  readonly onTry: (tried: number) => void;
}

interface Mend extends Merit {
  readonly edit: Edit;
}

/** A second try gets so much more time than the first. */
const LONGER_MS = 1000;
/** After a mend that leaves a failure or disturbs a test, the search looks this far for a better one. */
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
    if (jury.reaching(place).failing < (best?.mended.length ?? 0)) continue;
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
    const merit = await jury.judge(await versions.exact(edit), place, best);
    if (merit === undefined) continue;
    best = { ...merit, edit };
    if (merit.disturbed === 0 && merit.mended.length === jury.failing.length) break;
    queue.endAfter(FURTHER_EDITS);
  }
  return { best, tried: tried.size };
}
