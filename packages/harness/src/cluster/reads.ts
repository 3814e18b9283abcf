import type { Act } from '../contract/act.ts';

/** Remembers the last look of a test at the outputs and the operations of a cluster. A failure without evidence is probably about them. */
export class Reads {
  /** The number of events at each look. */
  #outputsAt = -1;
  #operationsAt = -1;
  #kind: string | undefined;

  /** @param kind undefined for all outputs */
  noteOutputs(eventCount: number, kind: string | undefined): void {
    this.#outputsAt = eventCount;
    this.#kind = kind;
  }

  noteOperations(eventCount: number): void {
    this.#operationsAt = eventCount;
  }

  /** The outputs that the test has read since the last event; without any, the requests and answers. */
  among(acts: readonly Act[], eventCount: number): readonly Act[] {
    const outputs = acts.filter(
      (act) => act.kind === 'output' && act.output === (this.#kind ?? act.output),
    );
    if (this.#outputsAt === eventCount && outputs.length > 0) return outputs;
    if (this.#operationsAt !== eventCount) return [];
    return acts.filter(({ kind }) => kind === 'requested' || kind === 'responded');
  }
}
