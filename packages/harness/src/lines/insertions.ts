import { child, type SyntaxNode } from '../subject/syntax/syntax.ts';

interface Insertion {
  readonly at: number;
  readonly text: string;
  /** Among insertions at one place, ends come first, the innermost first, and then beginnings, the outermost first. */
  readonly rank: number;
}

/** Puts text around the syntax nodes of one file. Wrap outer nodes before inner ones. */
export class Insertions {
  readonly #all: Insertion[] = [];

  wrap(node: SyntaxNode, before: string, after: string): void {
    const rank = this.#all.length + 1;
    this.#all.push(
      { at: startOf(node), text: before, rank },
      { at: endOf(node), text: after, rank: -rank },
    );
  }

  appliedTo(source: string): string {
    const sorted = this.#all.toSorted((a, b) => a.at - b.at || a.rank - b.rank);
    const pieces = sorted.map(({ at, text }, index) => {
      return source.slice(sorted[index - 1]?.at ?? 0, at) + text;
    });
    return pieces.join('') + source.slice(sorted.at(-1)?.at ?? 0);
  }
}

/** A probe around `super` is no valid code. One around `list?.sort()` would end the chain, and the next call would throw. */
export function canBeWrapped(node: SyntaxNode | undefined): node is SyntaxNode {
  if (node === undefined || node.type === 'Super' || node['optional'] === true) return false;
  const inner = child(node, 'callee') ?? child(node, 'object') ?? child(node, 'expression');
  return inner === undefined || inner.type === 'Super' || canBeWrapped(inner);
}

export const startOf = (node: SyntaxNode): number => Number(node['start']);
export const endOf = (node: SyntaxNode): number => Number(node['end']);
