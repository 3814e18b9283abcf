// esbuild writes async generators, `for await` and `using` in older syntax, and its code differs from Node.js.
// No correction moves a line, so the source map holds.
import { parseScript } from '@netsplit/harness/host';
import { added } from './added-code.ts';
import { HELPERS } from './world/syntax/esbuild-helpers.ts';

type ScriptNode = ReturnType<typeof parseScript>['root'];

const HELPER = new RegExp(
  `^var (${Object.keys(HELPERS).join('|')})\\d* = .*(?:\\n .*)*(?:\\n\\};)?`,
  'gm',
);

/**
 * Replaces the helpers that esbuild has written before the code. A package may bring copies of its own, which stay.
 *
 * @param codeStart finds the end of the helpers
 * @param helpers an expression for the replacements
 */
export function withOwnHelpers(script: string, codeStart: RegExp, helpers: string): string {
  const end = Math.max(script.search(codeStart), 0);
  const replaced = script.slice(0, end).replaceAll(HELPER, (text, name: string) => {
    const declaration = text.slice(0, text.indexOf('='));
    return `${declaration}= ${helpers}.${name};${text.replaceAll(/[^\n]/g, '')}`;
  });
  return `${replaced}${script.slice(end)}`;
}

/** esbuild keeps the error of a block in a `var`. Without a reset, the next round of a loop would throw it again. */
export function withoutOldErrors(script: string): string {
  return script
    .replaceAll(
      /, (more\d*), (temp\d*), (error\d*); \1 = !/g,
      (_, more, temp, error) =>
        `, ${more}${added('=false')}, ${temp}, ${error}${added('=void 0')}; ${more} = !`,
    )
    .replaceAll(
      /(?<=__callDispose\d*\(_stack\d*, _error\d*, )_hasError\d*(?=\))/g,
      (hasError) => `${hasError}${added(`,${hasError}=false`)}`,
    );
}

/** An async generator awaits the value of a `return`, so its `catch` and `finally` come after that. esbuild leaves this out. */
export function withAwaitedReturns(script: string): string {
  const Await = /^var (__await\d*) = /m.exec(script)?.[1];
  const wrapper = /^var (__asyncGenerator\d*) = /m.exec(script)?.[1];
  if (wrapper === undefined) return script;
  const insertions: (readonly [at: number, code: string])[] = [];
  const bodies = new Set<unknown>();
  const visit = (node: ScriptNode, isInBody: boolean): void => {
    const { type, callee, argument, arguments: args } = node;
    if (isNode(callee) && callee['name'] === wrapper) bodies.add((args as unknown[])[2]);
    if (isInBody && type === 'ReturnStatement' && isNode(argument)) {
      // The argument's own range would leave out its parentheses. esbuild ends each statement with a semicolon.
      insertions.push([node.start + 'return'.length, ` yield new ${Await}((`]);
      insertions.push([node.end - ';'.length, '))']);
    }
    for (const part of Object.values(node).flat().filter(isNode))
      visit(part, type.includes('Function') ? bodies.has(node) : isInBody);
  };
  visit(parseScript(script).root, false);
  insertions.sort(([one], [other]) => one - other);
  const pieces = insertions.map(
    ([at, code], index) => `${script.slice(insertions[index - 1]?.[0] ?? 0, at)}${added(code)}`,
  );
  return `${pieces.join('')}${script.slice(insertions.at(-1)?.[0] ?? 0)}`;
}

function isNode(value: unknown): value is ScriptNode {
  return typeof value === 'object' && value !== null && 'type' in value;
}
