// Edits that mend a condition, or a part of one, that should not be there.

import { textOf } from '../mutation/change.ts';
import { child, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { type Edit, OFTEN, operand, replacement, SOMETIMES } from './edit.ts';

export function conditionEdits(node: SyntaxNode, code: string): readonly Edit[] {
  const keep = (property: string, needs: Edit['needs']): readonly Edit[] => {
    const part = child(node, property);
    return part ? [{ ...replacement(node, textOf(part, code), code, OFTEN), needs }] : [];
  };
  if (node['operator'] === '&&' || node['operator'] === '||') {
    const result = node['operator'] === '||';
    return [
      ...keep('left', { condition: child(node, 'right'), result }),
      ...keep('right', { condition: child(node, 'left'), result }),
    ];
  }
  const condition = child(node, 'test');
  if (node.type === 'ConditionalExpression') {
    return [
      ...keep('consequent', { condition, result: false }),
      ...keep('alternate', { condition, result: true }),
    ];
  }
  if (node.type !== 'IfStatement' || condition === undefined) return [];
  // If a part of the condition is enough, that edit comes first: it says more.
  const constants = [true, false].map((result) => ({
    ...replacement(condition, String(!result), code, 0.99 * OFTEN),
    needs: { condition, result },
  }));
  if (/^(Unary|Binary|Logical)Expression$/.test(condition.type)) return constants;
  return [...constants, replacement(condition, `!${operand(condition, code)}`, code, SOMETIMES)];
}
