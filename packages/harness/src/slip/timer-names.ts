// A handler waits for a timer under another name than the code gives it.

import { listed } from '../report/words/listed.ts';
import { child, children, keyOf, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { methodCall } from '../subject/syntax/members.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import type { Slip } from './slip.ts';

/** The names that may reach `onTimer`. Undefined if the code computes one, or extends a given class, which may set its own. */
export function timerNames(nodes: readonly SyntaxNode[]): ReadonlySet<string> | undefined {
  const classes = nodes.filter((node) => 'superClass' in node);
  const known = new Set([undefined, 'Node', ...classes.map((one) => nameOf(child(one, 'id')))]);
  if (classes.some((one) => !known.has(nameOf(child(one, 'superClass'))))) return undefined;
  const names = nodes
    .flatMap((node) => methodCall(node) ?? [])
    .filter(
      ({ method, receiver }) =>
        method === 'setTimer' || (method === 'onTimer' && receiver?.type !== 'Super'),
    )
    .map(({ args }) => args[0]?.['value']);
  return names.every((name) => typeof name === 'string') ? new Set(names) : undefined;
}

export function timerSlips(member: SyntaxNode, names: ReadonlySet<string>): readonly Slip[] {
  if (member.type !== 'MethodDefinition' || keyOf(member, 'key') !== 'onTimer') return [];
  const parameter = nameOf(children(child(member, 'value') ?? member, 'params')[0]);
  if (parameter === undefined) return [];
  const known = [...names].map((name) => `'${name}'`);
  const cure = known.length === 0 ? 'call setTimer with it' : `your code sets ${listed(known)}`;
  return nodesIn(member)
    .flatMap((node) => comparedWith(parameter, node))
    .flatMap((at) => {
      const name = at['value'];
      return typeof name !== 'string' || names.has(name)
        ? []
        : { at, what: `no timer has the name '${name}'`, cure };
    });
}

function comparedWith(parameter: string, node: SyntaxNode): readonly SyntaxNode[] {
  if (nameOf(child(node, 'discriminant')) === parameter)
    return children(node, 'cases').flatMap((one) => child(one, 'test') ?? []);
  if (!/^[=!]==?$/.test(String(node['operator']))) return [];
  const sides = ['left', 'right'].flatMap((side) => child(node, side) ?? []);
  return sides.some((side) => nameOf(side) === parameter) ? sides : [];
}
