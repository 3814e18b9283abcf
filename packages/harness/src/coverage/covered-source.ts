// Rewrites a student's files so that they report which code runs, and how close numbers come to their bounds.

import { givesName } from '../lines/function-name.ts';
import { endOf, Insertions, startOf } from '../lines/insertions.ts';
import { oneLine } from '../lines/one-line.ts';
import { PROBES } from '../lines/probed-source.ts';
import type { SourceFile } from '../subject/check.ts';
import { parse, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { type TreePosition, walk } from '../subject/syntax/walk.ts';
import { type Bound, boundsIn } from './bounds.ts';
import { type Countdown, countdownsIn } from './countdowns.ts';
import { durationIn, SHORTEST_DURATION_MS } from './durations.ts';
import { numberAt, type WrittenNumber } from './written-numbers.ts';

/** A piece of a student's file. */
export interface SourceText {
  /** `src/server.ts` */
  readonly file: string;
  readonly line: number;
  /** On one line. */
  readonly text: string;
}

/** The beginning of a piece of code. */
export interface BranchText extends SourceText {
  /** Of a statement in a block: the last line that cannot run without it, if that is a later one. */
  readonly lastLine?: number;
}

/** Code that control may or may not reach. */
export interface Branch {
  readonly slot: number;
  /** The slot of the statement before it, or of the code around it. It cannot run unless that has. */
  readonly after: number | undefined;
  readonly source: BranchText;
}

export interface ProbedBound extends Pick<Bound, 'isInclusive' | 'isCap'> {
  readonly valueSlot: number;
  readonly boundSlot: number;
  readonly expression: SyntaxNode;
  /** Undefined for a call. */
  readonly operator: unknown;
  /** The text of the value. */
  readonly value: string;
  readonly source: SourceText;
  /** The bound as the code writes it. */
  readonly written: WrittenNumber;
  /** The code in which a copy of that number means the same bound, such as the statement around it. */
  readonly scopes: readonly SyntaxNode[];
  /** An experiment does not lower the bound below this. */
  readonly lowest?: number;
}

/** The slot sees the value of a number that has a name. */
export interface ProbedNumber extends WrittenNumber {
  readonly slot?: number;
}

/** Rewrites the files of one bundle, and numbers their probes. */
export class CoveredSource {
  readonly branches: Branch[] = [];
  /** The slot of a comparison sees 1 for true, and 0 for false. */
  readonly comparisons: Omit<Branch, 'after'>[] = [];
  readonly bounds: ProbedBound[] = [];
  readonly numbers: ProbedNumber[] = [];
  /** Files with syntax that only the compiler knows. They stay as they are. */
  readonly unreadFiles: string[] = [];
  #slots = 0;

  rewrite(file: SourceFile): string {
    let program: SyntaxNode;
    try {
      program = parse(file.text);
    } catch {
      this.unreadFiles.push(file.name);
      return file.text;
    }
    const insertions = new Insertions();
    /** For each node, the slot that has run before its next part runs. */
    const latest = new Map<SyntaxNode | undefined, number | undefined>();
    /** For each function that has its name from a variable, a field or a method, the node that begins with the name. */
    const heads = new Map<SyntaxNode | undefined, SyntaxNode>();
    /** For each node, the innermost statement around it. */
    const statements = new Map<SyntaxNode | undefined, SyntaxNode>();
    const countdowns = countdownsIn(file, program).map((countdown) =>
      this.#probeCountdown(file, countdown, insertions),
    );
    walk(program, (node, position) => {
      const { parent } = position;
      const statement =
        (/Statement$|Declaration$/.test(node.type) ? undefined : statements.get(parent)) ?? node;
      statements.set(node, statement);
      if (node.type.includes('Function') && givesName(parent)) heads.set(node, parent);
      const after = latest.get(parent);
      latest.set(node, after);
      const form = formOf(node, position);
      if (form !== undefined) {
        const slot = this.#slots++;
        const [open, separator, close] = PROBE_AROUND[form];
        insertions.wrap(node, `${open}${PROBES}.number(${slot}, 1)${separator}`, close);
        latest.set(node, slot);
        if (form === 'in-list') latest.set(parent, slot);
        this.branches.push({
          slot,
          after,
          source: branchText(file, node, position, heads.get(parent)),
        });
      }
      if (/^[<>]=?$/.test(String(node['operator']))) {
        const slot = this.#slots++;
        insertions.wrap(node, ` ${PROBES}.outcome(${slot}, `, ')');
        this.comparisons.push({ slot, source: textOf(file, node) });
      }
      for (const probe of countdowns) probe(node);
      const duration = durationIn(node, parent);
      if (duration !== undefined) this.#probeDuration(file, node, duration, insertions);
      const number = numberAt(file, node, parent);
      if (number !== undefined) this.#probeNumber(number, insertions);
      for (const bound of boundsIn(node))
        this.#probeBound(bound, { whole: node, statement, file }, insertions);
    });
    return insertions.appliedTo(file.text);
  }

  #probeNumber(number: WrittenNumber, insertions: Insertions): void {
    const slot = number.name === undefined ? undefined : this.#slots++;
    if (slot !== undefined) insertions.wrap(number.node, ` ${PROBES}.number(${slot}, (`, '))');
    this.numbers.push({ ...number, slot });
  }

  #probeBound(
    { value, base, bound, measure, isInclusive, isCap }: Bound,
    { whole, statement, file }: { whole: SyntaxNode; statement: SyntaxNode; file: SourceFile },
    insertions: Insertions,
  ): void {
    const [valueSlot, boundSlot] = [this.#slots++, this.#slots++];
    const probe = ` ${PROBES}.${measure}(${valueSlot}, (`;
    // A call cannot be the target of an assignment, so there the probe goes before the bound.
    if (whole.type === 'AssignmentExpression')
      insertions.wrap(bound, ` (${probe}${file.text.slice(startOf(value), endOf(value))})), `, ')');
    else if (base === undefined) insertions.wrap(value, probe, '))');
    else {
      insertions.wrap(value, ` ${PROBES}.plus(${valueSlot}, (`, '))');
      insertions.wrap(base, ` ${PROBES}.minus(${valueSlot}, (`, '))');
    }
    insertions.wrap(bound, ` ${PROBES}.number(${boundSlot}, (`, '))');
    const text = `${measure === 'length' ? 'the length of ' : ''}${textOf(file, value).text}`;
    this.bounds.push({
      valueSlot,
      boundSlot,
      expression: whole,
      operator: whole['operator'],
      isInclusive,
      isCap,
      value: base === undefined ? text : `${text} - ${termText(file, base)}`,
      source: textOf(file, whole),
      written: { file, node: bound },
      scopes: [statement],
    });
  }

  #probeDuration(
    file: SourceFile,
    whole: SyntaxNode,
    node: SyntaxNode,
    insertions: Insertions,
  ): void {
    const [valueSlot, boundSlot] = [this.#slots++, this.#slots++];
    insertions.wrap(
      node,
      ` ${PROBES}.duration(${valueSlot}, ${PROBES}.number(${boundSlot}, (`,
      ')))',
    );
    this.bounds.push({
      valueSlot,
      boundSlot,
      expression: whole,
      operator: undefined,
      isInclusive: false,
      value: 'the time from here to the end of a run',
      source: textOf(file, whole),
      written: { file, node },
      scopes: [node],
      lowest: SHORTEST_DURATION_MS,
    });
  }

  /** Returns a function that gets each node of the file in turn, so that outer probes come first. */
  #probeCountdown(
    file: SourceFile,
    { starts, steps, check }: Countdown,
    insertions: Insertions,
  ): (node: SyntaxNode) => void {
    const [valueSlot, boundSlot] = [this.#slots++, this.#slots++];
    this.bounds.push({
      valueSlot,
      boundSlot,
      expression: check,
      operator: undefined,
      isInclusive: false,
      value: 'the amount counted down',
      source: textOf(file, check),
      written: { file, node: starts[0] },
      scopes: starts,
    });
    return (node) => {
      if (starts.includes(node)) insertions.wrap(node, ` ${PROBES}.number(${boundSlot}, (`, '))');
      if (!steps.includes(node)) return;
      const isBefore = node['prefix'] === false;
      insertions.wrap(
        node,
        ` ${PROBES}.countedDown(${valueSlot}, (`,
        `), ${boundSlot}, ${isBefore})`,
      );
    };
  }
}

const PROBE_AROUND = {
  'in-list': [' ', '; ', ''],
  statement: ['{ ', '; ', ' }'],
  expression: [' (', ', ', ')'],
} as const;

/** How a node stands in its parent. Undefined if it needs no probe of its own. */
function formOf(
  node: SyntaxNode,
  { parent, property }: TreePosition,
): keyof typeof PROBE_AROUND | undefined {
  if (!/^(?:body|consequent|alternate)$/.test(property)) return undefined;
  if (/^(?:FunctionDeclaration|EmptyStatement)$/.test(node.type) || node['directive'] !== undefined)
    return undefined;
  const type = parent?.type ?? '';
  if (type === 'BlockStatement' || type === 'SwitchCase') return 'in-list';
  if (/^(?:If|For|ForIn|ForOf|While)Statement$/.test(type)) return 'statement';
  if (type === 'ConditionalExpression') return 'expression';
  if (!type.includes('Function')) return undefined;
  return node.type === 'BlockStatement' ? 'statement' : 'expression';
}

/** A block or a bare `return` says little, so a body is shown after its head. */
function branchText(
  file: SourceFile,
  node: SyntaxNode,
  { parent = node, property }: TreePosition,
  head = parent,
): BranchText {
  const own = textOf(file, node);
  if (parent.type === 'IfStatement' && property === 'alternate')
    return { ...own, text: `else ${own.text}` };
  if (parent.type === 'ConditionalExpression')
    return { ...own, text: `… ${property === 'alternate' ? ':' : '?'} ${own.text}` };
  const siblings = parent[property];
  if (Array.isArray(siblings)) {
    const rest = (siblings as readonly SyntaxNode[]).slice(siblings.indexOf(node));
    // A function that is declared further down may have run.
    const hoisted = rest.findIndex(({ type }) => type === 'FunctionDeclaration');
    const lastLine = rest.at(hoisted < 0 ? -1 : hoisted - 1)?.loc.end.line ?? own.line;
    return lastLine > own.line ? { ...own, lastLine } : own;
  }
  return textOf(file, head, node);
}

function termText(file: SourceFile, node: SyntaxNode): string {
  const { text } = textOf(file, node);
  return /^(?:Binary|Logical|Conditional)/.test(node.type) ? `(${text})` : text;
}

const LONGEST_TEXT = 120;

function textOf(file: SourceFile, first: SyntaxNode, last = first): SourceText {
  const whole = oneLine(file.text.slice(startOf(first), endOf(last)));
  const text = whole.length > LONGEST_TEXT ? `${whole.slice(0, LONGEST_TEXT)}…` : whole;
  return { file: file.name, line: first.loc.start.line, text };
}
