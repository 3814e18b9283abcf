import type { Fault, NodeId, Trace } from '@netsplit/simulator';
import { listed } from '../words/listed.ts';

/** Keeps track of the clocks that a scene stops and starts again, to choose the node whose timer fires next. */
export class StoppedClocks {
  readonly #nodes: readonly NodeId[];
  readonly #stopped = new Set<NodeId>();
  /** The nodes with another fault, which `resume` may end as well. */
  readonly #harmed = new Set<NodeId>();
  #said = ALL_RUN;

  constructor(trace: Trace) {
    this.#nodes = trace.header.nodes.map(({ id }) => id);
  }

  /** Takes the begin of a fault into account. Returns false if {@link change} does not tell all that the fault does. */
  sees(fault: Fault): boolean {
    if (fault.kind === 'resume') {
      this.#stopped.delete(fault.node);
      return !this.#harmed.delete(fault.node);
    }
    if (!('node' in fault) || fault.kind === 'restart') return false;
    const isStop =
      fault.kind === 'clock' &&
      fault.frozen === true &&
      (fault.forMs ?? fault.jumpMs ?? fault.driftPpm) === undefined;
    const isOver = fault.kind === 'crash' && (fault.afterEffects ?? fault.afterWrite) === undefined;
    if (!isOver) (isStop ? this.#stopped : this.#harmed).add(fault.node);
    return isStop;
  }

  /** The clocks that run, if they changed since the last call: `only the clock of s2 runs`. */
  change(): string | undefined {
    const words = this.#words();
    if (words === this.#said) return undefined;
    this.#said = words;
    return words;
  }

  #words(): string {
    const stopped = this.#nodes.filter((node) => this.#stopped.has(node));
    const running = this.#nodes.filter((node) => !this.#stopped.has(node));
    if (stopped.length === 0) return ALL_RUN;
    if (running.length === 0) return 'all clocks stand still';
    return running.length < stopped.length
      ? only(running, 'runs', 'run')
      : only(stopped, 'stands still', 'stand still');
  }
}

const ALL_RUN = 'all clocks run again';

function only(nodes: readonly NodeId[], does: string, allDo: string): string {
  return nodes.length === 1
    ? `only the clock of ${listed(nodes)} ${does}`
    : `only the clocks of ${listed(nodes)} ${allDo}`;
}
