// Decides how stale the answers of the services are, and remembers the stale ones for the report.

import type { NodeContext } from '@netsplit/simulator';
import { type Body, type Message, shown } from '../protocol/message.ts';
import type { Exchange } from '../workloads/workload.ts';
import type { Lag, Service } from './services.ts';

/** A node may read until it sees a change. So only its first requests for a key get the most lag. */
const REQUESTS_WITH_MOST_LAG = 3;

export class ServiceReads {
  /** Whether any node has asked a service. */
  isUsed = false;
  /** All stale answers, the latest last. */
  readonly #answers: { readonly node: string; readonly atMs: number; readonly told: string }[] = [];
  /** For each node and key, a sentence about the last request, if that was a stale read. */
  readonly #stale = new Map<string, Map<string, string>>();
  readonly #finalRequests = new Map<string, number>();
  #finalLag: Lag | undefined;

  /** From now on, the services have this lag instead of a random one. */
  beginFinalReads(lag: Lag): void {
    this.#finalLag = lag;
    // With current services, an old stale read is unlikely to explain a final read.
    if (lag === 'none') this.#stale.clear();
  }

  /** @param arrival the event in which the request arrives */
  answer(
    service: Service,
    context: NodeContext,
    { src, body }: Message,
    arrival: { readonly eventCount: number; readonly nowMs: number },
  ): Body {
    this.isUsed = true;
    const key = shown(body['key']);
    const place = `${src} ${context.id} ${key}`;
    const stale = this.#stale.get(src) ?? new Map<string, string>();
    this.#stale.set(src, stale);
    stale.delete(place);
    return service(src, body, {
      lag: this.#lagAt(place),
      onStale: (latest) => {
        context.note(`answers with a stale value: the latest is ${shown(latest)}`);
        const told = `${context.id} gave ${src} a stale value of the key ${key} at #${arrival.eventCount}`;
        stale.set(place, `${told}, its last request for that key.`);
        this.#answers.push({ node: src, atMs: arrival.nowMs, told });
      },
    });
  }

  staleReadsOf(node: string): readonly string[] {
    return [...(this.#stale.get(node)?.values() ?? [])];
  }

  /** A sentence about the last stale answer that a node got while a client waited for it. */
  staleReadDuring({ client, node, invokedAtMs, endedAtMs }: Exchange): string | undefined {
    const answer = this.#answers.findLast(
      (one) => one.node === node && one.atMs >= invokedAtMs && one.atMs <= endedAtMs,
    );
    return answer && `${answer.told}, during the request of ${client}.`;
  }

  #lagAt(place: string): Lag | undefined {
    if (this.#finalLag !== 'most') return this.#finalLag;
    const count = (this.#finalRequests.get(place) ?? 0) + 1;
    this.#finalRequests.set(place, count);
    return count <= REQUESTS_WITH_MOST_LAG ? 'most' : undefined;
  }
}
