import type { SourceFile } from '../subject/check.ts';
import { codeFrame, type Problem } from '../subject/problem.ts';
import { parse, type SyntaxNode, untyped } from '../subject/syntax/syntax.ts';
import { nodesIn } from '../subject/syntax/walk.ts';

/** Code that compiles, and probably does something else than its author means. */
export interface Slip {
  readonly at: SyntaxNode;
  readonly what: string;
  readonly cure: string;
  /** For code that may be meant as it is. It counts as a slip only if the run passes with one of these in place of the suspect's value. */
  readonly standIns?: readonly StandIn[];
}

export interface StandIn {
  readonly value: unknown;
  /** Completes `With …, the run passes`. */
  readonly change: string;
}

/** An expression that is a slip only with certain values. */
export interface Suspect {
  readonly value: SyntaxNode;
  slipOf(value: unknown): Slip | undefined;
}

/** A suspect that is never a slip itself. Another suspect of the same expression needs its latest value. */
export function noting(value: SyntaxNode): Suspect & { last(): unknown } {
  let last: unknown;
  const slipOf = (seen: unknown): undefined => {
    last = seen;
  };
  return { value, slipOf, last: () => last };
}

export function problemOf(file: SourceFile, { at, what, cure }: Slip): Problem & { line: number } {
  const [line, column] = [at.loc.start.line, at.loc.start.column + 1];
  const excerpt = codeFrame(file.text, line, column, 0);
  return { file: file.name, line, column, what, cure, excerpt };
}

/** Empty if a file has syntax that the compiler knows and this parser does not. */
export function parseAll(
  files: readonly SourceFile[],
): readonly { file: SourceFile; nodes: readonly SyntaxNode[] }[] {
  try {
    return files.map((file) => ({ file, nodes: nodesIn(parse(file.text)) }));
  } catch {
    return [];
  }
}

/** False for a literal, a spread and the result of an operator, which need no probe to tell their type. */
export function mayHaveAnyType(node: SyntaxNode): boolean {
  return !/Literal$|^SpreadElement$|^(?:Binary|Unary|Update)Expression$/.test(untyped(node).type);
}
