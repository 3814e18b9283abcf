import type { Trace, TraceEvent } from '@netsplit/simulator/trace';

/**
 * Follows which operations the clients of a run still wait for. A timeout does not tell: the client may ask again.
 * The end of a trace says who gave up. If it does not, as in older traces, the later requests have to tell.
 */
export class WaitingClients {
  /** Operation → whether its client gave up, according to the end of the trace. */
  readonly #gaveUp: ReadonlyMap<string, boolean>;
  /** Operation or request → the position of its latest timeout or refusal. */
  readonly #failedAt = new Map<string, number>();
  /** Operation → the position of its latest request. */
  readonly #askedAt = new Map<string, number>();
  /** Client → its latest operation. */
  readonly #latest = new Map<string, string>();

  constructor({ end }: Trace) {
    this.#gaveUp = new Map(end?.operations?.map((one) => [one.operation, one.gaveUp === true]));
  }

  /** Takes the events in their order. */
  see(event: TraceEvent, at: number): void {
    if (event.kind === 'timeout') {
      this.#failedAt.set(event.operation, at).set(event.request, at);
      return;
    }
    if (event.kind !== 'request' && event.kind !== 'drop') return;
    const { client, operation } = event;
    if (client === undefined || operation === undefined) return;
    this.#latest.set(client, operation);
    this.#askedAt.set(operation, at);
    if (event.kind === 'drop' && event.why === 'down') this.#failedAt.set(operation, at);
  }

  /** Whether an answer at the latest event counts for an operation. */
  takesAnswer({ id, process }: { readonly id: string; readonly process: string }): boolean {
    const gaveUp = this.#gaveUp.get(id);
    if (gaveUp !== undefined) return !gaveUp;
    return !this.#failedAt.has(id) || (this.#latest.get(process) ?? id) === id;
  }

  /** The position at which the client gave up an unanswered operation. Call it after the last event. */
  gaveUpAt(id: string): number | undefined {
    const failedAt = this.#failedAt.get(id);
    if (failedAt === undefined) return undefined;
    const gaveUp = this.#gaveUp.get(id) ?? failedAt >= (this.#askedAt.get(id) ?? 0);
    return gaveUp ? failedAt : undefined;
  }
}
