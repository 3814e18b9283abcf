import type { SyntaxNode } from '../subject/syntax/syntax.ts';

const NAMING = /^(?:VariableDeclarator|Property|PropertyDefinition|MethodDefinition)$/;

/** Whether the parent of a function gives it its name: a variable, a field or a method. */
export function givesName(parent: SyntaxNode | undefined): parent is SyntaxNode {
  return NAMING.test(parent?.type ?? '');
}
