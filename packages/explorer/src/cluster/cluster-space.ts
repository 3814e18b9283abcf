import { hashOf, isSameRow, type Row } from '../space/row.ts';
import {
  NO_ACTION,
  type Found,
  type LookAhead,
  type RowQueue,
  type Space,
} from '../space/space.ts';
import { SpaceFailure } from '../space/failure.ts';
import { usedOf } from './budgets.ts';
import type { ClusterAction, ClusterState, ExploredCluster, NodesUsed } from './cluster.ts';
import { LearnedBehaviour } from './learned-behaviour.ts';
import { actionOf } from './move-action.ts';
import { PropertyChecks } from './property-checks.ts';
import { keepRow, type ReachedRow, rowAt } from './reached-rows.ts';
import { RowReader } from './row-reader.ts';
import { type Rules, rulesOf } from './rules.ts';
import { type FoundMove, type Move, type Start, Successors } from './successors.ts';
import { SecondThread } from './thread/second-thread.ts';
import { needsNoOps, type Transitions } from './transitions.ts';
import { actionText, stateText } from './action-text.ts';
import { expectCluster } from './expect-cluster.ts';

/**
 * A cluster as a space of rows. A row consists of an integer per node, the used budgets, an integer per
 * history, and the messages under way. Messages are sorted by number, or with FIFO links by direction
 * and sending order.
 */
export class ClusterSpace implements Space<ClusterState, ClusterAction> {
  readonly properties: Space<ClusterState, ClusterAction>['properties'];
  readonly #cluster: ExploredCluster;
  readonly #behaviour: LearnedBehaviour;
  readonly #transitions: Transitions;
  readonly #rules: Rules;
  readonly #successors: Successors;
  readonly #reader: RowReader;
  readonly #checks: PropertyChecks;
  /** Where the search begins, if not at the start. */
  readonly #from: ReachedRow | undefined;
  /** The number of values that an earlier search has stored and verified. */
  readonly #inherited: number;
  #starts: readonly Start[] = [];
  #thread: SecondThread | undefined;

  /**
   * @param cluster described at {@link ExploredCluster}; every run creates its nodes again
   * @throws {RangeError} for invalid budgets, or a request to an unknown node
   */
  constructor(cluster: ExploredCluster) {
    expectCluster(cluster);
    this.#cluster = cluster;
    this.#from = cluster.from && rowAt(cluster.from);
    this.#inherited = this.#from?.behaviour.transitions.parts.shared ?? 0;
    this.#behaviour = this.#from?.behaviour ?? new LearnedBehaviour(cluster);
    this.#transitions = this.#behaviour.transitions;
    if (needsNoOps(cluster) && !this.#transitions.countsNoOps) {
      throw new RangeError(
        '`from` reuses a search that left out deliveries which change nothing, and this one needs them: give countsNoOps: true to the first search',
      );
    }
    this.#rules = rulesOf(cluster, this.#transitions);
    this.#successors = new Successors(this.#rules, this.#behaviour);
    this.#reader = new RowReader(cluster, this.#behaviour);
    this.#checks = new PropertyChecks(cluster, this.#reader);
    this.properties = [...cluster.properties, NO_FAILURE];
  }

  get bytes(): number {
    return this.#transitions.bytes + (this.#thread?.bytes ?? 0);
  }

  /** The number of handlers that were run to learn the nodes' behaviour. */
  get handlerRuns(): number {
    return this.#transitions.handlerRuns;
  }

  /** The number of states whose successors a second thread computed. */
  get expandedAhead(): number {
    return this.#thread?.expanded ?? 0;
  }

  /** Whether any states were taken for one although their keys are in another order. */
  get hasMergedOrders(): boolean {
    return this.#transitions.hasMergedOrders;
  }

  /** The outputs and the clock, as the nodes have used them so far. */
  get nodesUsed(): NodesUsed {
    const { outputKinds, hasReadClock } = this.#transitions;
    return { outputKinds: [...outputKinds], hasReadClock };
  }

  /** Whether a property or `allows` has read the messages under way, among which those stayed that their receivers ignore. */
  get hasShownIgnoredMessages(): boolean {
    return (
      this.#rules.network === 'multiset' &&
      this.#transitions.hasLeftOutNoOps &&
      this.#reader.hasShownMessages
    );
  }

  /** Whether the limit on messages under way omitted any state. */
  get isCutShort(): boolean {
    return this.#successors.isCutShort || this.#thread?.isCutShort === true;
  }

  /** Whether the limit on messages omitted a successor of this state, which is from a run of this space. */
  isCutShortAt(state: ClusterState): boolean {
    const successors = new Successors(this.#rules, this.#behaviour);
    successors.of(rowAt({ state }).row, () => {});
    return successors.isCutShort;
  }

  initial(found: Found): void {
    if (this.#from !== undefined) return found(NO_ACTION, this.#from.row);
    const unborn = this.#cluster.nodes.map((_, at) => this.#transitions.unborn(at));
    this.#starts = this.#successors.started(unborn);
    for (const { words } of this.#starts) found(NO_ACTION, rowOf(words));
  }

  /** The draws with which the nodes start into this state, which begins a run of this space. */
  startChoices(state: ClusterState): readonly number[] {
    const { row } = rowAt({ state });
    return this.#starts.find(({ words }) => isSameRow(rowOf(words), row))?.choices ?? [];
  }

  successors(row: Row, found: Found): void {
    this.#moves(row, found);
  }

  mayEnd(row: Row, isStuck: boolean): boolean {
    if (!isStuck && !this.#waitsForFault(row)) return false;
    return !this.isCutShort || !this.isCutShortAt(this.state(row));
  }

  usedBudgets(row: Row): number {
    return row.words[this.#rules.nodes] as number;
  }

  lookAhead(queue: RowQueue): LookAhead | undefined {
    // Another thread cannot call `allows`, and needs the cache.
    if (this.#cluster.allows !== undefined || this.#cluster.isMemoised === false) return undefined;
    return (this.#thread = new SecondThread(queue, this.#rules, this.#behaviour));
  }

  failure(property: number, row: Row): string | undefined {
    return this.#checks.failure(property, row);
  }

  state(row: Row): ClusterState {
    const state = this.#reader.state(row);
    keepRow(state, { row, behaviour: this.#behaviour });
    return state;
  }

  action(row: Row, action: number): ClusterAction {
    let described: ClusterAction | undefined;
    this.#moves(row, (number, _next, move) => {
      if (number !== action) return;
      described = actionOf(move, this.#cluster, this.#transitions);
    });
    if (described !== undefined) return described;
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

  /** Whether only a fault can change the state. No run has to use up its faults. */
  #waitsForFault(row: Row): boolean {
    const rules = this.#rules;
    const used = this.usedBudgets(row);
    const maySplit = rules.partitions.length > 0 && usedOf(used, 'splits') < rules.splits;
    if (!maySplit && BUDGETS.every((name) => usedOf(used, name) === rules[name])) return false;
    let waits = true;
    this.#moves(row, (_number, next, { kind, outcome }) => {
      waits &&= FAULTS.has(kind) || outcome?.crashAfter !== undefined || isSameRow(next, row);
    });
    return waits;
  }

  /** Reports the moves that the cluster allows. */
  #moves(row: Row, found: FoundMove): void {
    const { allows } = this.#cluster;
    if (allows === undefined) return this.#successors.of(row, found);
    const before = this.#reader.lazyState(row, { histories: false, more: false });
    this.#successors.of(row, (number, next, move) => {
      if (allows(actionOf(move, this.#cluster, this.#transitions), before))
        found(number, next, move);
    });
  }
}

function rowOf(words: Int32Array): Row {
  return { words, length: words.length, hash: hashOf(words, words.length) };
}

const BUDGETS = ['drops', 'duplicates', 'crashes'] as const;
const FAULTS = new Set<Move['kind']>(['drop', 'duplicate', 'crash', 'restart', 'cut']);
const NO_FAILURE = { kind: 'always', name: 'no handler throws' } as const;
