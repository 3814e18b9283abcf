// Advice takes a lab's given functions for right. A program has versions of its own.

import { declarationsOf } from './starter/declarations.ts';

const LIST = new Intl.ListFormat('en-GB');

/** Makes a function that adds a reminder to advice that names given functions of this lab. */
export function givenFunctionReminder(labDir: string): (advice: string) => string {
  let names: readonly string[] | undefined;
  return (advice) => {
    // The sentence of a failure has no full stop, and gives no advice.
    if (!advice.endsWith('.')) return advice;
    // The advice on a mistake of translation says the same already.
    if (advice.startsWith('First compare your ')) return advice;
    if (advice.includes('ready-made'))
      return `${advice} Your program has the ready-made code only after you have translated it from the lab's given.ts.`;
    names ??= declarationsOf(labDir)
      .filter(({ node, isExported }) => isExported && node.type === 'FunctionDeclaration')
      .map(({ name }) => name);
    // A name such as "keep" is also a word, so it counts only with its arguments.
    const named = names.filter((name) =>
      new RegExp(/[A-Z]/.test(name) ? `\\b${name}\\b` : `\\b${name}\\(`).test(advice),
    );
    return named.length === 0
      ? advice
      : `${advice} If you have translated ${LIST.format(named)}, compare your version with the lab's given code.`;
  };
}
