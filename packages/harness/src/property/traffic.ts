import { warnOnce } from '@netsplit/simulator/parts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Protocol } from '../contract/contract.ts';

/** Finds a property in whose runs no message ever arrives. A single node may rightly answer its requests without one. */
export class Traffic {
  #hasAsked = false;
  #hasSent = false;
  #hasDelivered = false;

  see<P extends Protocol>(cluster: Cluster<P>): void {
    if (this.#hasDelivered) return;
    this.#hasAsked ||= cluster.operations.length > 0;
    this.#hasSent ||= cluster.sent().length > 0;
    this.#hasDelivered = cluster.delivered().length > 0;
  }

  warn(title: string): void {
    if (this.#hasDelivered) return;
    if (this.#hasSent)
      warnOnce(`no message arrived in any run of "${title}": is its withinMs below the delays?`);
    else if (!this.#hasAsked)
      warnOnce(`no run of "${title}" had a request or a message: does its scene lack a workload?`);
  }
}
