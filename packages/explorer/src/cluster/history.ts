import type { EffectRecord, NodeId } from '@netsplit/simulator';
import type { InternedValues } from '../model/interned-values.ts';
import type { Row } from '../space/row.ts';
import type { ExploredCluster, HistoryEvent } from './cluster.ts';
import { PairTable } from './pair-table.ts';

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
  /** The position of the first history in a row. */
  readonly #first: number;
  /** For each effect or request: the history after it, by what came before. Thousands of states repeat each of these steps. */
  readonly #after = new WeakMap<object, Map<number, number>>();
  /** Numbers the lists of a history and the counts of finished operations, element by element. */
  readonly #lists = new PairTable();
  /** The number of finished operations in each history. */
  readonly #ended = new Map<number, number>([[0, 0]]);
  readonly #events = new Map<number, readonly HistoryEvent[]>([[0, Object.freeze([])]]);

  constructor(parts: InternedValues, cluster: ExploredCluster, first: number) {
    this.#first = first;
    this.#parts = parts;
    this.#operations = cluster.operations;
    this.#outputKey = cluster.outputKey;
    this.#names = cluster.nodes.map(({ id }) => id);
  }

  /** The history of a node after one of its effects. `row` is the state before. */
  afterEffect(node: number, effect: EffectRecord, row: Row): number {
    if (effect.do === 'output' && effect.kind === this.#operations?.begin) {
      return this.#begin(node, effect, row, { operation: effect.data });
    }
    const chain = row.words[this.#first + node] as number;
    const known = this.#knownAfter(effect);
    let next = known.get(chain);
    if (next === undefined) {
      const event = this.#eventOf(effect);
      const key =
        event?.kind === 'output' ? this.#outputKey?.(event.output, event.data) : undefined;
      if (event === undefined) next = chain;
      else if (key === undefined) next = this.#add({ before: chain, event });
      else next = this.#replace(chain, event, key);
      known.set(chain, next);
    }
    return next;
  }

  /** The history of a node after it got a request. */
  afterRequest(
    node: number,
    asked: { readonly id: string; readonly request: unknown },
    row: Row,
  ): number {
    return this.#begin(node, asked, row, { id: asked.id, operation: asked.request });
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

  #eventOf(effect: EffectRecord): HistoryEvent | undefined {
    if (effect.do === 'respond') return { kind: 'end', id: effect.id, result: effect.response };
    if (effect.do !== 'output') return undefined;
    const { kind: output, data } = effect;
    return output === this.#operations?.end
      ? { kind: 'end', result: data }
      : { kind: 'output', output, data };
  }

  #begin(
    node: number,
    cause: object,
    { words }: Row,
    what: { readonly id?: string; readonly operation: unknown },
  ): number {
    const chain = words[this.#first + node] as number;
    // The node's own earlier operations have ended anyway.
    const endedAt = (at: number): number =>
      at === node ? 0 : (this.#ended.get(words[this.#first + at] as number) ?? 0);
    let key = this.#lists.numbered(0, chain);
    for (let at = 0; at < this.#names.length; at++) key = this.#lists.numbered(key, endedAt(at));
    const known = this.#knownAfter(cause);
    let next = known.get(key);
    if (next === undefined) {
      const seen = this.#names.flatMap((name, at) =>
        endedAt(at) === 0 ? [] : [[name, endedAt(at)]],
      );
      next = this.#add({
        before: chain,
        event: { kind: 'begin', ...what, seen: Object.fromEntries(seen) },
      });
      known.set(key, next);
    }
    return next;
  }

  #knownAfter(cause: object): Map<number, number> {
    let known = this.#after.get(cause);
    if (known === undefined) this.#after.set(cause, (known = new Map()));
    return known;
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
    // `ClusterSpace` has reserved 0 for the empty history.
    const chain = this.#parts.part(link, 'a history');
    const ended = (this.#ended.get(before) ?? 0) + (event.kind === 'end' ? 1 : 0);
    this.#ended.set(chain, ended);
    return chain;
  }
}
