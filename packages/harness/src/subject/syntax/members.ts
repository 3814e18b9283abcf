import { child, children, keyOf, nameOf, type SyntaxNode, untyped } from './syntax.ts';

/** `queue` for both `queue` and `this.queue`. */
export function lastName(typed: SyntaxNode | undefined): string | undefined {
  const node = typed && untyped(typed);
  return node?.type === 'MemberExpression' ? keyOf(node, 'property') : nameOf(node);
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
