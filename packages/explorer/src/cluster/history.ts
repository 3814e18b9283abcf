import type { EffectRecord, NodeId } from '@netsplit/simulator';
import type { InternedValues } from '../model/interned-values.ts';
import type { ExploredCluster, HistoryEvent } from './cluster.ts';
import { HistorySteps } from './history-steps.ts';
import type { NodeEvent } from './node-state.ts';

type Entry =
  | Extract<NodeEvent, { kind: 'request' }>
  | Extract<EffectRecord, { do: 'respond' | 'output' }>;

/** An event and the preceding history. 0 is the empty history. */
interface Link {
  readonly before: number;
  readonly event: HistoryEvent;
  /** Only for an output that a later one with the same key replaces. */
  readonly key?: string;
}

/** The histories of nodes as linked lists. One integer identifies a whole history. */
export class Histories {
  readonly #parts: InternedValues;
  readonly #operations: ExploredCluster['operations'];
  readonly #outputKey: ExploredCluster['outputKey'];
  readonly #names: readonly NodeId[];
  readonly #steps = new HistorySteps();
  /** The number of finished operations in each history. */
  readonly #ended = new Map<number, number>([[0, 0]]);
  readonly #events = new Map<number, readonly HistoryEvent[]>([[0, Object.freeze([])]]);

  constructor(parts: InternedValues, cluster: ExploredCluster) {
    this.#parts = parts;
    // The integer 0 means an empty history, so this call keeps other values from getting it.
    parts.part([], 'nothing');
    this.#operations = cluster.operations;
    this.#outputKey = cluster.outputKey;
    this.#names = cluster.nodes.map(({ id }) => id);
  }

  /** The history after a request or an effect. `seen` has the number of finished operations of each node, if the entry begins one. */
  after(chain: number, entry: number, seen: readonly number[]): number {
    const known = this.#steps.get(chain, entry, seen);
    if (known !== -1) return known;
    const event = this.#eventOf(this.#parts.value(entry) as Entry, seen);
    const key = event.kind === 'output' ? this.#outputKey?.(event.output, event.data) : undefined;
    const next =
      key === undefined ? this.#add({ before: chain, event }) : this.#replace(chain, event, key);
    this.#steps.set(chain, entry, seen, next);
    return next;
  }

  /** The number of finished operations in a history. */
  ended(chain: number): number {
    return this.#ended.get(chain) ?? 0;
  }

  /** The events of a history, oldest first. The list is frozen and cached. */
  events(chain: number): readonly HistoryEvent[] {
    const known = this.#events.get(chain);
    if (known !== undefined) return known;
    const { before, event } = this.#parts.value(chain) as Link;
    const events = Object.freeze([...this.events(before), event]);
    this.#events.set(chain, events);
    return events;
  }

  #eventOf(entry: Entry, counts: readonly number[]): HistoryEvent {
    if (!('do' in entry)) {
      return { kind: 'begin', id: entry.id, operation: entry.request, seen: this.#byName(counts) };
    }
    if (entry.do === 'respond') return { kind: 'end', id: entry.id, result: entry.response };
    const { kind: output, data } = entry;
    if (output === this.#operations?.begin) {
      return { kind: 'begin', operation: data, seen: this.#byName(counts) };
    }
    return output === this.#operations?.end
      ? { kind: 'end', result: data }
      : { kind: 'output', output, data };
  }

  #byName(counts: readonly number[]): Record<NodeId, number> {
    const named = counts.map((count, at) => [this.#names[at] as NodeId, count] as const);
    return Object.fromEntries(named.filter(([, count]) => count > 0));
  }

  /** Puts an output at the place of its key, in place of an earlier one. */
  #replace(chain: number, event: HistoryEvent, key: string): number {
    const last = chain === 0 ? undefined : (this.#parts.value(chain) as Link);
    if (last === undefined || (last.key !== undefined && last.key < key)) {
      return this.#add({ before: chain, event, key });
    }
    if (last.key === key) return this.#add({ before: last.before, event, key });
    return this.#add({ ...last, before: this.#replace(last.before, event, key) });
  }

  #add(link: Link): number {
    const { before, event } = link;
    const chain = this.#parts.part(link, 'a history');
    const ended = this.ended(before) + (event.kind === 'end' ? 1 : 0);
    this.#ended.set(chain, ended);
    return chain;
  }
}
