// Rewrites a student's file so that its functions report each statement that they run.

import type { SourceFile } from '../subject/check.ts';
import {
  boundNames,
  child,
  children,
  parse,
  type SyntaxNode,
  untyped,
} from '../subject/syntax/syntax.ts';
import { walk } from '../subject/syntax/walk.ts';
import { givesName } from './function-name.ts';
import { endOf, Insertions, startOf } from './insertions.ts';
import { oneLine } from './one-line.ts';
import { effectOf, isCondition, resultOf, type ShownValues, type Watch } from './shown-values.ts';

/** The name under which rewritten code finds its {@link Probes}. */
export const PROBES = '$netsplitProbes';

/** The calls that rewritten code makes. */
export interface Probes {
  enter(): void;
  leave(): void;
  /** The statement with this index begins. */
  at(statement: number): void;
  /** Returns `value`. */
  value(slot: number, value: unknown): unknown;
}

/** A statement of a student's file. Of one that contains others, only the head. */
export interface Statement {
  readonly file: string;
  readonly line: number;
  /** On one line. */
  readonly text: string;
  readonly values: ShownValues;
}

/** Rewrites the files of one bundle, and numbers their statements. */
export class ProbedSource {
  readonly statements: Statement[] = [];
  /** Files with syntax that only the compiler knows. They stay as they are. */
  readonly unreadFiles: string[] = [];
  #slots = 0;
  #file: SourceFile = { path: '', name: '', text: '' };
  #insertions = new Insertions();

  rewrite(file: SourceFile): string {
    let program: SyntaxNode;
    try {
      program = parse(file.text);
    } catch {
      this.unreadFiles.push(file.name);
      return file.text;
    }
    this.#file = file;
    this.#insertions = new Insertions();
    /** The nodes whose statements report. A suspended generator would leave its call open, so it does not. */
    const probed = new Set<SyntaxNode | undefined>();
    walk(program, (node, { parent }) => {
      const isFunction = /^(?:Arrow)?Function(?:Expression|Declaration)$/.test(node.type);
      if (isFunction ? node['generator'] === true : !probed.has(parent)) return;
      probed.add(node);
      if (isFunction) this.#function(node, parent);
      else this.#statement(node, parent);
    });
    return this.#insertions.appliedTo(file.text);
  }

  #function(node: SyntaxNode, parent: SyntaxNode | undefined): void {
    const body = child(node, 'body');
    if (body === undefined) return;
    const [enter, leave] = [`${PROBES}.enter(); try {`, `} finally { ${PROBES}.leave(); }`];
    // A function's body may declare a name twice, and a block may not.
    if (body.type === 'BlockStatement' && redeclaresFunction(body))
      this.#insertions.wrap(body, `{ ${enter} return (() => `, `)(); ${leave} }`);
    else if (body.type === 'BlockStatement')
      this.#insertions.wrap(body, `{ ${enter}`, `${leave} }`);
    // A callback that only computes would fill the list. A condition, or a function with a name, is worth its line.
    else if (givesName(parent) || isCondition(body)) {
      const from = givesName(parent) ? parent : node;
      this.#insertions.wrap(body, ` (() => { ${enter} return (`, `); ${leave} })()`);
      this.#begin(body, from, endOf(from), (watch) => resultOf(body, watch));
    }
  }

  #statement(node: SyntaxNode, parent: SyntaxNode | undefined): void {
    const result = (property: string) => (watch: Watch) => resultOf(child(node, property), watch);
    switch (node.type) {
      case 'IfStatement':
        return this.#choice(node, child(node, 'test'), child(node, 'consequent'));
      case 'WhileStatement':
      case 'ForStatement':
        return this.#choice(node, child(node, 'test'), child(node, 'body'));
      case 'DoWhileStatement': {
        const test = child(node, 'test');
        return test && this.#begin(test, test, endOf(test), result('test'));
      }
      case 'ForOfStatement':
      case 'ForInStatement':
        this.#choice(node, child(node, 'right'), child(node, 'body'));
        return this.#turn(node);
      case 'SwitchStatement':
        return this.#choice(node, child(node, 'discriminant'), children(node, 'cases')[0]);
      case 'VariableDeclarator': {
        const from = parent && children(parent, 'declarations').length === 1 ? parent : node;
        return this.#begin(child(node, 'init'), from, endOf(from), result('init'));
      }
      case 'ExpressionStatement':
        if (node['directive'] !== undefined) return;
        return this.#whole(node, (watch) => effectOf(child(node, 'expression'), watch));
      case 'ReturnStatement':
      case 'ThrowStatement':
      case 'BreakStatement':
      case 'ContinueStatement':
        return this.#whole(node, result('argument'));
      default:
    }
  }

  #choice(node: SyntaxNode, chooser?: SyntaxNode, chosen?: SyntaxNode): void {
    const end = chosen === undefined ? endOf(node) : startOf(chosen);
    this.#begin(chooser, node, end, (watch) => resultOf(chooser, watch));
  }

  /** Reports each turn of a loop over a collection, with the values of its variables. */
  #turn(loop: SyntaxNode): void {
    const body = child(loop, 'body');
    const [declared] = children(child(loop, 'left') ?? loop, 'declarations');
    if (body === undefined || declared === undefined) return;
    const names = boundNames(child(declared, 'id')).map((name) => ({ name, slot: this.#slots++ }));
    const reports = names.map(({ name, slot }) => `${PROBES}.value(${slot}, ${name});`).join(' ');
    this.#insertions.wrap(body, `{ ${PROBES}.at(${this.statements.length}); ${reports} `, ' }');
    const shown: ShownValues = (values) =>
      names.map(({ name, slot }) => `${name} = ${values.get(slot)}`).join(', ');
    this.#add(loop, startOf(body), () => shown);
  }

  /** Reports the text from `from` to `end` when `expression` is evaluated. */
  #begin(
    expression: SyntaxNode | undefined,
    from: SyntaxNode,
    end: number,
    valuesOf: (watch: Watch) => ShownValues,
  ): void {
    // A function that is wrapped would lose its name.
    if (
      expression === undefined ||
      /^(?:ArrowFunction|Function|Class)E/.test(untyped(expression).type)
    )
      return;
    this.#insertions.wrap(expression, ` (${PROBES}.at(${this.statements.length}), `, ')');
    this.#add(from, end, valuesOf);
  }

  #whole(node: SyntaxNode, valuesOf: (watch: Watch) => ShownValues): void {
    this.#insertions.wrap(node, `{ ${PROBES}.at(${this.statements.length}); `, ' }');
    this.#add(node, endOf(node), valuesOf);
  }

  #add(from: SyntaxNode, end: number, valuesOf: (watch: Watch) => ShownValues): void {
    const text = oneLine(this.#file.text.slice(startOf(from), end));
    const values = valuesOf((expression) => {
      this.#insertions.wrap(expression, ` ${PROBES}.value(${this.#slots}, (`, '))');
      return this.#slots++;
    });
    const { line } = from.loc.start;
    this.statements.push({ file: this.#file.name, line, text: text.replace(/[ {]+$/, ''), values });
  }
}

/** Whether a body gives the name of one of its functions to another function or to a variable. */
function redeclaresFunction(body: SyntaxNode): boolean {
  const statements = children(body, 'body');
  const namesOf = (node: SyntaxNode): readonly string[] => boundNames(child(node, 'id'));
  const functions = statements
    .filter(({ type }) => type === 'FunctionDeclaration')
    .flatMap(namesOf);
  const variables = statements.flatMap((node) => children(node, 'declarations')).flatMap(namesOf);
  return functions.some((name, at) => functions.indexOf(name) < at || variables.includes(name));
}
