import type { Act } from '../contract/act.ts';

/** Remembers a test's looks at the outputs and the operations of a cluster. A failure without evidence is probably about them. */
export class Reads {
  /** The number of events at the last look. */
  #operationsAt = -1;
  /** The same for each kind of output; undefined stands for all. */
  readonly #outputsAt = new Map<string | undefined, number>();

  noteOutputs(eventCount: number, kind: string | undefined): void {
    this.#outputsAt.set(kind, eventCount);
  }

  noteOperations(eventCount: number): void {
    this.#operationsAt = eventCount;
  }

  /** The outputs, requests and answers that the test has read since the last event. */
  among(acts: readonly Act[], eventCount: number): readonly Act[] {
    return acts.filter((act) => {
      if (act.kind === 'output')
        return [act.output, undefined].some((kind) => this.#outputsAt.get(kind) === eventCount);
      return ['requested', 'responded'].includes(act.kind) && this.#operationsAt === eventCount;
    });
  }
}
