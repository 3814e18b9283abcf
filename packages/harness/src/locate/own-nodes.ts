// Finds the student's own code in a bundle, which also has the simulator's and the lab's.

import { startOf } from '../mutation/change.ts';
import type { BundledSubject } from '../subject/load.ts';
import { parseCompiled, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { type TreePosition, walk } from '../subject/syntax/walk.ts';

export interface OwnNode {
  readonly node: SyntaxNode;
  readonly position: TreePosition;
  /** The body of the class around it. */
  readonly owner: SyntaxNode | undefined;
}

interface Surroundings extends Pick<OwnNode, 'owner'> {
  readonly blocks: number;
  readonly isOwn: boolean;
}

/** The statements of all files stand in esbuild's function, which stands in that of `bundle.ts`. */
const BLOCKS_AROUND_FILES = 2;

const OUTSIDE: Surroundings = { owner: undefined, blocks: 0, isOwn: false };

/** All nodes inside the declarations of the student's files, parents first. */
export function ownNodes(bundled: BundledSubject): readonly OwnNode[] {
  const found: OwnNode[] = [];
  const inside = new Map<SyntaxNode | undefined, Surroundings>();
  walk(parseCompiled(bundled.bundle.code), (node, position) => {
    const { parent } = position;
    const { owner, blocks, isOwn } = inside.get(parent) ?? OUTSIDE;
    const isTop = parent?.type === 'BlockStatement' && blocks === BLOCKS_AROUND_FILES;
    inside.set(node, {
      owner: node.type === 'ClassBody' ? node : owner,
      blocks: blocks + Number(node.type === 'BlockStatement'),
      isOwn: isTop ? bundled.placeAt?.(startOf(node)) !== undefined : isOwn,
    });
    if (isOwn) found.push({ node, position, owner });
  });
  return found;
}
