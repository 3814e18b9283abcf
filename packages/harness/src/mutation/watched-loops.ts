import { HandlerTimeout } from '../contract/hosting.ts';
import type { Evaluated, LoadedCode, Realm } from '../subject/context.ts';
import { type BundledSubject, sharingHostingOf, TIMEOUT_MS } from '../subject/load.ts';
import { scaledTimeout } from '../subject/scaled-timeout.ts';
import { subjectFor } from '../subject/subject-for.ts';
import type { Subject } from '../subject/subject.ts';
import { withLoopCode } from '../reach/loops.ts';
import type { ParsedScript } from '../reach/script.ts';

/** All evaluations of a bundle share this object. */
interface LoopWatch {
  turns: number;
  check: () => void;
}

/** Reads the clock once in 4,096 turns. */
const TURN = '{ if (($loops.turns = ($loops.turns + 1) & 4095) === 0) $loops.check(); ';

/**
 * Hosts a bundle whose loops check the time limit themselves. That saves the thread which `guard` starts for each call. Code can evade
 * this check, so use it only for a lab's reference and for mistakes made in it.
 */
export async function withWatchedLoops(
  bundled: BundledSubject,
  script: ParsedScript,
  realm: Realm,
): Promise<Subject> {
  const text = withLoopCode(script, '{ turns: 0, check() {} }', () => ({ body: [TURN, '}'] }));
  let lastMs = Infinity;
  const watch = (evaluated: Evaluated): void => {
    (evaluated as Evaluated & { loops: LoopWatch }).loops.check = () => {
      if (performance.now() > lastMs) throw new HandlerTimeout('did not return');
    };
  };
  const load = (one: string): LoadedCode => realm.load(one, bundled.bundle.filename, watch);
  const hosting = await sharingHostingOf(bundled, { text, load });
  const guard = <Result>(run: () => Result, limitMs = scaledTimeout(TIMEOUT_MS)): Result => {
    const before = lastMs;
    lastMs = performance.now() + limitMs;
    try {
      return run();
    } finally {
      lastMs = before;
    }
  };
  return subjectFor({ ...hosting, guard });
}
