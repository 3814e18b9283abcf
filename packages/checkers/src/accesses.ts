import { byProcess, type History, type Operation } from './history.ts';
import { textOf } from './value.ts';

/** One read or write of a key, as the checkers of weak consistency see it. */
export interface Access {
  readonly operation: Operation;
  readonly kind: 'read' | 'write';
  readonly key: string;
  /** The written or returned value, as text. Null and the empty string both mean a key's initial value. */
  readonly value: string;
}

/**
 * The accesses that took effect, for each process in its order. A write that never returned follows the earlier accesses of
 * its process but precedes none of the later ones, because it may have taken effect late.
 */
export interface Accesses {
  readonly lines: readonly (readonly Access[])[];
  /** The write that each read returned; undefined for the initial value of a key. */
  readonly sources: ReadonlyMap<Access, Access | undefined>;
  /** Reads of a value that was never written. */
  readonly thinAir: readonly Access[];
}

/** The value of a key before its first write. */
const NOTHING = textOf(null);

/**
 * Returns the reads and writes of a history (inputs `read`, `write`, `get` and `put`), and which write each read returned.
 * That is certain only if no two writes of a key have the same value (a "differentiated" history). Otherwise it returns the
 * reason why it is unclear.
 *
 * A write that never returned counts only if its value was read. A read that never returned does not count.
 *
 * @throws {HistoryError} for an invalid history, or a process with two operations under way at once
 * @see Bouajjani et al. 2017, "On verifying causal consistency", on differentiated histories.
 */
export function accessesOf(history: History): Accesses | { readonly unclear: string } {
  const lines: Access[][] = [];
  const writes = new Map<string, Access>();
  for (const own of byProcess(history)) {
    const line = readAll(own, writes);
    if ('unclear' in line) return line;
    lines.push(line);
  }
  return withSources(lines, writes);
}

function readAll(
  own: readonly Operation[],
  writes: Map<string, Access>,
): Access[] | { readonly unclear: string } {
  const line: Access[] = [];
  for (const operation of own) {
    if (operation.outcome === 'fail') continue;
    const access = accessOf(operation);
    if ('unclear' in access) return access;
    if (access.kind === 'write') {
      const version = versionOf(access);
      const same = writes.get(version);
      if (same !== undefined || access.value === NOTHING) {
        const other = same === undefined ? 'the key holds it at first' : idOf(same.operation);
        return {
          unclear: `${idOf(operation)} writes ${access.value}, as ${other}: values repeat, so that a read does not tell which write it saw`,
        };
      }
      writes.set(version, access);
    }
    line.push(access);
  }
  return line;
}

function withSources(lines: readonly Access[][], writes: ReadonlyMap<string, Access>): Accesses {
  const reads = lines.flat().filter(({ kind, operation }) => kind === 'read' && isDone(operation));
  const sources = new Map<Access, Access | undefined>();
  const thinAir: Access[] = [];
  for (const read of reads) {
    const source = writes.get(versionOf(read));
    if (source === undefined && read.value !== NOTHING) thinAir.push(read);
    else sources.set(read, source);
  }
  const seen = new Set(sources.values());
  const counted = lines.map((line) =>
    line.filter((access) => isDone(access.operation) || seen.has(access)),
  );
  return { lines: counted, sources, thinAir };
}

/** A write that failed, with the key and the value of a read. */
export function failedWriteOf(read: Access, history: History): Operation | undefined {
  return history.find((operation) => {
    if (operation.outcome !== 'fail') return false;
    const access = accessOf(operation);
    return 'kind' in access && access.kind === 'write' && versionOf(access) === versionOf(read);
  });
}

function accessOf(operation: Operation): Access | { readonly unclear: string } {
  const { kind, key, value } = operation.input as { kind: string; key?: string; value?: unknown };
  const common = { operation, key: key ?? '' };
  switch (kind) {
    case 'read':
    case 'get':
      return { ...common, kind: 'read', value: plain(operation.output) };
    case 'write':
    case 'put':
      return { ...common, kind: 'write', value: plain(value) };
    default:
      return {
        unclear: `${idOf(operation)} is a "${kind}": only reads and writes are understood here`,
      };
  }
}

const isDone = ({ outcome }: Operation) => outcome === 'ok';

/** Whether the operation never returned. */
export const isOpen = ({ operation }: Access) => !isDone(operation);

const versionOf = ({ key, value }: Access) => `${JSON.stringify(key)} ${value}`;

const plain = (value: unknown) => (value === undefined || value === '' ? NOTHING : textOf(value));

const idOf = ({ id, process }: Operation) => `operation ${id} of process ${process}`;
