import { child, children, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { methodCall } from '../subject/syntax/members.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import type { Slip } from './slip.ts';

/** These methods of a node throw only if their arguments are wrong. */
const EFFECTS = new Set(['send', 'broadcast', 'respond', 'output', 'setTimer']);

/** An empty `catch` around an effect. The report would say that the code never reached that effect. */
export function emptyCatchSlips(node: SyntaxNode): readonly Slip[] {
  const handler = node.type === 'TryStatement' ? child(node, 'handler') : undefined;
  const [block, body] = [child(node, 'block'), handler && child(handler, 'body')];
  if (handler === undefined || block === undefined || body === undefined) return [];
  if (children(body, 'body').length > 0) return [];
  const effect = nodesIn(block)
    .map(methodCall)
    .find((call) => call?.receiver?.type === 'ThisExpression' && EFFECTS.has(call.method));
  if (effect === undefined) return [];
  return [
    {
      at: handler,
      what: `this empty catch hides the error if this.${effect.method} refuses its arguments`,
      cure: 'take the call out of the try. A lost message throws no error',
    },
  ];
}
