import { transform, type Message, type TransformFailure } from 'esbuild';
import { codeFrame, type Problem } from './problem.ts';
import { MISSING_GLOBALS } from './realm/ambient.ts';
import { unfrozenConstants } from './syntax/constants.ts';
import { importsOf, type SourceFolders } from './syntax/imports.ts';
import { GLOBAL_REQUIRE, loadingCalls, mayHaveLoadingCalls } from './syntax/loading-calls.ts';
import { moduleStateRefusals } from './syntax/module-state.ts';
import type { Refusal } from './syntax/refusal.ts';
import { refusalsOf } from './syntax/rules.ts';
import { parse, parseCompiled, type SyntaxNode } from './syntax/syntax.ts';
import { walk } from './syntax/walk.ts';

/** The result of checking one file. */
export interface CheckedFile {
  readonly problems: readonly Problem[];
  /** The student's own files that it imports. */
  readonly imports: readonly { readonly file: string; readonly at: Problem }[];
  /** The constants to freeze when the file is loaded. */
  readonly constants?: readonly string[];
  /** Why only the imports of the file could be checked. */
  readonly warning?: string;
}

/** A student's file. */
export interface SourceFile {
  /** Absolute. */
  readonly path: string;
  /** As messages show it: `src/index.ts`. */
  readonly name: string;
  readonly text: string;
  /** The constants to freeze when the file is loaded. */
  readonly constants?: readonly string[];
}

/**
 * Finds all code that cannot work in a node, in order to explain it. The realm enforces the rules.
 *
 * About 3 ms for 250 lines.
 */
export async function checkFile(file: SourceFile, folders: SourceFolders): Promise<CheckedFile> {
  let program: SyntaxNode;
  try {
    program = parse(file.text);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return {
      ...(await checkCompiled(file, folders)),
      warning: `${file.name} was not checked: ${why}`,
    };
  }
  const { own, refusals } = importsOf(program, file.path, folders);
  const found: Refusal[] = [...refusals, ...moduleStateRefusals(program)];
  walk(program, (node, place) => found.push(...refusalsOf(node, place)));
  // `declare const require` hides that global from the rules.
  const isDoubtful = found.length === 0 && mayHaveLoadingCalls(file.text);
  return {
    problems: isDoubtful
      ? (await checkCompiled(file, folders)).problems
      : inOrder(found.map(({ node, what, cure }) => problemAt(file, node, what, cure))),
    imports: own.map(({ file: path, node, specifier }) => ({
      file: path,
      at: problemAt(file, node, ...missingFile(specifier)),
    })),
    constants: unfrozenConstants(program),
  };
}

/**
 * Checks the imports of a file as esbuild compiles it. The compiled code has other lines, so these problems name none.
 *
 * esbuild decides on syntax errors: its messages are better than acorn's, and TypeScript that only acorn does not know yet is
 * no error.
 */
async function checkCompiled(file: SourceFile, folders: SourceFolders): Promise<CheckedFile> {
  let program: SyntaxNode;
  try {
    const { code } = await transform(file.text, {
      loader: 'ts',
      target: 'es2025',
      logLevel: 'silent',
      define: { require: GLOBAL_REQUIRE },
    });
    program = parseCompiled(code);
  } catch (failure) {
    return { problems: compileProblems(file, failure), imports: [] };
  }
  const { own, refusals } = importsOf(program, file.path, folders);
  const problem = (what: string, cure: string): Problem => ({ file: file.name, what, cure });
  return {
    problems: [...refusals, ...loadingCalls(program)].map(({ what, cure }) => problem(what, cure)),
    imports: own.map(({ file: path, specifier }) => ({
      file: path,
      at: problem(...missingFile(specifier)),
    })),
  };
}

function compileProblems(file: SourceFile, failure: unknown): readonly Problem[] {
  if (failure instanceof SyntaxError) {
    const text = failure.message.replace(/ \(\d+:\d+\)$/, '');
    return [{ file: file.name, what: `does not compile: ${text}` }];
  }
  const { errors } = failure as Partial<TransformFailure>;
  if (errors === undefined) throw failure;
  return errors.map((message) => syntaxProblem(file, message));
}

/** An error of esbuild's about a file, in our form. */
export function syntaxProblem(file: SourceFile, message: Message): Problem {
  const what = `does not compile: ${message.text}`;
  const cure = cureFor(message);
  const { location } = message;
  if (location === null) return { file: file.name, what, cure };
  const { line } = location;
  // esbuild counts bytes from 0, people count characters from 1.
  const column = Buffer.from(location.lineText).subarray(0, location.column).toString().length + 1;
  return { file: file.name, line, column, what, cure, excerpt: codeFrame(file.text, line, column) };
}

/** Inside another method, the head of a method reads as a statement. esbuild then gives one of these errors. */
const HEAD_AS_STATEMENT = /^Expected (";" but found "(\{|:|\w+)"|"\)" but found ":")$/;
const METHOD_HEAD = /^((override|private|protected) \w+|on[A-Z]\w*)\(/;

function cureFor({ text, location }: Message): string | undefined {
  if (/\bawait\b/.test(text)) return MISSING_GLOBALS['Promise'];
  return HEAD_AS_STATEMENT.test(text) && METHOD_HEAD.test(location?.lineText.trimStart() ?? '')
    ? 'if this line is right, look for a missing } or an extra one in the method above it'
    : undefined;
}

function problemAt(file: SourceFile, node: SyntaxNode, what: string, cure: string): Problem {
  const { line } = node.loc.start;
  const column = node.loc.start.column + 1;
  return { file: file.name, line, column, what, cure, excerpt: codeFrame(file.text, line, column) };
}

/** The refusal of an import of JSON, and its cure. */
export const NO_JSON = [
  'imports JSON, which the grader does not take',
  'export the data from a .ts file',
] as const;

function missingFile(specifier: string): [what: string, cure: string] {
  if (specifier.endsWith('.json')) return [...NO_JSON];
  return [`there is no file '${specifier}'`, 'make it, or mend the name'];
}

function inOrder(problems: readonly Problem[]): readonly Problem[] {
  return problems.toSorted(
    (one, other) => (one.line ?? 0) - (other.line ?? 0) || (one.column ?? 0) - (other.column ?? 0),
  );
}
