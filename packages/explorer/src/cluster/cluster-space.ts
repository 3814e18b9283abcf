import type { NodeId, RequestId } from '@netsplit/simulator';
import { emptyRow, hashOf, type Row } from '../space/row.ts';
import { NO_ACTION, type Found, type Space } from '../space/space.ts';
import { SpaceFailure } from '../space/failure.ts';
import { expectRoomFor, usedOf } from './budgets.ts';
import type { ClusterAction, ClusterState, ExploredCluster } from './cluster.ts';
import { Histories } from './history.ts';
import { NextRow, type Way } from './next-row.ts';
import { PropertyChecks } from './property-checks.ts';
import { keepRow, type ReachedRow, rowAt } from './reached-rows.ts';
import { RowReader } from './row-reader.ts';
import { Transitions, type Outcome } from './transitions.ts';
import { actionText, stateText } from './action-text.ts';

/**
 * A cluster as a space of rows. A row consists of an integer per node, the used budgets, an integer per
 * history, and the messages under way. Messages are sorted by number, or with FIFO links by direction
 * and sending order.
 */
export class ClusterSpace implements Space<ClusterState, ClusterAction> {
  readonly properties: Space<ClusterState, ClusterAction>['properties'];
  readonly #cluster: ExploredCluster;
  readonly #names: readonly NodeId[];
  readonly #transitions: Transitions;
  readonly #histories: Histories;
  readonly #requests: readonly (readonly { readonly id: RequestId; readonly event: number }[])[];
  readonly #reader: RowReader;
  readonly #checks: PropertyChecks;
  readonly #count: number;
  readonly #first: number;
  readonly #next: NextRow;
  /** The event that starts a node. */
  readonly #start: number;
  /** Where the search begins, if not at the start. */
  readonly #from: ReachedRow | undefined;
  /** The number of values that an earlier search has stored and verified. */
  readonly #inherited: number;
  #number = 0;
  #wanted = NO_ACTION;
  #described: ClusterAction | undefined;
  /** The row whose successors are being computed. */
  #source: Row = emptyRow();
  /** `#source` as a state, computed on request. */
  #before: ClusterState | undefined;
  /** A successor was omitted because it exceeded the limit on messages. */
  #isCutShort = false;

  /**
   * @param cluster described at {@link ExploredCluster}; every run creates its nodes again
   * @throws {RangeError} for invalid budgets, or a request to an unknown node
   */
  constructor(cluster: ExploredCluster) {
    this.#cluster = cluster;
    this.#names = cluster.nodes.map(({ id }) => id);
    this.#count = cluster.nodes.length;
    const { network = 'multiset' } = cluster;
    const wayOf = (message: number): Way => this.#reader.wayOf(message);
    this.#next = new NextRow({ nodes: this.#count, network, wayOf });
    this.#first = this.#next.messages;
    this.#from = cluster.from && rowAt(cluster.from);
    this.#inherited = this.#from?.transitions.parts.shared ?? 0;
    this.#transitions = this.#from?.transitions ?? new Transitions(cluster);
    this.#histories =
      this.#from?.histories ??
      new Histories(this.#transitions.parts, cluster, this.#next.histories);
    this.#reader = new RowReader(cluster, {
      transitions: this.#transitions,
      histories: this.#histories,
      first: this.#first,
    });
    this.#checks = new PropertyChecks(cluster, this.#reader);
    // The integer 0 means an empty history, so this call keeps other values from getting it.
    this.#transitions.parts.part([], 'nothing');
    this.#start = this.#transitions.eventPart({ kind: 'start' });
    this.#requests = this.#names.map(() => []);
    cluster.requests?.forEach(({ node, request }, at) => {
      const position = this.#names.indexOf(node);
      if (position === -1)
        throw new RangeError(`a request names the node ${node}, which does not exist`);
      const id = `r${at + 1}`;
      const event = this.#transitions.eventPart({ kind: 'request', id, request });
      (this.#requests[position] as { id: RequestId; event: number }[]).push({ id, event });
    });
    expectRoomFor(cluster);
    this.properties = [...cluster.properties, NO_FAILURE];
  }

  get bytes(): number {
    return this.#transitions.bytes;
  }

  /** The number of handlers that were run to learn the nodes' behaviour. */
  get handlerRuns(): number {
    return this.#transitions.handlerRuns;
  }

  /** Whether any states were taken for one although their keys are in another order. */
  get hasMergedOrders(): boolean {
    return this.#transitions.hasMergedOrders;
  }

  /** Whether the limit on messages under way omitted any state. */
  get isCutShort(): boolean {
    return this.#isCutShort;
  }

  initial(found: Found): void {
    if (this.#from !== undefined) return found(NO_ACTION, this.#from.row);
    const unborn = new Int32Array(this.#first);
    for (let at = 0; at < this.#count; at++) unborn[at] = this.#transitions.unborn(at);
    let rows: Int32Array[] = [unborn];
    // Nodes start in order, before anything else. Random draws can lead to several initial states.
    for (let at = 0; at < this.#count; at++) {
      rows = rows.flatMap((words) => {
        const started: Int32Array[] = [];
        for (const outcome of this.#transitions.outcomes(words[at] as number, this.#start, 0)) {
          if (outcome.crashAfter !== undefined) continue;
          this.#apply({ words, length: words.length, hash: 0 }, at, outcome, -1);
          const { words: next, length } = this.#next.row;
          started.push(next.slice(0, length));
        }
        return started;
      });
    }
    for (const words of rows) {
      found(NO_ACTION, { words, length: words.length, hash: hashOf(words, words.length) });
    }
  }

  successors(row: Row, found: Found): void {
    this.#number = 0;
    this.#source = row;
    this.#before = undefined;
    this.#deliveries(row, found);
    this.#timers(row, found);
    this.#newRequests(row, found);
    this.#faultsAndClocks(row, found);
  }

  failure(property: number, row: Row): string | undefined {
    return this.#checks.failure(property, row);
  }

  state(row: Row): ClusterState {
    const state = this.#reader.state(row);
    keepRow(state, { row, transitions: this.#transitions, histories: this.#histories });
    return state;
  }

  action(row: Row, action: number): ClusterAction {
    this.#wanted = action;
    this.#described = undefined;
    try {
      this.successors(row, () => {});
      if (this.#described !== undefined) return this.#described;
    } finally {
      this.#wanted = NO_ACTION;
    }
    throw new SpaceFailure('A node behaved differently when it handled the same event again.', {
      hint: 'Set isCheckedTwice to find out which node.',
    });
  }

  label(action: ClusterAction): string {
    return actionText(action);
  }

  text(state: ClusterState): string {
    return stateText(state);
  }

  verify(): void {
    const changed = this.#transitions.parts.changedValue(this.#inherited);
    if (changed === undefined) return;
    throw new SpaceFailure(
      `A property changed the state it was given: ${JSON.stringify(changed)}`,
      {
        hint: 'Copy the state before you change it.',
      },
    );
  }

  #deliveries(row: Row, found: Found): void {
    const { words, length } = row;
    const { network = 'multiset' } = this.#cluster;
    const used = words[this.#count] as number;
    const tick = usedOf(used, 'ticks');
    const mayLose = usedOf(used, 'crashes') > 0 || usedOf(used, 'partition') > 0;
    const canDrop = network !== 'set' && this.#canUse(used, 'drops');
    for (let at = this.#first; at < length; at++) {
      const message = words[at] as number;
      if (
        network === 'fifo'
          ? !this.#next.isHead(row, at)
          : message === words[at - 1] && at > this.#first
      ) {
        continue;
      }
      const { from, to } = this.#reader.wayOf(message);
      const lost = mayLose ? this.#reader.lossOf(row, from, to) : undefined;
      if (lost !== undefined) {
        // In a `set` network the message stays under way, so nothing has changed.
        if (network !== 'set') this.#lose(row, at, found, lost);
        continue;
      }
      const outcomes = this.#transitions.outcomes(words[to] as number, message, tick);
      // Most of these lists are empty, and an iterator would cost more than their lookup.
      for (let index = 0; index < outcomes.length; index++) {
        const outcome = outcomes[index] as Outcome;
        if (this.#admits(used, outcome)) this.#deliver(row, at, to, outcome, found);
      }
      if (canDrop) this.#drop(row, at, found);
    }
  }

  #deliver(row: Row, at: number, to: number, outcome: Outcome, found: Found): void {
    const { network } = this.#cluster;
    const envelope = this.#reader.envelope(row.words[at] as number);
    if (this.#apply(row, to, outcome, network === 'set' ? -1 : at)) {
      this.#report(found, outcome, () => ({ ...envelope, kind: 'deliver' }));
    }
    if (network === 'set' || outcome.crashAfter !== undefined) return;
    if (!this.#canUse(row.words[this.#count] as number, 'duplicates')) return;
    if (!this.#apply(row, to, outcome, -1)) return;
    this.#next.use('duplicates');
    this.#report(found, outcome, () => ({ ...envelope, kind: 'duplicate' }));
  }

  /** A message arrives at a node that is down, or behind a cut. */
  #lose(row: Row, at: number, found: Found, lost: 'cut' | 'down'): void {
    const envelope = this.#reader.envelope(row.words[at] as number);
    this.#next.copy(row);
    this.#next.remove(at);
    this.#report(found, undefined, () => ({ ...envelope, kind: 'deliver', lost }));
  }

  #drop(row: Row, at: number, found: Found): void {
    const envelope = this.#reader.envelope(row.words[at] as number);
    this.#next.copy(row);
    this.#next.remove(at);
    this.#next.use('drops');
    this.#report(found, undefined, () => ({ ...envelope, kind: 'drop' }));
  }

  /** Whether the budget of a fault of messages has a unit left. */
  #canUse(used: number, fault: 'drops' | 'duplicates'): boolean {
    const most = this.#cluster.faults?.[fault] ?? 0;
    return most > 0 && usedOf(used, fault) < most;
  }

  #timers(row: Row, found: Found): void {
    const used = row.words[this.#count] as number;
    const { timers: most } = this.#cluster;
    if (most !== undefined && usedOf(used, 'timers') >= most) return;
    for (let at = 0; at < this.#count; at++) {
      const timers = this.#transitions.timers(row.words[at] as number);
      if (timers.length === 0) continue;
      const node = this.#names[at] as NodeId;
      for (const { timer, event } of timers) {
        for (const outcome of this.#outcomes(row, at, event)) {
          if (!this.#admits(used, outcome) || !this.#apply(row, at, outcome, -1)) continue;
          if (most !== undefined) this.#next.use('timers');
          this.#report(found, outcome, () => ({ kind: 'timer', node, timer }));
        }
      }
    }
  }

  #newRequests(row: Row, found: Found): void {
    for (let at = 0; at < this.#count; at++) {
      const planned = this.#requests[at];
      if (planned === undefined || planned.length === 0) continue;
      const node = this.#transitions.node(row.words[at] as number);
      const next = planned[node.asked.length];
      if (next === undefined || !node.isUp) continue;
      const event = this.#transitions.event(next.event);
      if (event.kind !== 'request') continue;
      for (const outcome of this.#outcomes(row, at, next.event)) {
        if (!this.#admits(row.words[this.#count] as number, outcome)) continue;
        if (!this.#apply(row, at, outcome, -1, event)) continue;
        const { id, request } = event;
        this.#report(found, outcome, () => ({
          kind: 'request',
          node: this.#names[at] as NodeId,
          id,
          request,
        }));
      }
    }
  }

  #faultsAndClocks(row: Row, found: Found): void {
    const { words } = row;
    const used = words[this.#count] as number;
    const { crashes = 0, partitions = [], splits = 1 } = this.#cluster.faults ?? {};
    if (crashes > 0) this.#crashesAndStarts(row, found);
    if (usedOf(used, 'partition') !== 0) {
      this.#next.copy(row);
      this.#next.setUsed('partition', 0);
      this.#report(found, undefined, () => ({ kind: 'heal' }));
    } else if (usedOf(used, 'splits') < splits) {
      partitions.forEach((partition, at) => {
        this.#next.copy(row);
        this.#next.use('splits');
        this.#next.setUsed('partition', at + 1);
        this.#report(found, undefined, () => ({ kind: 'cut', partition }));
      });
    }
    if (usedOf(used, 'ticks') < (this.#cluster.ticks ?? 0)) {
      this.#next.copy(row);
      this.#next.use('ticks');
      this.#report(found, undefined, () => ({ kind: 'tick' }));
    }
  }

  #crashesAndStarts(row: Row, found: Found): void {
    const { words } = row;
    const used = words[this.#count] as number;
    const { crashes = 0, restarts } = this.#cluster.faults ?? {};
    for (let at = 0; at < this.#count; at++) {
      const node = this.#names[at] as NodeId;
      const state = this.#transitions.node(words[at] as number);
      if (!state.isUp) {
        for (const outcome of this.#outcomes(row, at, this.#start)) {
          if (!this.#admits(used, outcome) || !this.#apply(row, at, outcome, -1)) continue;
          this.#report(found, outcome, () => ({ kind: 'start', node }));
        }
      } else if (usedOf(used, 'crashes') >= crashes) {
        continue;
      } else if (restarts === 'at once') {
        this.#restarts(row, at, found);
      } else {
        this.#next.copy(row);
        this.#next.setNode(at, this.#transitions.crashed(words[at] as number));
        this.#next.use('crashes');
        this.#report(found, undefined, () => ({ kind: 'crash', node }));
      }
    }
  }

  /** A crash and the following restart as one step. */
  #restarts(row: Row, at: number, found: Found): void {
    const used = row.words[this.#count] as number;
    const down = this.#transitions.crashed(row.words[at] as number);
    for (const outcome of this.#transitions.outcomes(down, this.#start, usedOf(used, 'ticks'))) {
      if (outcome.crashAfter !== undefined) continue;
      if (!this.#apply(row, at, outcome, -1)) continue;
      this.#next.use('crashes');
      const node = this.#names[at] as NodeId;
      this.#report(found, outcome, () => ({ kind: 'crash', node, startsAgain: true }));
    }
  }

  #outcomes(row: Row, at: number, event: number): readonly Outcome[] {
    const tick = usedOf(row.words[this.#count] as number, 'ticks');
    return this.#transitions.outcomes(row.words[at] as number, event, tick);
  }

  /** A crash inside a handler uses the same budget as one between events. */
  #admits(used: number, { crashAfter }: Outcome): boolean {
    return (
      crashAfter === undefined || usedOf(used, 'crashes') < (this.#cluster.faults?.crashes ?? 0)
    );
  }

  /**
   * Builds the next row: `row` after an event at a node, without the message at `taken` (-1: none).
   * Returns false if too many messages would be under way.
   */
  #apply(
    row: Row,
    at: number,
    outcome: Outcome,
    taken: number,
    request?: { readonly id: RequestId; readonly request: unknown },
  ): boolean {
    this.#next.copy(row);
    if (taken !== -1) this.#next.remove(taken);
    const next = this.#next;
    const under = next.underWay + outcome.sent.length;
    if (under > (this.#cluster.messages ?? Infinity) && outcome.sent.length > 0) {
      this.#isCutShort = true;
      return false;
    }
    next.setNode(at, outcome.part);
    if (outcome.crashAfter !== undefined) this.#next.use('crashes');
    if (request !== undefined)
      next.setHistory(at, this.#histories.afterRequest(at, request, next.row));
    for (const effect of outcome.history) {
      next.setHistory(at, this.#histories.afterEffect(at, effect, next.row));
    }
    for (const message of outcome.sent) this.#next.add(message);
    return true;
  }

  #report(found: Found, outcome: Outcome | undefined, describe: () => ClusterAction): void {
    const number = this.#number++;
    if (this.#wanted !== NO_ACTION && number !== this.#wanted) return;
    if (!this.#isAllowed(describe)) return;
    if (number === this.#wanted) {
      this.#described = { ...describe(), ...detailsOf(outcome) };
    }
    found(number, this.#next.finished());
  }

  #isAllowed(describe: () => ClusterAction): boolean {
    const { allows } = this.#cluster;
    if (allows === undefined) return true;
    this.#before ??= this.#reader.lazyState(this.#source);
    return allows(describe(), this.#before);
  }
}

const NO_FAILURE = { kind: 'always', name: 'no handler throws' } as const;

function detailsOf(outcome: Outcome | undefined): Partial<Outcome> {
  if (outcome === undefined) return {};
  const { choices, crashAfter } = outcome;
  return {
    ...(choices.length === 0 ? {} : { choices }),
    ...(crashAfter === undefined ? {} : { crashAfter }),
  };
}
