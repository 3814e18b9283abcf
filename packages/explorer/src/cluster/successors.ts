import type { Row } from '../space/row.ts';
import type { Behaviour, Outcome } from './behaviour.ts';
import { usedOf } from './budgets.ts';
import { NextRow } from './next-row.ts';
import type { Rules } from './rules.ts';

/** A step of a cluster, in integers. */
export interface Move {
  kind:
    | 'deliver'
    | 'duplicate'
    | 'drop'
    | 'lose at a cut'
    | 'lose at a crashed node'
    | 'timer'
    | 'request'
    | 'start'
    | 'crash'
    | 'restart'
    | 'cut'
    | 'heal'
    | 'tick';
  /** The index of the node that takes the step. For `cut`, that of the partition. */
  at: number;
  /** The message, timer or request. */
  event: number;
  outcome: Outcome | undefined;
}

/** Receives the number of a step, the row after it, and the step. Both objects change after the call. */
export type FoundMove = (action: number, row: Row, move: Readonly<Move>) => void;

/** The words of an initial row, and the draws that lead to it. */
export interface Start {
  readonly words: Int32Array;
  readonly choices: readonly number[];
}

const NONE = -1;
const NOTHING_SEEN: readonly number[] = [];

/** Computes the rows that follow a row of a cluster. It works on integers only, and runs no code of the nodes itself. */
export class Successors {
  /** Whether a successor was omitted because it exceeded the limit on messages. */
  isCutShort = false;
  readonly #rules: Rules;
  readonly #behaviour: Behaviour;
  readonly #next: NextRow;
  readonly #move: Move = { kind: 'tick', at: NONE, event: NONE, outcome: undefined };
  #found: FoundMove = () => {};
  #number = 0;

  constructor(rules: Rules, behaviour: Behaviour) {
    this.#rules = rules;
    this.#behaviour = behaviour;
    this.#next = new NextRow(rules, behaviour);
  }

  /** The rows after all nodes have started in order. Random draws can lead to several. */
  started(unborn: readonly number[]): readonly Start[] {
    const first = new Int32Array(this.#next.messages);
    first.set(unborn);
    let rows: Start[] = [{ words: first, choices: [] }];
    for (const [at, part] of unborn.entries()) {
      rows = rows.flatMap(({ words, choices }) =>
        this.#behaviour
          .outcomes(part, this.#rules.start, 0)
          .filter(({ crashAfter }) => crashAfter === undefined)
          .map((outcome) => {
            this.#apply({ words, length: words.length, hash: 0 }, at, outcome, NONE, Infinity);
            const after = this.#next.row.words.slice(0, this.#next.row.length);
            return { words: after, choices: [...choices, ...outcome.choices] };
          }),
      );
    }
    return rows;
  }

  /** Reports all successors of a row, in a stable order. */
  of(row: Row, found: FoundMove): void {
    this.#number = 0;
    this.#found = found;
    const used = row.words[this.#next.budgets] as number;
    this.#deliveries(row, used);
    this.#timers(row, used);
    this.#requests(row);
    if (this.#rules.crashes > 0) this.#crashesAndStarts(row, used);
    this.#partitions(row, used);
    this.#tick(row, used);
  }

  #deliveries(row: Row, used: number): void {
    const { words, length } = row;
    const { network, drops } = this.#rules;
    const first = this.#next.messages;
    const tick = usedOf(used, 'ticks');
    const mayLose = usedOf(used, 'crashes') > 0 || usedOf(used, 'partition') > 0;
    const canDrop = network !== 'set' && usedOf(used, 'drops') < drops;
    for (let at = first; at < length; at++) {
      const message = words[at] as number;
      const isNext =
        network === 'fifo' ? this.#next.isHead(row, at) : at === first || message !== words[at - 1];
      if (!isNext) continue;
      const { from, to } = this.#behaviour.wayOf(message);
      const loss = mayLose ? this.#lossOf(row, used, from, to) : undefined;
      if (loss !== undefined) {
        // In a `set` network the message stays under way, so nothing has changed.
        if (network !== 'set') this.#lose(row, at, to, loss);
        continue;
      }
      const outcomes = this.#behaviour.outcomes(words[to] as number, message, tick);
      // Most of these lists are empty, and an iterator would cost more than their lookup.
      for (let index = 0; index < outcomes.length; index++) {
        const outcome = outcomes[index] as Outcome;
        if (this.#admits(used, outcome)) this.#deliver(row, at, to, outcome);
      }
      if (canDrop) this.#lose(row, at, to, 'drop');
    }
  }

  /** Why a message between two nodes would not arrive now. Undefined if it would. */
  #lossOf({ words }: Row, used: number, from: number, to: number): Move['kind'] | undefined {
    const inForce = usedOf(used, 'partition');
    if (inForce !== 0) {
      const groups = this.#rules.partitions[inForce - 1] as readonly number[];
      const [one, other] = [groups[from], groups[to]];
      if (one !== -1 && other !== -1 && one !== other) return 'lose at a cut';
    }
    return this.#behaviour.status(words[to] as number).isUp ? undefined : 'lose at a crashed node';
  }

  #deliver(row: Row, at: number, to: number, outcome: Outcome): void {
    const { network, duplicates } = this.#rules;
    const message = row.words[at] as number;
    if (this.#apply(row, to, outcome, network === 'set' ? NONE : at)) {
      this.#report('deliver', to, message, outcome);
    }
    if (network === 'set') return;
    if (usedOf(row.words[this.#next.budgets] as number, 'duplicates') >= duplicates) return;
    if (!this.#apply(row, to, outcome, NONE)) return;
    this.#next.use('duplicates');
    this.#report('duplicate', to, message, outcome);
  }

  #lose(row: Row, at: number, to: number, kind: Move['kind']): void {
    this.#next.copy(row);
    this.#next.remove(at);
    if (kind === 'drop') this.#next.use('drops');
    this.#report(kind, to, row.words[at]);
  }

  #timers(row: Row, used: number): void {
    const { nodes, timers: most } = this.#rules;
    if (most !== undefined && usedOf(used, 'timers') >= most) return;
    for (let at = 0; at < nodes; at++) {
      const { timers } = this.#behaviour.status(row.words[at] as number);
      for (let index = 0; index < timers.length; index++) {
        this.#handle('timer', row, at, timers[index] as number);
      }
    }
  }

  #requests(row: Row): void {
    for (let at = 0; at < this.#rules.nodes; at++) {
      const planned = this.#rules.requests[at] as readonly number[];
      if (planned.length === 0) continue;
      const { isUp, asked } = this.#behaviour.status(row.words[at] as number);
      if (isUp && asked < planned.length)
        this.#handle('request', row, at, planned[asked] as number);
    }
  }

  /** Reports each outcome of an event that is no message. */
  #handle(kind: 'timer' | 'request' | 'start', row: Row, at: number, event: number): void {
    const used = row.words[this.#next.budgets] as number;
    const part = row.words[at] as number;
    for (const outcome of this.#behaviour.outcomes(part, event, usedOf(used, 'ticks'))) {
      if (!this.#admits(used, outcome) || !this.#apply(row, at, outcome, NONE)) continue;
      if (kind === 'timer' && this.#rules.timers !== undefined) this.#next.use('timers');
      this.#report(kind, at, event, outcome);
    }
  }

  #crashesAndStarts(row: Row, used: number): void {
    const { nodes, start, crashes, restartsAtOnce } = this.#rules;
    for (let at = 0; at < nodes; at++) {
      if (!this.#behaviour.status(row.words[at] as number).isUp) {
        this.#handle('start', row, at, start);
      } else if (usedOf(used, 'crashes') < crashes) {
        const down = this.#behaviour.crashed(row.words[at] as number);
        if (restartsAtOnce) this.#restart(row, used, at, down);
        else this.#crash(row, at, down);
      }
    }
  }

  #crash(row: Row, at: number, down: number): void {
    this.#next.copy(row);
    this.#next.setNode(at, down);
    this.#next.use('crashes');
    this.#report('crash', at);
  }

  /** A crash and the following start as one step. A further crash may end that start. */
  #restart(row: Row, used: number, at: number, down: number): void {
    const { start, crashes } = this.#rules;
    const mayCrashAgain = usedOf(used, 'crashes') + 1 < crashes;
    for (const outcome of this.#behaviour.outcomes(down, start, usedOf(used, 'ticks'))) {
      if (outcome.crashAfter !== undefined && !mayCrashAgain) continue;
      if (!this.#apply(row, at, outcome, NONE)) continue;
      this.#next.use('crashes');
      this.#report('restart', at, start, outcome);
    }
  }

  #partitions(row: Row, used: number): void {
    if (usedOf(used, 'partition') !== 0) {
      this.#next.copy(row);
      this.#next.setUsed('partition', 0);
      this.#report('heal');
    } else if (usedOf(used, 'splits') < this.#rules.splits) {
      for (let at = 0; at < this.#rules.partitions.length; at++) {
        this.#next.copy(row);
        this.#next.use('splits');
        this.#next.setUsed('partition', at + 1);
        this.#report('cut', at);
      }
    }
  }

  #tick(row: Row, used: number): void {
    if (usedOf(used, 'ticks') >= this.#rules.ticks) return;
    this.#next.copy(row);
    this.#next.use('ticks');
    this.#report('tick');
  }

  /** A crash inside a handler uses the same budget as one between events. */
  #admits(used: number, { crashAfter }: Outcome): boolean {
    return crashAfter === undefined || usedOf(used, 'crashes') < this.#rules.crashes;
  }

  /**
   * Builds the next row: `row` after an event at a node, without the message at `taken`.
   * Returns false if too many messages would be under way. The first start has no limit: no state comes before it.
   */
  #apply(
    row: Row,
    at: number,
    outcome: Outcome,
    taken: number,
    most = this.#rules.messages,
  ): boolean {
    const next = this.#next;
    const { sent, history } = outcome;
    next.copy(row);
    if (taken !== NONE) next.remove(taken);
    if (sent.length > 0 && next.underWay + sent.length > most) {
      this.isCutShort = true;
      return false;
    }
    next.setNode(at, outcome.part);
    if (outcome.crashAfter !== undefined) next.use('crashes');
    for (const { entry, begins } of history) {
      const seen = begins ? this.#seenBy(at) : NOTHING_SEEN;
      next.setHistory(at, this.#behaviour.historyAfter(next.historyOf(at), entry, seen));
    }
    for (let index = 0; index < sent.length; index++) next.add(sent[index] as number);
    return true;
  }

  /** The number of finished operations of each node. A node's own earlier operations have ended anyway, and count as 0. */
  #seenBy(node: number): number[] {
    const seen: number[] = [];
    for (let at = 0; at < this.#rules.nodes; at++) {
      seen.push(at === node ? 0 : this.#behaviour.ended(this.#next.historyOf(at)));
    }
    return seen;
  }

  #report(kind: Move['kind'], at = NONE, event = NONE, outcome?: Outcome): void {
    const move = this.#move;
    move.kind = kind;
    move.at = at;
    move.event = event;
    move.outcome = outcome;
    this.#found(this.#number++, this.#next.finished(), move);
  }
}
