import { isFreezing, literalIn } from './constants.ts';
import { refusal, type Refusal } from './refusal.ts';
import {
  boundNames,
  calledName,
  child,
  children,
  keyOf,
  nameOf,
  type SyntaxNode,
  untyped,
} from './syntax.ts';

/**
 * Variables at the top of a file must be constant, because a node's state is its fields only. Other state would not be
 * copied with a node or shown in a trace, and a crash would not treat it like memory or like a disk.
 */
export function moduleStateRefusals(program: SyntaxNode): readonly Refusal[] {
  return children(program, 'body').flatMap((statement) => {
    const declaration = child(statement, 'declaration') ?? statement;
    if (declaration['declare'] === true) return [];
    if (
      statement.type === 'ExportDefaultDeclaration' &&
      !/Declaration$|^TSDeclareFunction$/.test(declaration.type)
    )
      return defaultRefusals(declaration);
    switch (declaration.type) {
      case 'VariableDeclaration':
        return variableRefusals(declaration);
      case 'ExpressionStatement':
        // A directive ("use strict") is an expression too.
        return declaration['directive'] === undefined ? [looseCode(declaration)] : [];
      default:
        return LOOSE.has(declaration.type) ? [looseCode(declaration)] : [];
    }
  });
}

const LOOSE: ReadonlySet<string> = new Set([
  'BlockStatement',
  'ForInStatement',
  'ForOfStatement',
  'ForStatement',
  'IfStatement',
  'DoWhileStatement',
  'SwitchStatement',
  'ThrowStatement',
  'TryStatement',
  'WhileStatement',
]);

function looseCode(statement: SyntaxNode): Refusal {
  return refusal(
    statement,
    'this runs when the file is loaded, outside every node',
    'move it into onStart()',
  );
}

const DEFAULT = 'export default';

/** The lists and objects of a default export are frozen when the file is loaded. A new object or the result of a call would not be. */
function defaultRefusals(expression: SyntaxNode, isPart = false): readonly Refusal[] {
  const value = untyped(expression);
  const literal = literalIn(value);
  if (literal !== undefined) return partsOf(literal).flatMap((part) => defaultRefusals(part, true));
  if (value.type === 'NewExpression') return changeable(value, DEFAULT);
  if (value.type === 'ConditionalExpression') {
    const ways = [child(value, 'consequent'), child(value, 'alternate')];
    return ways.flatMap((way) => (way === undefined ? [] : defaultRefusals(way, isPart)));
  }
  const filled = filledCollection(value);
  if (filled !== undefined) return defaultRefusals(filled, isPart);
  // A call inside a table, or one with a primitive type, most likely computes a number.
  if (isPart || isFreezing(value) || isPrimitive(child(expression, 'typeAnnotation'))) return [];
  const cure =
    'export the function, and call it where it is needed. If it returns a number, a string or a boolean, write `as number` or the like behind the call';
  return value.type === 'CallExpression'
    ? changeable(value, DEFAULT).map((found) => ({ ...found, cure }))
    : [];
}

/** The receiver of `.set(…)` or `.add(…)`, which return their Map or Set. */
function filledCollection(value: SyntaxNode): SyntaxNode | undefined {
  const callee = value.type === 'CallExpression' ? child(value, 'callee') : undefined;
  return callee?.type === 'MemberExpression' && /^(set|add)$/.test(keyOf(callee, 'property') ?? '')
    ? child(callee, 'object')
    : undefined;
}

function variableRefusals(declaration: SyntaxNode): readonly Refusal[] {
  const kind = String(declaration['kind']);
  return children(declaration, 'declarations').flatMap((declarator) => {
    const pattern = child(declarator, 'id');
    const name = boundNames(pattern).join(', ');
    if (kind !== 'const') {
      return refusal(
        declarator,
        `\`${kind} ${name}\` stands outside the class, so it is no part of a node's state`,
        `make it a field of the class (\`${name} = …;\`, used as \`this.${name}\`), or a const if it never changes`,
      );
    }
    const value = child(declarator, 'init');
    if (value === undefined || isPrimitiveType(pattern)) return [];
    return changeable(value, name);
  });
}

/** `const x: number = …`: the type checker vouches for it. */
function isPrimitiveType(pattern: SyntaxNode | undefined): boolean {
  const annotation = pattern === undefined ? undefined : child(pattern, 'typeAnnotation');
  return isPrimitive(annotation && child(annotation, 'typeAnnotation'));
}

function isPrimitive(type: SyntaxNode | undefined): boolean {
  return /^TS(Number|String|Boolean|BigInt|Symbol)Keyword$/.test(type?.type ?? '');
}

/** Whether a constant at the top of a file may have this value. */
export function isUnchangeable(value: SyntaxNode | undefined): boolean {
  return value !== undefined && changeable(value, '').length === 0;
}

function isAsConst(expression: SyntaxNode): boolean {
  const inner = expression.type === 'TSSatisfiesExpression' && child(expression, 'expression');
  if (inner) return isAsConst(inner);
  const type =
    expression.type === 'TSAsExpression' ? child(expression, 'typeAnnotation') : undefined;
  return type !== undefined && nameOf(child(type, 'typeName')) === 'const';
}

/**
 * Refuses a value that could change later, or that is known only after running the code.
 *
 * @param isReadonly the value stands under `as const`. Its lists and objects are then frozen when the file is loaded
 */
function changeable(
  expression: SyntaxNode,
  name: string,
  isReadonly = isAsConst(expression),
): readonly Refusal[] {
  const value = untyped(expression);
  const inAll = (parts: readonly (SyntaxNode | undefined)[]): readonly Refusal[] =>
    parts.flatMap((part) => (part === undefined ? [] : changeable(part, name)));
  switch (value.type) {
    case 'Literal':
      // With these flags, a regular expression remembers its last match.
      return /[gy]/.test((value['regex'] as { flags: string } | undefined)?.flags ?? '')
        ? [mutable(value, name, 'a regular expression with the flag g or y', false)]
        : [];
    case 'Identifier':
    case 'MemberExpression':
    case 'BinaryExpression':
    case 'TemplateLiteral':
    case 'ArrowFunctionExpression':
    case 'FunctionExpression':
    case 'ClassExpression':
      return [];
    case 'ChainExpression':
      return inAll([child(value, 'expression')]);
    case 'UnaryExpression':
      return inAll([child(value, 'argument')]);
    case 'ConditionalExpression':
      return inAll([child(value, 'consequent'), child(value, 'alternate')]);
    case 'LogicalExpression':
      return inAll([child(value, 'left'), child(value, 'right')]);
    case 'ObjectExpression':
      return isReadonly
        ? children(value, 'properties').flatMap((property) =>
            // Only a part with a plain name is frozen.
            changeable(
              child(property, 'value') ?? spread(property),
              name,
              keyOf(property, 'key') !== undefined,
            ),
          )
        : [freezable(value, name, 'an object', 'Object.freeze({ … })')];
    case 'ArrayExpression':
      return isReadonly
        ? children(value, 'elements').flatMap((item) => changeable(spread(item), name, true))
        : [freezable(value, name, 'a list', 'Object.freeze([ … ])')];
    case 'NewExpression': {
      const kind = nameOf(child(value, 'callee')) ?? 'object';
      return [
        mutable(
          value,
          name,
          `a new ${kind}`,
          !/^(Date|RegExp|Weak(Map|Set)|\w*Error|ArrayBuffer|DataView|Proxy)$/.test(kind),
        ),
      ];
    }
    case 'CallExpression':
      return (
        frozenParts(value)?.flatMap((part) => changeable(part, name)) ?? callRefusals(value, name)
      );
    default:
      return [mutable(value, name, 'a value that can change')];
  }
}

/** The argument of `Object.freeze({ … })`; undefined for any other call. */
function frozenParts(call: SyntaxNode): readonly SyntaxNode[] | undefined {
  const literal = literalIn(call);
  return literal && partsOf(literal);
}

/** The items of a list, or the values of an object. */
function partsOf(literal: SyntaxNode): readonly SyntaxNode[] {
  if (literal.type === 'ArrayExpression') return children(literal, 'elements').map(spread);
  return children(literal, 'properties').map(
    (property) => child(property, 'value') ?? spread(property),
  );
}

function spread(element: SyntaxNode): SyntaxNode {
  return element.type === 'SpreadElement' ? (child(element, 'argument') ?? element) : element;
}

const GIVES_PRIMITIVE = /^(Number|String|Boolean|BigInt|Symbol|parseInt|parseFloat|Math\.\w+)$/;

function callRefusals(call: SyntaxNode, name: string): readonly Refusal[] {
  const called = calledName(call);
  if (called !== undefined && GIVES_PRIMITIVE.test(called)) return [];
  return [
    refusal(
      call,
      `\`${name}\` stands outside the class and is whatever a call returns`,
      'call it where it is needed, or give the const its type if that is a number, a string or a boolean',
    ),
  ];
}

function freezable(node: SyntaxNode, name: string, what: string, how: string): Refusal {
  return refusal(
    node,
    `\`${name}\` stands outside the class and holds ${what} that can change`,
    `move it into the class as a field or into the function that uses it, or write \`${how}\` if it never changes`,
  );
}

function mutable(node: SyntaxNode, name: string, what: string, isPlainData = true): Refusal {
  return refusal(
    node,
    `\`${name}\` stands outside the class and is ${what}`,
    isPlainData
      ? 'move it into the class as a field, or into the function that uses it'
      : 'move it into the function that uses it: it is not plain data, so a field cannot hold it',
  );
}
