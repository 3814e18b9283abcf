// A method that is passed as a value loses its `this`.

import { methodCall } from '../subject/syntax/members.ts';
import { child, children, keyOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import type { Slip } from './slip.ts';

const CALLING = /^(?:forEach|map|flatMap|filter|some|every|find|findIndex|sort|toSorted)$/;

export function looseMethodSlips(body: SyntaxNode): readonly Slip[] {
  if (body.type !== 'ClassBody') return [];
  const needThis = new Set(
    children(body, 'body')
      .filter((member) => member['kind'] === 'method' && nodesIn(member).some(isThis))
      .map((member) => keyOf(member, 'key')),
  );
  const nodes = nodesIn(body);
  // A constructor may have bound the method.
  if (nodes.some((node) => methodCall(node)?.method === 'bind')) return [];
  return nodes.flatMap((node) => {
    // A second argument is the `this` of the calls.
    const { method = '', args: [at, second] = [] } = methodCall(node) ?? {};
    if (!CALLING.test(method) || at === undefined || second !== undefined) return [];
    const name = isThis(child(at, 'object')) ? keyOf(at, 'property') : undefined;
    if (name === undefined || !needThis.has(name)) return [];
    return {
      at,
      what: `${method} calls ${name} without its \`this\``,
      cure: `pass an arrow function that calls this.${name}(…)`,
    };
  });
}

const isThis = (node: SyntaxNode | undefined): boolean => node?.type === 'ThisExpression';
