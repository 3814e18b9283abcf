import type { NodeContext } from '@netsplit/simulator/host';

/**
 * Spreads nodes over the processes of a program. They could share a global variable instead of sending messages, or keep one
 * across a crash instead of using the disk. So the nodes of a cluster run in different processes, and a node changes its process
 * when it restarts.
 */
export class ProcessSlots {
  readonly #lives = new WeakMap<NodeContext, number>();
  readonly #mostNodesApart: number;

  /** In a cluster of more than `mostNodesApart` nodes, some share a process. */
  constructor(mostNodesApart: number) {
    this.#mostNodesApart = mostNodesApart;
  }

  /** The number of the process for a new life of a node or, without a context, for a call of a function. */
  next(context: NodeContext | undefined): number {
    if (context === undefined) return 0;
    const life = this.#lives.get(context) ?? 0;
    this.#lives.set(context, life + 1);
    const names = context.cluster ?? [context.id, ...context.peers].sort();
    return 2 * (names.indexOf(context.id) % this.#mostNodesApart) + (life % 2);
  }
}
