// A linter has some of these rules. But it knows neither timers nor the kinds of fields, and each student would have to install it.

import type { SourceFile } from '../subject/check.ts';
import { codeFrame, type Problem } from '../subject/problem.ts';
import { parse, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { collectionSlips } from './collections.ts';
import { expressionSlips } from './expressions.ts';
import { nodesIn } from './slip.ts';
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
        ...collectionSlips(node),
        ...(timers === undefined ? [] : timerSlips(node, timers)),
      ])
      .map(({ at, what, cure }) => {
        const [line, column] = [at.loc.start.line, at.loc.start.column + 1];
        return {
          file: file.name,
          line,
          column,
          what,
          cure,
          excerpt: codeFrame(file.text, line, column, 0),
        };
      })
      .toSorted((one, other) => one.line - other.line),
  );
}

/** Empty if a file has syntax that the compiler knows and this parser does not. */
function parseAll(
  files: readonly SourceFile[],
): readonly { file: SourceFile; nodes: readonly SyntaxNode[] }[] {
  try {
    return files.map((file) => ({ file, nodes: nodesIn(parse(file.text)) }));
  } catch {
    return [];
  }
}
