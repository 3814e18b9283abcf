import { dataOfFields, type NodeId } from '@netsplit/simulator';
import type { Handled, RunningNode } from './running-node.ts';
import { isObject, isSameValue } from './same-value.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The names that lead from a node's fields to a value. */
type Path = readonly string[];

const OF_REPLICA: Path = ['entriesRead'];

/**
 * Knows the field in which each server counts the entries that it has read. `Replica` has a fixed name for it. A program in another
 * language may have any name, also inside a helper object.
 */
export class EntryCounters {
  readonly #paths = new Map<NodeId, Path>();

  /**
   * Looks for the counter after a step. If an entry has added one to a number and changed nothing else, and the node then ignores a
   * copy of the log's message, only this number can have told it so.
   */
  learn(before: Fields, node: RunningNode, { viaLog }: Handled): void {
    const [, reply, ...more] = viaLog;
    if (reply === undefined || more.length > 0) return;
    if (this.#pathOf(node.id, before) !== undefined) return;
    const fields = dataOfFields(node.fields);
    const path = pathOfIncrement(before, fields);
    if (path === undefined) return;
    const event = { kind: 'deliver', ...reply } as const;
    const copy = node.copyFor(event);
    copy.handle(event);
    if (copy.belongings.failed === undefined && isSameValue(fields, copy.fields))
      this.#paths.set(node.id, path);
    copy.release();
  }

  /** The fields of a node, with 0 in place of its counter. */
  without(id: NodeId, fields: Fields): Fields {
    const path = this.#pathOf(id, fields);
    return path === undefined ? fields : withZero(fields, path);
  }

  #pathOf(id: NodeId, fields: Fields): Path | undefined {
    return 'entriesRead' in fields ? OF_REPLICA : this.#paths.get(id);
  }
}

/** The path of a number that has grown by one, if that is the only difference. */
function pathOfIncrement(before: unknown, now: unknown): Path | undefined {
  if (typeof before === 'number') return now === before + 1 ? [] : undefined;
  if (!isRecord(before) || !isRecord(now)) return undefined;
  const names = Object.keys({ ...before, ...now });
  const [name, ...others] = names.filter((one) => !isSameValue(before[one], now[one]));
  if (name === undefined || others.length > 0) return undefined;
  const rest = pathOfIncrement(before[name], now[name]);
  return rest && [name, ...rest];
}

function withZero(fields: Fields, [name = '', ...rest]: Path): Fields {
  const value = fields[name];
  if (rest.length === 0) return { ...fields, [name]: 0 };
  return isRecord(value) ? { ...fields, [name]: withZero(value, rest) } : fields;
}

function isRecord(value: unknown): value is Fields {
  return isObject(value) && !(Symbol.iterator in value);
}
