// If files import each other, one runs before the other. Node.js would throw where it reads a value too early; a bundle gives undefined.

import { parseScript, partsOf, type ScriptNode } from '../reach/script.ts';
import type { Bundle } from './bundle.ts';
import { codeFrame, type Problem } from './problem.ts';
import type { Origin, StackMapper } from './stack.ts';
import { topStatements } from './top-level.ts';

/** The grader searches outside the jail. The bundle of a whole Raft has about 60,000 characters. */
const LONGEST_BUNDLE = 300_000;

/** Finds the first line that reads a value of another file while the files are loaded, before that file has run. */
export function earlyRead(bundle: Bundle, stack: StackMapper): Problem | undefined {
  if (bundle.code.length > LONGEST_BUNDLE) return undefined;
  try {
    return firstEarlyRead(bundle, stack);
  } catch (error) {
    // The compiler accepts code that is too new or too deeply nested for this parser.
    if (error instanceof SyntaxError || error instanceof RangeError) return undefined;
    throw error;
  }
}

function firstEarlyRead(bundle: Bundle, stack: StackMapper): Problem | undefined {
  const statements = topStatements(parseScript(bundle.code).root);
  const declaredAt = new Map(
    statements
      .filter(({ type }) => type === 'VariableDeclaration')
      .flatMap(partsOf)
      .map((declarator) => [(declarator['id'] as ScriptNode)['name'], declarator.start]),
  );
  const names: ScriptNode[] = [];
  for (const statement of statements) addNamesReadAtOnce(statement, names);
  const read = names.find(({ name, start }) => (declaredAt.get(name) ?? 0) > start);
  if (read === undefined) return undefined;
  const reader = stack.originAt(read.start);
  const owner = stack.originAt(declaredAt.get(read['name']) ?? 0);
  // The type check reports a value that its own file reads too early.
  if (reader === undefined || owner === undefined || reader.file === owner.file) return undefined;
  const { file, line, column } = reader;
  return {
    file: file.name,
    line,
    column,
    what: `\`${wordAt(reader)}\` is still undefined here, because the imports form a circle and ${owner.file.name} has not run yet`,
    cure: 'move it into a file outside that circle',
    excerpt: codeFrame(file.text, line, column, 0),
  };
}

/** Adds the names that code reads as soon as it is reached. Functions and the fields of instances run later. */
function addNamesReadAtOnce(node: ScriptNode, names: ScriptNode[]): void {
  if (node.type === 'Identifier') names.push(node);
  if (/Function/.test(node.type)) return;
  if (node.type === 'PropertyDefinition' && node['static'] !== true) return;
  const isKey = (part: ScriptNode): boolean =>
    node['computed'] !== true && (part === node['key'] || part === node['property']);
  for (const part of partsOf(node)) {
    if (part !== node['id'] && !isKey(part)) addNamesReadAtOnce(part, names);
  }
}

/** The bundle may have another name for a value than the student's file. */
function wordAt({ file, line, column }: Origin): string {
  const rest = file.text.split(/\r?\n/)[line - 1]?.slice(column - 1) ?? '';
  return /^[\p{ID_Continue}$.]+/u.exec(rest)?.[0] ?? 'a value';
}
