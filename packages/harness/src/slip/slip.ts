import { child, children, keyOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { walk } from '../subject/syntax/walk.ts';

/** Code that compiles, and probably does something else than its author means. */
export interface Slip {
  readonly at: SyntaxNode;
  readonly what: string;
  readonly cure: string;
}

/** A node and all nodes inside it, without types. */
export function nodesIn(root: SyntaxNode): readonly SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  walk(root, (node) => nodes.push(node));
  return nodes;
}

/** The parts of `receiver.method(…args)`. Undefined for any other node. */
export function methodCall(node: SyntaxNode | undefined): MethodCall | undefined {
  const callee = node?.type === 'CallExpression' ? child(node, 'callee') : undefined;
  if (node === undefined || callee?.type !== 'MemberExpression') return undefined;
  return {
    receiver: child(callee, 'object'),
    method: keyOf(callee, 'property') ?? '',
    args: children(node, 'arguments'),
  };
}

interface MethodCall {
  readonly receiver: SyntaxNode | undefined;
  readonly method: string;
  readonly args: readonly SyntaxNode[];
}
