// `this.answers.from` names the entry 'from'. The entry under the value of `from` needs brackets.

import { child, children, keyOf, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import type { Slip } from './slip.ts';

export function dottedKeySlips(body: SyntaxNode): readonly Slip[] {
  if (body.type !== 'ClassBody') return [];
  const members = children(body, 'body');
  const tables = new Set(members.filter(isEmptyObject).map((member) => keyOf(member, 'key')));
  return members.flatMap((member) => {
    const method = child(member, 'value');
    const [sender] =
      keyOf(member, 'key') === 'onMessage' && method ? children(method, 'params') : [];
    const name = nameOf(sender);
    if (name === undefined) return [];
    return nodesIn(member).flatMap((node) => {
      const at = node.type === 'AssignmentExpression' ? child(node, 'left') : undefined;
      const table = at && child(at, 'object');
      if (at === undefined || table === undefined || at['computed'] === true) return [];
      if (child(table, 'object')?.type !== 'ThisExpression') return [];
      const field = keyOf(table, 'property');
      if (keyOf(at, 'property') !== name || field === undefined || !tables.has(field)) return [];
      // `this.latest.from = from` is meant.
      const value = child(node, 'right');
      if (value !== undefined && nodesIn(value).some((part) => nameOf(part) === name)) return [];
      return {
        at,
        what: `.${name} is one entry for all senders, with the name '${name}'`,
        cure: `write this.${field}[${name}]`,
      };
    });
  });
}

function isEmptyObject(member: SyntaxNode): boolean {
  const value = child(member, 'value');
  return value?.type === 'ObjectExpression' && children(value, 'properties').length === 0;
}
