import { endOf, startOf, textOf } from '../mutation/change.ts';
import type { SyntaxNode } from '../subject/syntax/syntax.ts';

/** A small change of a student's compiled code, which may mend a mistake. */
export interface Edit {
  /** The replaced range of the bundle. */
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** The offset whose line is shown. */
  readonly at: number;
  /** Continues "the test passes …". */
  readonly words: string;
  /** How often an edit of this kind mends a mistake, relative to other kinds. */
  readonly weight: number;
  /** The edit matters only in a run in which this condition has this result. */
  readonly needs?: { readonly condition: SyntaxNode | undefined; readonly result: boolean };
}

export const OFTEN = 1;
export const SOMETIMES = 0.5;
export const SELDOM = 0.15;

/** Replaces an expression. */
export function replacement(node: SyntaxNode, now: string, code: string, weight: number): Edit {
  const [start, end] = [startOf(node), endOf(node)];
  const words = `with ${quoted(now)} instead of ${quoted(textOf(node, code))}`;
  return { start, end, text: `(${now})`, at: start, words, weight };
}

export const quoted = (code: string): string => `\`${code.replace(/;$/, '')}\``;

const NEEDS_PARENTHESES = /^(Binary|Logical|Conditional|Assignment|Sequence)Expression$/;

/** The text of an expression that is to stand beside an operator. */
export function operand(node: SyntaxNode, code: string): string {
  return NEEDS_PARENTHESES.test(node.type) ? `(${textOf(node, code)})` : textOf(node, code);
}
