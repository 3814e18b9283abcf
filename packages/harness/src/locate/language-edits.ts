// Edits that mend a slip of JavaScript: the code compiles, and means something else than its author thinks.

import { textOf } from '../mutation/change.ts';
import { child, type SyntaxNode } from '../subject/syntax/syntax.ts';
import type { TreePosition } from '../subject/syntax/walk.ts';
import { type Edit, OFTEN, operand, replacement, SOMETIMES } from './edit.ts';

export function languageEdits(node: SyntaxNode, position: TreePosition, code: string): Edit[] {
  const meant = meantBy(node, position, code);
  if (meant !== undefined) return [replacement(node, meant, code, OFTEN)];
  // 0 and '' count as false.
  return isTestedValue(node, position)
    ? [replacement(node, `${textOf(node, code)} != null`, code, SOMETIMES)]
    : [];
}

function isTestedValue({ type }: SyntaxNode, { parent, property }: TreePosition): boolean {
  if (!/^(Identifier|MemberExpression|ChainExpression)$/.test(type)) return false;
  return property === 'test' || parent?.['operator'] === '!' || parent?.['operator'] === '&&';
}

function meantBy(node: SyntaxNode, { parent }: TreePosition, code: string): string | undefined {
  const part = (of: SyntaxNode | undefined, property: string): string => {
    const found = of && child(of, property);
    return found === undefined ? '' : operand(found, code);
  };
  const right = child(node, 'right');
  const operator = String(node['operator']);
  switch (operator) {
    case '++':
    case '--':
      // `n++` and `++n` differ only if their value is used.
      if (/^(Expression|For)Statement$/.test(parent?.type ?? '')) return undefined;
      return node['prefix'] ? part(node, 'argument') + operator : operator + part(node, 'argument');
    case 'in':
      return `${part(node, 'right')}.includes(${part(node, 'left')})`;
    case '=':
      return part(node, 'right') === 'void 0' ? `delete ${part(node, 'left')}` : undefined;
    case '??':
      if (right?.type !== 'BinaryExpression') return undefined;
      return `(${part(node, 'left')} ?? ${part(right, 'left')}) ${right['operator']} ${part(right, 'right')}`;
    default:
      return undefined;
  }
}
