/** `http.Agent`. With `maxSockets: 1`, a service relies on it for the order of its requests. */
export class Agent {
  maxSockets: number;
  readonly options: {
    readonly keepAlive?: boolean;
    readonly maxSockets?: number;
    readonly timeout?: number;
  };
  /** Host and port → the requests that are not over. The first `maxSockets` of them have begun. */
  readonly #queues = new Map<string, (() => void)[]>();

  constructor(options?: Agent['options']) {
    this.options = { ...options };
    this.maxSockets = options?.maxSockets || Infinity;
  }

  /** Whether its requests tell the server that no other follows on their connection. */
  get asksToClose(): boolean {
    return this.options.keepAlive !== true && this.maxSockets === Infinity;
  }

  /** Calls `begin` when a connection is free. Returns the function to call once when the request is over. */
  admit(place: string, begin: () => void): () => void {
    const queue = this.#queues.get(place) ?? [];
    this.#queues.set(place, queue);
    if (queue.push(begin) <= this.maxSockets) begin();
    return () => {
      const at = queue.indexOf(begin);
      queue.splice(at, 1);
      if (at < this.maxSockets) queue[this.maxSockets - 1]?.();
    };
  }

  destroy(): void {}
}
