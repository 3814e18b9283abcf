import { isSame, textOf, type Value } from '../value.ts';
import { type Findings, idOf, type Write, Writes } from './findings.ts';
import { RW, STALE, UPDATE, WR } from './graph.ts';
import { nextInTime } from './realtime.ts';
import { addInferredOrders, RegisterUses } from './register-order.ts';
import { keyText } from './transaction.ts';

/** A transaction's read of a register before its own first write. Null means that nobody had written. */
interface Found {
  readonly transaction: number;
  readonly value: Value;
  /** Whether the transaction had read another value before. */
  readonly isChange?: true;
}

/** The initial value of a register. */
interface Start {
  readonly value: Value;
  /** A read of a value that only its own transaction writes, later. It may have read the initial value. */
  readonly rewritten?: Found | undefined;
}

class Register {
  readonly writes = new Writes();
  readonly found: Found[] = [];
  /** Reads that follow a write of their transaction, and return another value. */
  readonly overwritten: Found[] = [];
  readonly writers = new Set<number>();
}

/**
 * Finds dependencies in the reads of registers. A read shows one version and not those before it, so the order of versions is
 * only partly known: the initial value comes first, and what a transaction read comes before what it wrote.
 * Reads of other keys order some more.
 *
 * @returns the reason why no dependency is certain, if a value was written twice
 * @see Kingsbury and Alvaro 2020, "Elle: Inferring isolation anomalies from experimental observations", on recoverability.
 */
export function readRegisters(findings: Findings, initial: Value | undefined): string | undefined {
  const registers = new Map<string, Register>();
  for (const [transaction, { steps }] of findings.transactions.entries()) {
    for (const { kind, key, value } of steps) {
      let register = registers.get(key);
      if (register === undefined) {
        register = new Register();
        registers.set(key, register);
      }
      if (kind === 'read' || value === undefined) continue;
      register.writers.add(transaction);
      const same = register.writes.add(transaction, value);
      if (
        same !== undefined ||
        value === null ||
        (initial !== undefined && isSame(value, initial))
      ) {
        const other =
          same === undefined
            ? 'which is what it holds at first'
            : `as ${findings.name(same.transaction)} does`;
        return `${findings.name(transaction)} writes ${textOf(value)} to ${keyText(key)}, ${other}, so that a read does not tell which it saw`;
      }
    }
  }
  for (const [transaction, { outcome }] of findings.transactions.entries()) {
    if (outcome === 'ok') readOwn(transaction, registers, findings);
  }
  for (const { writes, found } of registers.values()) {
    for (const { value } of found) {
      const write = writes.of(value);
      if (write !== undefined) findings.sawWriteOf(write.transaction);
    }
  }
  const uses = new RegisterUses();
  for (const [key, register] of registers) {
    const start: Start = initial === undefined ? assumedStart(register) : { value: initial };
    const assumed = start.rewritten?.value ?? start.value;
    if (initial === undefined && assumed !== null)
      findings.assumedInitial.push({ key, value: assumed });
    if (start.rewritten !== undefined && isReadByAnother(start.rewritten, register))
      return `${findings.name(start.rewritten.transaction)} read ${textOf(assumed)} in ${keyText(key)} before it wrote that value. If that is the initial value, a read does not tell which it saw`;
    const number = findings.keys.push(key) - 1;
    order(register, number, start, findings);
    addMissedWrites(register, number, findings);
    addUses(register, number, uses, findings);
  }
  addInferredOrders(uses, findings);
  return undefined;
}

function addUses(
  { writes, found, writers }: Register,
  key: number,
  uses: RegisterUses,
  findings: Findings,
): void {
  for (const writer of writers) if (findings.isCommitted(writer)) uses.addWrite(writer, key);
  for (const { transaction, value, isChange } of found) {
    const write = writes.of(value);
    if (write?.isLast !== true || isChange === true || write.transaction === transaction) continue;
    if (findings.isCommitted(write.transaction)) uses.addRead(transaction, key, write.transaction);
  }
}

function readOwn(
  transaction: number,
  registers: ReadonlyMap<string, Register>,
  findings: Findings,
): void {
  const expected = new Map<string, Value>();
  const written = new Set<string>();
  for (const { kind, key, value } of findings.transactions[transaction]?.steps ?? []) {
    if (value === undefined) continue;
    const before = expected.get(key);
    expected.set(key, value);
    const { found, overwritten } = registers.get(key) as Register;
    if (kind !== 'read') written.add(key);
    else if (before === undefined) found.push({ transaction, value });
    else if (!isSame(before, value)) {
      // Weak levels allow such a read, but not with any value.
      (written.has(key) ? overwritten : found).push({ transaction, value, isChange: true });
      findings.show(
        'internal',
        [transaction],
        () =>
          `${findings.name(transaction)} read ${textOf(value)} in ${keyText(key)}, but by its own earlier steps it should be ${textOf(before)}`,
      );
    }
  }
}

function order(
  { writes, found, overwritten, writers }: Register,
  key: number,
  { value: initial, rewritten }: Start,
  findings: Findings,
): void {
  const { graph, keys } = findings;
  const name = keys[key] ?? '';
  const showUnwritten = (transaction: number, value: Value): void =>
    findings.show(
      'unwritten-read',
      [transaction],
      () =>
        `${findings.name(transaction)} read ${textOf(value)} in ${keyText(name)}, and nobody wrote it`,
    );
  // Version → the transactions that read it and wrote another one.
  const replacing = new Map<unknown, number[]>();
  for (const { transaction, value: read } of found) {
    const value = isSame(read, initial) ? null : read;
    const write = value === null ? undefined : writes.of(value);
    if (write?.transaction === transaction && rewritten === undefined) {
      findings.showEarlyRead(transaction, name, value);
      // Its write does not replace that version: it makes it.
      continue;
    }
    if (write !== undefined) readFrom(write, transaction, key, findings);
    else if (value !== null) showUnwritten(transaction, value);
    if (!writers.has(transaction)) continue;
    const others = replacing.get(idOf(value)) ?? [];
    replacing.set(idOf(value), others);
    others.push(transaction);
    const [first] = others;
    if (first === undefined || first === transaction) continue;
    findings.show(
      'lost-update',
      [first, transaction],
      () =>
        `${findings.name(first)} and ${findings.name(transaction)} both found ${textOf(read)} in ${keyText(name)}, and both replaced it`,
    );
  }
  for (const { transaction, value } of overwritten) {
    const write = writes.of(value);
    if (write !== undefined) readFrom(write, transaction, key, findings);
    else if (value !== null && !isSame(value, initial)) showUnwritten(transaction, value);
  }
  const committed = [...writes.all()]
    .map(({ transaction }) => transaction)
    .filter((transaction) => findings.isCommitted(transaction));
  const groups = new Map([...replacing].map(([id, after]) => [id, graph.group(after)]));
  groups.set(null, graph.group(committed));
  for (const { transaction, value } of found) {
    groups
      .get(idOf(isSame(value, initial) ? null : value))
      ?.precededBy(transaction, writers.has(transaction) ? UPDATE : RW, key);
  }
}

/** A read comes before a write that its transaction saw only later, and before a write that followed its version in real time. */
function addMissedWrites(
  { writes, found, writers }: Register,
  key: number,
  findings: Findings,
): void {
  const nextAfter = nextInTime(findings.transactions, writers);
  for (const { transaction, value, isChange } of found) {
    const writer = writes.of(value)?.transaction;
    if (writer === undefined || writer === transaction || findings.isAborted(writer)) continue;
    if (isChange === true) findings.graph.add(transaction, writer, RW, key);
    const own = findings.ownNext.get(writer) ?? [];
    const rewriters = own.filter((one) => writers.has(one) && findings.isCommitted(one));
    for (const next of [nextAfter(writer), ...rewriters])
      if (next !== undefined) findings.graph.add(transaction, next, STALE, key);
  }
}

/** Unless a read shows another initial value, a transaction may have read that and written it again. */
function assumedStart(register: Register): Start {
  const { writes, found } = register;
  const value = firstValueOf(register);
  if (value !== null || found.some((read) => writes.of(read.value) === undefined)) return { value };
  const rewritten = found.find((read) => writes.of(read.value)?.transaction === read.transaction);
  return { value, rewritten };
}

function isReadByAnother({ transaction, value }: Found, { found }: Register): boolean {
  return found.some((other) => other.transaction !== transaction && isSame(other.value, value));
}

/** A register's initial value: null, or else the single value that was read and never written. */
function firstValueOf({ writes, found, overwritten }: Register): Value {
  const unwritten = new Map<unknown, Value>();
  for (const { value } of found) {
    if (value === null || writes.of(value) === undefined) unwritten.set(idOf(value), value);
  }
  const stale = overwritten.find(({ value }) => writes.of(value) === undefined);
  if (unwritten.size === 0 && stale !== undefined) return stale.value;
  const [only = null] = unwritten.values();
  return unwritten.size === 1 ? only : null;
}

function readFrom(write: Write, reader: number, key: number, findings: Findings): void {
  const { transaction: writer, value, isLast } = write;
  const readText = () =>
    `${findings.name(reader)} read ${textOf(value)} in ${keyText(findings.keys[key] ?? '')}, and ${findings.name(writer)}, which wrote it,`;
  if (findings.isAborted(writer)) {
    findings.show('G1a', [writer, reader], () => `${readText()} was aborted`);
    return;
  }
  if (isLast || writer === reader) findings.graph.add(writer, reader, WR, key);
  else
    findings.show(
      'G1b',
      [writer, reader],
      () => `${readText()} replaced it in the same transaction`,
    );
}
