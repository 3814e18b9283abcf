// A linter has some of these rules. But it knows neither timers nor the kinds of fields, and each student would have to install it.

import type { SourceFile } from '../subject/check.ts';
import type { Problem } from '../subject/problem.ts';
import { collectionSlips } from './collections.ts';
import { dottedKeySlips } from './dotted-keys.ts';
import { emptyCatchSlips } from './empty-catches.ts';
import { expressionSlips } from './expressions.ts';
import { loopSlips } from './loops.ts';
import { looseMethodSlips } from './loose-methods.ts';
import { mistypedSlips } from './mistyped.ts';
import { parseAll, problemOf } from './slip.ts';
import { takenMethodSlips } from './taken-methods.ts';
import { timerNames, timerSlips } from './timer-names.ts';

/**
 * Finds lines that pass the type check and probably do something else than their author means, such as `for … in` over a Map.
 * It reads only the source, so such a line need not be the cause of a failure.
 *
 * @param files those of a loaded subject
 */
export function findSlips(files: readonly SourceFile[]): readonly Problem[] {
  const parsed = parseAll(files);
  const timers = timerNames(parsed.flatMap(({ nodes }) => nodes));
  return parsed.flatMap(({ file, nodes }) =>
    nodes
      .flatMap((node) => [
        ...expressionSlips(node),
        ...mistypedSlips(node),
        ...collectionSlips(node),
        ...dottedKeySlips(node),
        ...looseMethodSlips(node),
        ...takenMethodSlips(node),
        ...emptyCatchSlips(node),
        ...loopSlips(node),
        ...(timers === undefined ? [] : timerSlips(node, timers)),
      ])
      .map((slip) => problemOf(file, slip))
      .toSorted((one, other) => one.line - other.line),
  );
}
