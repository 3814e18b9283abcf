import { expectOneOf, warnOnce } from '@netsplit/simulator/parts';
import type { Budget } from '../budget.ts';
import type { Value } from '../value.ts';
import { componentsOf, type Walk } from './components.ts';
import { type Pattern, RemainingBudget, shortestCycle } from './cycle.ts';
import { Findings } from './findings.ts';
import { DependencyGraph, type Edge, ORDER, RT, RW, STALE, UPDATE, WR, WW } from './graph.ts';
import { ANOMALIES, type AnomalyName, type IsolationLevel, isolationLevels } from './level.ts';
import { readLists } from './lists.ts';
import { addRealTime } from './realtime.ts';
import { readRegisters } from './registers.ts';
import { keyText, type Step, type Transaction } from './transaction.ts';
import { wordsFor } from './words.ts';

/** An order between two transactions, with its reason: `why` reads as a phrase between their names. */
export interface TransactionLink {
  readonly from: Transaction;
  readonly to: Transaction;
  readonly why: string;
}

/** An anomaly that an isolation level forbids, with the smallest example found in the history. */
export interface Anomaly {
  readonly name: AnomalyName;
  readonly why: string;
  readonly transactions: readonly Transaction[];
  /** The cycle of dependencies between the transactions. Empty if a read alone proves the anomaly. */
  readonly links: readonly TransactionLink[];
  /** The isolation levels that forbid this anomaly. */
  readonly breaks: readonly IsolationLevel[];
}

/** The isolation levels that a history of transactions keeps and breaks. */
export interface Isolation {
  /** Whether the history keeps `level`. */
  readonly verdict: 'holds' | 'violated' | 'unknown';
  readonly level: IsolationLevel;
  /** Levels that the history violates. */
  readonly broken: readonly IsolationLevel[];
  /** Levels that the history satisfies, as far as its reads show. */
  readonly kept: readonly IsolationLevel[];
  readonly anomalies: readonly Anomaly[];
  /** Registers with one value that was read before any write of it. Without the option `initial`, it counts as their initial value. */
  readonly assumedInitial?: readonly { readonly key: string; readonly value: Value }[];
  /** The reason if some level is neither broken nor kept. */
  readonly why?: string;
}

/**
 * Decides which isolation levels a history of transactions satisfies. The values read show which transaction saw, missed
 * or overwrote another transaction's write. A cycle of such dependencies is an anomaly.
 *
 * For lists, to which transactions append, the result is exact, with one exception: under snapshot isolation, the order of
 * two appends that were never read is unknown. For registers, the order of versions is only partly known. An unknown order
 * may hide an anomaly, but never produces a false one. Predicate reads are not supported. The verdict is `unknown` if a
 * value was written twice, the history has both lists and registers, or the budget ran out.
 *
 * @see Adya, Liskov and O'Neil 2000, "Generalized isolation level definitions", on the anomalies; Kingsbury and Alvaro 2020,
 * "Elle: Inferring isolation anomalies from experimental observations", on finding them; Cerone and Gotsman 2018, "Analysing
 * snapshot isolation", on the cycles that it allows.
 */
export function checkIsolation(
  transactions: readonly Transaction[],
  options: IsolationOptions = {},
): Isolation {
  const { level = 'serializable', initial, ...budget } = options;
  // Nothing may have checked the types.
  if (typeof options === 'string' && options !== level)
    throw new RangeError(`checkIsolation() takes options: write { level: '${String(options)}' }`);
  expectOneOf('level', level, isolationLevels);
  expectKnownWords(transactions);
  warnOfUndefined(transactions);
  const remaining = new RemainingBudget(budget);
  const graph = new DependencyGraph(transactions.length);
  const findings = new Findings(transactions, graph);
  const unclear =
    whyMixed(transactions) ??
    (hasLists(transactions) ? readLists(findings) : readRegisters(findings, initial));
  if (unclear !== undefined) {
    return { verdict: 'unknown', level, broken: [], kept: [], anomalies: [], why: unclear };
  }
  const isTimed = addRealTime(transactions, findings.ownNext, graph);
  graph.seal();
  const cycles = new Cycles(findings, remaining);
  const shown = findings.shown.map(({ name, by, why }) => anomalyOf(findings, name, why, by, []));
  const found = cycles.find(new Set(shown.map(({ name }) => name)));
  const anomalies = [...shown, ...found];
  const broken = isolationLevels.filter(
    (one) => cycles.broken.has(one) || anomalies.some(({ breaks }) => breaks.includes(one)),
  );
  const isOpen = (one: IsolationLevel) =>
    cycles.open.has(one) || (one === 'strict-serializable' && !isTimed);
  const kept = isolationLevels.filter((one) => !broken.includes(one) && !isOpen(one));
  const isBroken = broken.includes(level);
  const verdict = isBroken ? 'violated' : kept.includes(level) ? 'holds' : 'unknown';
  const why = cycles.isCutShort
    ? 'the budget was used up first'
    : isTimed
      ? undefined
      : 'the history does not tell when transactions began';
  const { assumedInitial } = findings;
  return {
    verdict,
    level,
    broken,
    kept,
    anomalies,
    ...(assumedInitial.length > 0 && { assumedInitial }),
    ...(why === undefined ? {} : { why }),
  };
}

/** Options of {@link checkIsolation}. */
export interface IsolationOptions extends Pick<Budget, 'maxSteps' | 'maxMs'> {
  /** The level that the history has to keep. Default: serializable. */
  readonly level?: IsolationLevel;
  /** The initial value of all registers. Default: for each, null or else the single value that was read and never written. */
  readonly initial?: Value | undefined;
}

/** A transaction or a step with another word would be left out, and its anomalies with it. */
function expectKnownWords(transactions: readonly Transaction[]): void {
  const outcomes = ['ok', 'fail', 'info'];
  const kinds = ['read', 'write', 'append'];
  for (const { outcome, steps } of transactions) {
    expectOneOf('the outcome of a transaction', outcome, outcomes);
    for (const { kind } of steps) expectOneOf('the kind of a step', kind, kinds);
  }
}

/** `Map.get` gives undefined for a missing key. Here that means an unknown value, which hides the anomalies of its read. */
function warnOfUndefined(transactions: readonly Transaction[]): void {
  const isUndefined = (step: Step): boolean => 'value' in step && step.value === undefined;
  const found = transactions.find(
    ({ outcome, steps }) => outcome === 'ok' && steps.some(isUndefined),
  );
  const { key } = found?.steps.find(isUndefined) ?? {};
  if (key === undefined) return;
  warnOnce(
    `a committed transaction has the value undefined for ${keyText(key)}, which is not checked: give null for a missing key`,
  );
}

function firstWith(
  kind: Step['kind'],
  transactions: readonly Transaction[],
): Transaction | undefined {
  return transactions.find(({ steps }) => steps.some((step) => step.kind === kind));
}

/** Among lists, a write would be taken for an append. */
function whyMixed(transactions: readonly Transaction[]): string | undefined {
  const appender = firstWith('append', transactions);
  const writer = firstWith('write', transactions);
  if (appender === undefined || writer === undefined) return undefined;
  return `transaction ${appender.id} appends to a list, and transaction ${writer.id} writes a register, but a history may have only one of the two`;
}

function hasLists(transactions: readonly Transaction[]): boolean {
  const has = (kind: Step['kind']) => firstWith(kind, transactions) !== undefined;
  const isList = ({ kind, value }: Transaction['steps'][number]) =>
    kind === 'read' && Array.isArray(value);
  return has('append') || (!has('write') && transactions.some(({ steps }) => steps.some(isList)));
}

const COMMITTED = WW | WR;
const MISSED = RW | UPDATE;
const ANY = COMMITTED | MISSED | ORDER;
const TIMED = RT | STALE;

/** The kinds of cycles to search for, the level that forbids them, and the names of the anomalies that they show. */
const QUESTIONS: readonly {
  readonly walk: Walk;
  readonly level: IsolationLevel;
  readonly patterns: readonly (Pattern & { readonly name: AnomalyName })[];
}[] = [
  {
    walk: { mask: WW, isFree: true },
    level: 'read-uncommitted',
    patterns: [{ name: 'G0', first: WW, walk: { mask: WW, isFree: true } }],
  },
  {
    walk: { mask: COMMITTED, isFree: true },
    level: 'read-committed',
    patterns: [{ name: 'G1c', first: WR, walk: { mask: COMMITTED, isFree: true } }],
  },
  {
    walk: { mask: ANY, isFree: false },
    level: 'snapshot-isolation',
    patterns: [
      { name: 'long-fork', first: RW, walk: { mask: ANY, isFree: false }, isRepeated: true },
    ],
  },
  {
    walk: { mask: ANY, isFree: true },
    level: 'serializable',
    patterns: [
      {
        name: 'G-single',
        first: MISSED | ORDER,
        walk: { mask: COMMITTED | UPDATE | ORDER, isFree: true },
      },
      { name: 'G2-item', first: MISSED, walk: { mask: ANY, isFree: true }, isDouble: true },
    ],
  },
  {
    walk: { mask: ANY | TIMED, isFree: true },
    level: 'strict-serializable',
    patterns: [{ name: 'realtime', first: TIMED, walk: { mask: ANY | TIMED, isFree: true } }],
  },
];

class Cycles {
  readonly broken = new Set<IsolationLevel>();
  /** Levels that were not decided before the budget ran out. */
  readonly open = new Set<IsolationLevel>();
  readonly #findings: Findings;
  readonly #remaining: RemainingBudget;

  constructor(findings: Findings, remaining: RemainingBudget) {
    this.#findings = findings;
    this.#remaining = remaining;
  }

  get isCutShort(): boolean {
    return this.open.size > 0 || this.#remaining.isEmpty;
  }

  /** Searches from the strongest level down: a graph without any cycle needs no further search. */
  find(known: ReadonlySet<AnomalyName>): Anomaly[] {
    const { graph } = this.#findings;
    const anomalies: Anomaly[] = [];
    for (const { walk, level, patterns } of QUESTIONS.toReversed()) {
      if (!this.#remaining.affords(graph.edges)) {
        this.open.add(level);
        if (level === 'serializable') this.open.add('repeatable-read');
        continue;
      }
      const component = componentsOf(graph, walk);
      this.#remaining.take(graph.edges);
      if (!component.some((one) => one >= 0)) {
        if (level === 'strict-serializable') break;
        continue;
      }
      for (const broken of strongerThan(level)) this.broken.add(broken);
      // This search also finds the cycles of all weaker levels. It shows a real-time anomaly only if there are none of those.
      if (level === 'strict-serializable') {
        const hasOtherCycle = componentsOf(graph, { mask: ANY, isFree: true }).some(
          (one) => one >= 0,
        );
        if (hasOtherCycle) continue;
      }
      for (const pattern of patterns) {
        const isNew = (cycle: readonly Edge[]) => {
          const name = nameOf(pattern.name, cycle);
          return isSimple(cycle) && !known.has(name) && anomalies.every((one) => one.name !== name);
        };
        const cycle = shortestCycle(graph, component, pattern, this.#remaining, isNew);
        if (cycle === undefined) continue;
        const name = nameOf(pattern.name, cycle);
        anomalies.push(anomalyOf(this.#findings, name, wordsOf(name, cycle), [], cycle));
      }
    }
    return anomalies.toReversed();
  }
}

function strongerThan(level: IsolationLevel): readonly IsolationLevel[] {
  if (level === 'snapshot-isolation') return isolationLevels.slice(2);
  if (level === 'serializable') return isolationLevels.slice(3);
  return isolationLevels.slice(isolationLevels.indexOf(level));
}

/** Two transactions that missed each other's writes are a lost update or write skew. */
function nameOf(name: AnomalyName, cycle: readonly Edge[]): AnomalyName {
  const [one, other] = cycle;
  if (cycle.length !== 2 || one === undefined || other === undefined) return name;
  if (name === 'G2-item') return one.key === other.key ? 'lost-update' : 'write-skew';
  return name === 'G-single' &&
    one.key === other.key &&
    ((one.kind | other.kind) & ~(MISSED | WW)) === 0
    ? 'lost-update'
    : name;
}

/** The usual words of an anomaly speak of writes that were seen. Some cycles of its kind have no such link. */
function wordsOf(name: AnomalyName, cycle: readonly Edge[]): string {
  const count = (mask: number) => cycle.filter(({ kind }) => (kind & mask) !== 0).length;
  if (name === 'G1c' && count(WW) > 0)
    return 'transactions saw or overwrote what each other wrote, in a circle (circular information flow)';
  if (name === 'G-single' && count(MISSED) === 1 && count(WR | ORDER) === 0)
    return 'a transaction missed a write of another one, but wrote after it (write conflict)';
  const isConflict =
    name === 'G-single'
      ? count(MISSED) > 1
      : name === 'long-fork' && count(UPDATE) > 0 && count(WR) < 2;
  return isConflict
    ? 'transactions missed what each other wrote, and one of them also wrote a key whose write it had missed (write conflict)'
    : ANOMALIES[name].words;
}

/** Whether a cycle visits each transaction once. Otherwise it consists of smaller cycles. */
function isSimple(cycle: readonly Edge[]): boolean {
  return new Set(cycle.map(({ from }) => from)).size === cycle.length;
}

function anomalyOf(
  { transactions, keys, inferredWords }: Findings,
  name: AnomalyName,
  why: string,
  by: readonly number[],
  cycle: readonly Edge[],
): Anomaly {
  const at = (index: number) => transactions[index] as Transaction;
  return {
    name,
    why,
    transactions: [...by, ...cycle.map(({ from }) => from)].map(at),
    links: cycle.map((edge) => {
      const [from, to] = [at(edge.from), at(edge.to)];
      return { from, to, why: inferredWords(edge) ?? wordsFor(edge, from, to, keys) };
    }),
    breaks: ANOMALIES[name].breaks,
  };
}
