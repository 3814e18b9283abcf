import { parse } from 'acorn';

/** A node of a bundle's syntax tree. */
export interface ScriptNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [key: string]: unknown;
}

/** A bundle of a lab's code, as text and as syntax. */
export interface ParsedScript {
  readonly text: string;
  readonly root: ScriptNode;
}

/** Parses JavaScript that is no module. */
export function parseScript(text: string): ParsedScript {
  return { text, root: parse(text, { ecmaVersion: 'latest' }) as unknown as ScriptNode };
}

/** The nodes directly below a node, in the order of the text. */
export function partsOf(node: ScriptNode): readonly ScriptNode[] {
  const parts = Object.values(node).flat().filter(isNode);
  return parts.sort((one, other) => one.start - other.start);
}

function isNode(value: unknown): value is ScriptNode {
  return typeof value === 'object' && value !== null && 'type' in value;
}

/** The statements of a block or of a case; undefined for other nodes. */
export function statementsOf(node: ScriptNode): readonly ScriptNode[] | undefined {
  if (node.type === 'BlockStatement') return node['body'] as ScriptNode[];
  return node.type === 'SwitchCase' ? (node['consequent'] as ScriptNode[]) : undefined;
}

/** Whether a statement has its effect only when control reaches it. Function declarations and directives act earlier. */
export function actsInPlace(statement: ScriptNode): boolean {
  return statement.type !== 'FunctionDeclaration' && statement['directive'] === undefined;
}
