import { refusal, type Refusal } from './refusal.ts';
import { child, keyOf, nameOf, type SyntaxNode } from './syntax.ts';
import { walk } from './walk.ts';

/** The compiler renames the global `require` to this, so that its own scopes decide whether a name is that global. */
export const GLOBAL_REQUIRE = '$globalRequire';

/** False if a text certainly has no such call. A name can be written with escapes. */
export function mayHaveLoadingCalls(text: string): boolean {
  return /\brequire\b|\bmodule\b|\bimport\s*[(./]|\\u/.test(text);
}

/**
 * Finds the calls that load a file, in compiled code. For a computed path, the bundler reads every file on the disk that may
 * match, and no plugin can stop that search.
 */
export function loadingCalls(compiled: SyntaxNode): readonly Refusal[] {
  const found: Refusal[] = [];
  walk(compiled, (node) => {
    const name = loaderName(node);
    if (name === undefined) return;
    found.push(
      refusal(node, `\`${name}()\` loads a file`, 'write `import` at the top of the file'),
    );
  });
  return found;
}

function loaderName(node: SyntaxNode): string | undefined {
  if (node.type === 'ImportExpression') return 'import';
  if (nameOf(node) === GLOBAL_REQUIRE) return 'require';
  const isOfModule = node.type === 'MemberExpression' && nameOf(child(node, 'object')) === 'module';
  // The bundler folds a computed name such as `'re' + 'quire'`.
  return isOfModule && (keyOf(node, 'property') ?? 'require') === 'require'
    ? 'module.require'
    : undefined;
}
