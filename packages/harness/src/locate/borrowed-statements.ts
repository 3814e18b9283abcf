// Edits that mend a missing statement. Code that forgets a step in one handler often has that step in another one.

import { endOf, startOf, textOf } from '../mutation/change.ts';
import type { Scope } from '../subject/syntax/scope.ts';
import { child, children, keyOf, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { walk } from '../subject/syntax/walk.ts';
import { type Edit, quoted, SELDOM, SOMETIMES } from './edit.ts';
import type { OwnNode } from './own-nodes.ts';

/** A statement that may be missing elsewhere. */
interface Step {
  readonly text: string;
  /** The variables that it needs, without the globals. */
  readonly names: readonly string[];
  /** Its class, if it uses `this`. */
  readonly owner: SyntaxNode | undefined;
  /** A guard goes to the start of a block, any other step to its end. */
  readonly isGuard: boolean;
}

const LONGEST_STEP = 100;
const GUARD = /^if \([^]*\)\s+(return( false)?|continue);$/;
const LEAVING = /^(Return|Break|Continue)Statement$/;

/** The statements of some code that could stand in other places, too. */
export class BorrowedStatements {
  readonly #code: string;
  readonly #steps: readonly Step[];

  constructor(nodes: readonly OwnNode[], code: string) {
    this.#code = code;
    const steps = nodes.flatMap((own) => stepOf(own, code) ?? []);
    const keyed = steps.map((step) => [`${step.owner?.['start']} ${step.text}`, step] as const);
    this.#steps = [...new Map(keyed).values()];
  }

  /** The edits that put a statement before or after this one. */
  around({ node, position, owner }: OwnNode): readonly Edit[] {
    const { parent, property, scope } = position;
    if (parent?.type !== 'BlockStatement' && parent?.type !== 'SwitchCase') return [];
    const block = children(parent, property);
    const isFirst = node === block.find(({ type }) => type !== 'VariableDeclaration');
    const isLast = node === block.at(-1);
    if ((!isFirst && !isLast) || node.type === 'BlockStatement') return [];
    const present = new Set(block.map((statement) => textOf(statement, this.#code)));
    const goesAfter = isLast && !LEAVING.test(node.type);
    const edits = this.#steps
      .filter((step) => (step.isGuard ? isFirst : isLast) && !present.has(step.text))
      .filter((step) => (step.owner ?? owner) === owner && step.names.every(isIn(scope)))
      .map(({ text, isGuard }) => insertion(node, text, goesAfter && !isGuard, SELDOM));
    if (!goesAfter) return edits;
    const leave = parent.type === 'SwitchCase' ? 'break;' : 'return;';
    return [insertion(node, leave, true, SOMETIMES), ...edits];
  }
}

const isIn = (scope: Scope) => (name: string) => scope.lookup(name) !== undefined;

function insertion(node: SyntaxNode, text: string, isAfter: boolean, weight: number): Edit {
  const start = isAfter ? endOf(node) : startOf(node);
  const words = `with ${quoted(text)} ${isAfter ? 'after' : 'before'} this statement`;
  return { start, end: start, text, at: startOf(node), words, weight };
}

function stepOf({ node, position, owner }: OwnNode, code: string): Step | undefined {
  const text = stepText(node, code);
  if (text === undefined || text.length > LONGEST_STEP) return undefined;
  const names: string[] = [];
  walk(node, (part) => names.push(nameOf(part) ?? ''));
  return {
    text,
    names: names.filter(isIn(position.scope)),
    owner: /\bthis\b/.test(text) ? owner : undefined,
    isGuard: node.type === 'IfStatement',
  };
}

function stepText(node: SyntaxNode, code: string): string | undefined {
  const text = textOf(node, code);
  if (node.type === 'IfStatement') return GUARD.test(text) ? text : undefined;
  if (node.type === 'ExpressionStatement')
    return /^(console|this\.note)\b/.test(text) ? undefined : text;
  // A field may have to get its first value again.
  const first = node.type === 'PropertyDefinition' ? child(node, 'value') : undefined;
  return first && `this.${keyOf(node, 'key')} = ${textOf(first, code)};`;
}
