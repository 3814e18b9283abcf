// A server with a replicated log reads that log in three handlers. A subclass that replaces one of them gets no entries.

import { child, children, keyOf, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import type { Slip } from './slip.ts';

const CURES: ReadonlyMap<string | undefined, string> = new Map([
  ['onStart', 'call super.onStart() in it'],
  ['onMessage', 'use onMessageFrom instead'],
  ['onTimer', 'use onTick instead'],
]);

export function takenMethodSlips(node: SyntaxNode): readonly Slip[] {
  const body = child(node, 'body');
  if (nameOf(child(node, 'superClass')) !== 'Replica' || body === undefined) return [];
  const methods = children(body, 'body').filter((member) => member['kind'] === 'method');
  // In other labs, Replica is the student's own class.
  if (!methods.some((method) => keyOf(method, 'key') === 'onEntry')) return [];
  return methods.flatMap((method) => {
    const [at, name] = [child(method, 'key'), keyOf(method, 'key')];
    const cure = CURES.get(name);
    if (at === undefined || cure === undefined) return [];
    if (nodesIn(method).some(({ type }) => type === 'Super')) return [];
    return { at, what: `${name} of Replica reads the log, and this method replaces it`, cure };
  });
}
