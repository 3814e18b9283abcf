// A field that holds a Map or a Set, and is read like a plain object. It then seems empty.

import {
  child,
  children,
  keyOf,
  nameOf,
  type SyntaxNode,
  untyped,
} from '../subject/syntax/syntax.ts';
import { methodCall } from '../subject/syntax/members.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import type { Slip } from './slip.ts';

export function collectionSlips(body: SyntaxNode): readonly Slip[] {
  if (body.type !== 'ClassBody') return [];
  const kinds = new Map(
    children(body, 'body').map((member) => [keyOf(member, 'key'), kindOf(member)]),
  );
  // An object's method or an inner class has a `this` of its own.
  const inner = nodesIn(body).filter(
    (node) => node !== body && (node.type === 'ClassBody' || node['method'] === true),
  );
  const foreign = new Set(inner.flatMap(nodesIn));
  return nodesIn(body)
    .filter((node) => !foreign.has(node))
    .flatMap(readsAsObject)
    .flatMap(({ at: typed, how, instead }) => {
      const at = typed && untyped(typed);
      if (at === undefined || child(at, 'object')?.type !== 'ThisExpression') return [];
      const field = keyOf(at, 'property');
      const kind = kinds.get(field);
      if (field === undefined || kind === undefined) return [];
      return {
        at,
        what: `${how} sees no entries of a ${kind}`,
        cure: `use ${instead(`this.${field}`, kind)}`,
      };
    });
}

function kindOf(member: SyntaxNode): 'Map' | 'Set' | undefined {
  const value = child(member, 'value');
  const name = value?.type === 'NewExpression' ? nameOf(child(value, 'callee')) : undefined;
  return name === 'Map' || name === 'Set' ? name : undefined;
}

interface Read {
  /** The value that is read. */
  readonly at: SyntaxNode | undefined;
  readonly how: string;
  readonly instead: (field: string, kind: 'Map' | 'Set') => string;
}

const LISTING = new Set(['Object.keys', 'Object.values', 'Object.entries']);

function readsAsObject(node: SyntaxNode): readonly Read[] {
  if (node.type === 'ForInStatement')
    return [
      { at: child(node, 'right'), how: 'for … in', instead: (field) => `for … of ${field}.keys()` },
    ];
  if (node['operator'] === 'in')
    return [
      { at: child(node, 'right'), how: 'the operator in', instead: (field) => `${field}.has(…)` },
    ];
  if (node.type === 'MemberExpression') return readOfMember(node);
  if (node.type === 'ObjectExpression') {
    return children(node, 'properties').map((property) => ({
      at: child(property, 'argument'),
      how: 'a spread into an object',
      instead: (field) => `[...${field}]`,
    }));
  }
  const { receiver, method, args = [] } = methodCall(node) ?? {};
  const how = `${nameOf(receiver)}.${method}`;
  const [at] = args;
  if (LISTING.has(how)) return [{ at, how, instead: (field) => `[...${field}.${method}()]` }];
  // A second argument may translate the collection.
  return how === 'JSON.stringify' && args.length === 1
    ? [{ at, how, instead: (field) => `[...${field}]` }]
    : [];
}

/** A literal or a symbol in brackets may name a method. */
function readOfMember(node: SyntaxNode): readonly Read[] {
  const [at, key] = [child(node, 'object'), child(node, 'property')];
  if (keyOf(node, 'property') === 'length')
    return [{ at, how: '.length', instead: (field) => `${field}.size` }];
  if (node['computed'] !== true || key === undefined || key.type === 'Literal') return [];
  if (nameOf(child(key, 'object')) === 'Symbol') return [];
  return [
    {
      at,
      how: 'a key in brackets',
      instead: (_field, kind) =>
        `its methods ${kind === 'Map' ? 'get, set' : 'add'}, has and delete`,
    },
  ];
}
