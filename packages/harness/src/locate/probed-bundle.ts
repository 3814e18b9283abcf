// Rewrites a bundle so that it notes which of the student's statements run, and which results their conditions have.

import { Insertions } from '../lines/insertions.ts';
import { child, type SyntaxNode } from '../subject/syntax/syntax.ts';
import type { OwnNode } from './own-nodes.ts';

/** The number of a probe. */
export type Place = number;

/** The place of the code outside all functions, which every test reaches. */
export const TOP: Place = 0;

/** The probes that concern a node. */
export interface Places {
  /** The node runs only if this place is reached. */
  readonly place: Place;
  /** The places of the results of each condition that it is a part of. */
  readonly results: readonly Place[];
  /** If it is a condition: the places of its own results. */
  readonly own?: Readonly<Record<'true' | 'false', Place>>;
}

const OUTSIDE: Places = { place: TOP, results: [] };

export class ProbedBundle {
  /** All its evaluations share one array, `reached` of their result. */
  readonly text: string;
  readonly #places = new Map<SyntaxNode | undefined, Places>();

  constructor(code: string, nodes: readonly OwnNode[]) {
    const insertions = new Insertions();
    let count = 1;
    for (const own of nodes) {
      const { node } = own;
      let places = this.#inherited(own);
      if (isListed(own)) {
        insertions.wrap(node, `$reached[${count}] = 1; `, '');
        places = { place: count++, results: [] };
      } else if (isCondition(own)) {
        insertions.wrap(node, ` $result(${count}, (`, '))');
        const results = [...places.results, count, count + 1];
        places = { ...places, results, own: { false: count++, true: count++ } };
      }
      this.#places.set(node, places);
    }
    this.text = `(($reached) => {
      const $result = (at, value) => (($reached[value ? at + 1 : at] = 1), value);
      return (console) => ({ ...(${insertions.appliedTo(code)}\n)(console), reached: $reached });
    })(new Uint8Array(${count}))`;
  }

  placesOf(node: SyntaxNode | undefined): Places {
    return this.#places.get(node) ?? OUTSIDE;
  }

  #inherited({ position: { parent, property } }: OwnNode): Places {
    const { place, results } = this.placesOf(parent);
    const { own } = this.placesOf(parent && child(parent, 'test'));
    if (own === undefined) return { place, results };
    if (property === 'consequent') return { place: own.true, results };
    return { place: property === 'alternate' ? own.false : place, results };
  }
}

function isListed({ position: { parent, property } }: OwnNode): boolean {
  return (
    parent?.type === 'BlockStatement' || (parent?.type === 'SwitchCase' && property !== 'test')
  );
}

function isCondition({ position: { parent, property } }: OwnNode): boolean {
  return property === 'test' ? parent?.type !== 'SwitchCase' : parent?.type === 'LogicalExpression';
}
