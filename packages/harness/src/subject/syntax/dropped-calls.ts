import { lastName } from './members.ts';
import { child, parse, type SyntaxNode, untyped } from './syntax.ts';
import { nodesIn } from './walk.ts';

/** A call whose result nothing uses or waits for. */
export interface DroppedCall {
  readonly name: string;
  readonly isMethod: boolean;
  readonly line: number;
}

/** Lists the calls that are whole statements, also behind `void`. A text that does not parse has none. */
export function droppedCalls(text: string): readonly DroppedCall[] {
  let program: SyntaxNode;
  try {
    program = parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return [];
    throw error;
  }
  return nodesIn(program).flatMap((node) => {
    if (node.type !== 'ExpressionStatement') return [];
    const callee = calleeIn(child(node, 'expression'));
    const name = lastName(callee);
    if (callee === undefined || name === undefined) return [];
    return [{ name, isMethod: callee.type === 'MemberExpression', line: callee.loc.end.line }];
  });
}

function calleeIn(typed: SyntaxNode | undefined): SyntaxNode | undefined {
  const node = typed && untyped(typed);
  if (node?.type === 'ChainExpression') return calleeIn(child(node, 'expression'));
  if (node?.['operator'] === 'void') return calleeIn(child(node, 'argument'));
  return node?.type === 'CallExpression' ? child(node, 'callee') : undefined;
}
