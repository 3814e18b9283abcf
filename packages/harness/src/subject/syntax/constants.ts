// A list or object under `as const` and a default export look constant, but the language lets code change them.

import { calledName, child, children, keyOf, nameOf, type SyntaxNode, untyped } from './syntax.ts';

/** The name under which a file imports its own default export. */
const DEFAULT = '$netsplitDefault';
/** Each part repeats the name of its parent. Without limits, a small hostile file would make gigabytes of code. */
const LONGEST_NAME = 200;
const MOST_CONSTANTS = 5000;

/** The list or object that an expression writes out, also inside `Object.freeze`. */
export function literalIn(expression: SyntaxNode | undefined): SyntaxNode | undefined {
  const value = expression && untyped(expression);
  if (value?.type === 'ArrayExpression' || value?.type === 'ObjectExpression') return value;
  return value !== undefined && isFreezing(value)
    ? literalIn(children(value, 'arguments')[0])
    : undefined;
}

/** Whether an expression is a call of `Object.freeze`. */
export function isFreezing(value: SyntaxNode): boolean {
  return calledName(value) === 'Object.freeze';
}

/** Expressions for the lists and objects among a file's constants that its own code does not freeze: `SIZES`, `SIZES?.[0]`. */
export function unfrozenConstants(program: SyntaxNode): readonly string[] {
  const statements = children(program, 'body');
  const declared = statements.map((statement) => child(statement, 'declaration') ?? statement);
  // The file's own class would take the call of `Object.freeze`.
  if (declared.some((one) => nameOf(child(one, 'id')) === 'Object')) return [];
  const all = declared.flatMap((declaration, at) => [
    ...(statements[at]?.type === 'ExportDefaultDeclaration' ? unfrozen(declaration, DEFAULT) : []),
    ...(declaration.type === 'ClassDeclaration' ? staticConstants(declaration) : []),
    ...children(declaration, 'declarations').flatMap((declarator) =>
      unfrozen(child(declarator, 'init'), nameOf(child(declarator, 'id'))),
    ),
  ]);
  return all.slice(0, MOST_CONSTANTS);
}

function staticConstants(declaration: SyntaxNode): readonly string[] {
  const name = nameOf(child(declaration, 'id'));
  return children(child(declaration, 'body') ?? declaration, 'body').flatMap((member) =>
    member['static'] === true
      ? unfrozen(child(member, 'value'), partOf(name, keyOf(member, 'key')))
      : [],
  );
}

function unfrozen(expression: SyntaxNode | undefined, name: string | undefined): readonly string[] {
  if (expression === undefined || name === undefined || name.length > LONGEST_NAME) return [];
  const value = untyped(expression);
  if (value.type === 'ConditionalExpression')
    return ['consequent', 'alternate'].flatMap((way) => unfrozen(child(value, way), name));
  const literal = literalIn(value);
  if (literal === undefined) return [];
  const parts = [
    ...children(literal, 'elements').map((item, at) => [item, String(at)] as const),
    ...children(literal, 'properties').map(
      (one) => [child(one, 'value'), keyOf(one, 'key')] as const,
    ),
  ];
  return [
    ...(literal === value ? [name] : []),
    ...parts.flatMap(([part, key]) => unfrozen(part, partOf(name, key))),
  ];
}

function partOf(name: string | undefined, key: string | undefined): string | undefined {
  return name === undefined || key === undefined ? undefined : `${name}?.[${JSON.stringify(key)}]`;
}

/**
 * Code for the end of a file that freezes its constants. They then hold no state that a search would miss, and the copy of a node
 * keeps them: `this.first === NONE` stays true. Plain calls of `Object.freeze` let nodes still share their code.
 */
export function freezing(constants: readonly string[], fileName: string): string {
  if (constants.length === 0) return '';
  const own = constants.some((name) => name.startsWith(DEFAULT))
    ? `import ${DEFAULT} from ${JSON.stringify(`./${fileName}`)};`
    : '';
  return `\n;${own}${constants.map((name) => `Object.freeze(${name});`).join('')}\n`;
}
