import { kindOf, warnOnce } from '@netsplit/simulator/parts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Protocol } from '../contract/contract.ts';

/** Finds the kinds of message that a scene's rules name and no node sends. Such rules do nothing. */
export class IdleRules {
  readonly #named = new Set<string>();
  readonly #sent = new Set<unknown>();

  see<P extends Protocol>(cluster: Cluster<P>): void {
    for (const fault of cluster.faults) {
      if (fault.kind === 'rule' && fault.message !== undefined) this.#named.add(fault.message);
    }
    if (this.#idle() === undefined) return;
    for (const { message } of cluster.sent()) this.#sent.add(kindOf(message));
  }

  warn(title: string): void {
    const idle = this.#idle();
    if (idle === undefined) return;
    const sent = [...this.#sent].filter((kind) => kind !== undefined).join(', ') || 'none';
    warnOnce(`a rule of "${title}" names the message "${idle}", and the kinds sent were: ${sent}`);
  }

  #idle(): string | undefined {
    return [...this.#named].find((kind) => !this.#sent.has(kind));
  }
}
