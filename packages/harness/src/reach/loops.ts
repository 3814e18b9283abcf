import { type ParsedScript, partsOf, type ScriptNode } from './script.ts';

/** Code to put before and after a statement. */
export type Wrapping = readonly [before: string, after: string];

/** The code that is added to a loop. */
export interface LoopCode {
  /** Goes around the loop's body, and so runs in each turn. */
  readonly body: Wrapping;
  /** Goes around the loop and its labels. */
  readonly whole?: Wrapping;
}

const LOOP = /^(?:For|ForIn|ForOf|While|DoWhile)Statement$/;

/**
 * Adds code to each loop of a bundle. That code can use the object `$loops`, which all evaluations of the bundle share, and return as
 * `loops`.
 *
 * @param shared the source text of that object
 */
export function withLoopCode(
  script: ParsedScript,
  shared: string,
  codeFor: (loop: ScriptNode) => LoopCode,
): string {
  const text = addCodeToLoops(script, codeFor);
  const evaluate = `(console) => ({ ...(${text}\n)(console), loops: $loops })`;
  return `(($loops) => ${evaluate})(${shared})`;
}

/** Adds code to each loop of any script. */
export function addCodeToLoops(
  { text, root }: ParsedScript,
  codeFor: (loop: ScriptNode) => LoopCode,
): string {
  const pieces: string[] = [];
  let copied = 0;
  const insert = (at: number, piece = ''): void => {
    pieces.push(text.slice(copied, at), piece);
    copied = at;
  };
  const visit = (whole: ScriptNode): void => {
    if (!/\b(?:for|while)\b/.test(text.slice(whole.start, whole.end))) return;
    const node = withoutLabels(whole);
    const code = LOOP.test(node.type) ? codeFor(node) : undefined;
    if (code !== undefined) insert(whole.start, code.whole?.[0]);
    for (const part of partsOf(node)) {
      const isBody = code !== undefined && part === node['body'];
      if (isBody) insert(part.start, code.body[0]);
      visit(part);
      if (isBody) insert(part.end, code.body[1]);
    }
    if (code !== undefined) insert(whole.end, code.whole?.[1]);
  };
  visit(root);
  insert(text.length);
  return pieces.join('');
}

function withoutLabels(node: ScriptNode): ScriptNode {
  return node.type === 'LabeledStatement' ? withoutLabels(node['body'] as ScriptNode) : node;
}
