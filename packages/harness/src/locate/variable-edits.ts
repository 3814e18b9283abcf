// Edits that mend a wrong variable, such as `this.term` for `message.term`, or an index that is off by one.

import { textOf } from '../mutation/change.ts';
import { type Edit, replacement, SELDOM, SOMETIMES } from './edit.ts';
import type { OwnNode } from './own-nodes.ts';

const PATH = /^[a-z_$][\w$]*((\(\))?\.[\w$]+)*$/;
const COUNTS = /^(index|length|size|next|prev|last|slot|number|count|sequence|seq)$/;
/** The properties of syntax nodes under which a value is read. */
const READS = /^(arguments|right|init|value|property|argument|elements)$/;

/** The variables and fields that some code reads, by the last word of their names. */
export class SimilarVariables {
  readonly #code: string;
  readonly #byWord = new Map<string, Map<string, OwnNode>>();

  constructor(nodes: readonly OwnNode[], code: string) {
    this.#code = code;
    for (const own of nodes) {
      const path = this.#pathOf(own);
      if (path === undefined) continue;
      const alike = this.#byWord.get(lastWord(path)) ?? new Map<string, OwnNode>();
      this.#byWord.set(lastWord(path), alike.set(`${own.owner?.['start']} ${path}`, own));
    }
  }

  insteadOf(own: OwnNode): readonly Edit[] {
    const path = this.#pathOf(own);
    if (path === undefined) return [];
    const { node, position, owner } = own;
    const word = lastWord(path);
    const others = [...(this.#byWord.get(word)?.values() ?? [])].flatMap((other) => {
      const text = textOf(other.node, this.#code);
      const [root = ''] = text.split('.');
      const isKnown = root === 'this' ? other.owner === owner : position.scope.lookup(root);
      return isKnown && text !== path ? [text] : [];
    });
    const shifted = COUNTS.test(word) ? [`${path} + 1`, `${path} - 1`] : [];
    const key = position.parent?.['shorthand'] === true ? `${path}: ` : '';
    return [...new Set(others), ...shifted].map((now) => {
      const edit = replacement(node, now, this.#code, (SOMETIMES + SELDOM) / 2);
      return Object.assign(edit, { text: key + edit.text });
    });
  }

  #pathOf({ node, position: { parent, property } }: OwnNode): string | undefined {
    if (node.type !== 'Identifier' && node.type !== 'MemberExpression') return undefined;
    if (!READS.test(property) && parent?.type !== 'BinaryExpression') return undefined;
    const text = textOf(node, this.#code);
    return PATH.test(text) ? text : undefined;
  }
}

/** `term` of `this.currentTerm`. */
function lastWord(path: string): string {
  return (/[A-Z]?[a-z]*(?=\d*$)/.exec(path)?.[0] ?? '').toLowerCase();
}
