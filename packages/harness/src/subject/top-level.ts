// Finds the variables at the top of a lab's files, in their bundle.

import { parseScript, partsOf, type ScriptNode, statementsOf } from '../reach/script.ts';

/** esbuild names each file in a comment before its code. */
const FILE_COMMENT = /^ {2}\/\/ (.+)$/gm;

const PLAIN = /Declaration$|^ExpressionStatement$/;

/** Calls that leave no state behind. */
const HARMLESS_CALL =
  /^(Object\.freeze|Number|String|Boolean|BigInt|Symbol|parseInt|parseFloat|Math\.\w+)$/;

/**
 * The names that the files of a bundle declare at their top. Undefined if the top of a file may make state that these names do not
 * show: the variables of a closure, or the inside of a `Map`.
 *
 * @param isLeftOut whether to leave out a file, by its name in the bundle
 */
export function topLevelNames(
  text: string,
  isLeftOut: (file: string) => boolean,
): readonly string[] | undefined {
  const files = [...text.matchAll(FILE_COMMENT)];
  const statements = topStatements(parseScript(text).root).filter(({ start }) => {
    const file = files.findLast(({ index }) => index < start)?.[1];
    return file === undefined || !isLeftOut(file);
  });
  const isPlain = (one: ScriptNode): boolean => PLAIN.test(one.type) && !mayHideState(one, text);
  return statements.every(isPlain) ? statements.flatMap(declaredNames) : undefined;
}

/** The statements of esbuild's function, which stands in the function of `bundle.ts`. */
export function topStatements(root: ScriptNode): readonly ScriptNode[] {
  const [outer] = outermostBlocks(root);
  const [inner] = outer === undefined ? [] : partsOf(outer).flatMap(outermostBlocks);
  return (inner && statementsOf(inner)) ?? [];
}

function outermostBlocks(node: ScriptNode): readonly ScriptNode[] {
  return node.type === 'BlockStatement' ? [node] : partsOf(node).flatMap(outermostBlocks);
}

function mayHideState(node: ScriptNode, text: string): boolean {
  switch (node.type) {
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return false;
    case 'NewExpression':
    case 'TaggedTemplateExpression':
    case 'StaticBlock':
      return true;
    case 'Literal':
      return node['regex'] !== undefined;
    case 'PropertyDefinition':
      if (node['static'] !== true) return node['computed'] === true;
      if ((node['key'] as ScriptNode).type === 'PrivateIdentifier') return true;
      break;
    case 'CallExpression': {
      const { start, end } = node['callee'] as ScriptNode;
      if (!HARMLESS_CALL.test(text.slice(start, end))) return true;
      break;
    }
    case 'VariableDeclarator':
      if ((node['id'] as ScriptNode).type !== 'Identifier') return true;
      break;
    default:
  }
  return partsOf(node).some((part) => mayHideState(part, text));
}

function declaredNames(node: ScriptNode): readonly string[] {
  if (node.type === 'VariableDeclaration') return partsOf(node).flatMap(declaredNames);
  const id = node['id'] as ScriptNode | undefined;
  return id === undefined ? [] : [String(id['name'])];
}
