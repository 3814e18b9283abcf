import type { ModelName } from '../models/index.ts';
import { textOf, type Value } from '../value.ts';

/** An operation's input before it is checked: its `kind` and its parameters. */
export type Fields = Readonly<Record<string, unknown>>;

export function isRecord(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The kind of a row's operation, in small letters. */
export function kindIn(fields: Fields): string {
  return String(fields['f'] ?? fields['kind'] ?? '').toLowerCase();
}

/** A key as text. One of several parts is an object or a list. */
export function keyOf(key: unknown): string {
  return typeof key === 'string' ? key : textOf(key);
}

/** The model whose operations a file holds. `own` is the user's own model, with any operations. */
export type Vocabulary = ModelName | 'own';

/** The parameters of each kind of operation, by model. */
const VOCABULARY: Readonly<Record<ModelName, Readonly<Record<string, readonly string[]>>>> = {
  register: { read: [], write: ['value'] },
  'cas-register': { read: [], write: ['value'], cas: ['from', 'to'] },
  kv: { get: ['key'], put: ['key', 'value'], append: ['key', 'value'] },
  queue: { enqueue: ['value'], dequeue: [] },
  set: { add: ['value'], remove: ['value'], contains: ['value'], read: [] },
  lock: { acquire: ['owner'], release: ['owner'] },
  counter: { add: ['value'], read: [] },
};

/** Other tools' names for a model's operations. */
const SYNONYMS: Readonly<Partial<Record<ModelName, Readonly<Record<string, string>>>>> = {
  kv: { read: 'get', write: 'put', set: 'put' },
};

/** The kinds of operations of a model. */
export function kindsOf(model: ModelName): readonly string[] {
  return Object.keys(VOCABULARY[model]);
}

export function hasKind(model: ModelName, kind: string): boolean {
  return Object.hasOwn(VOCABULARY[model], kind);
}

/** The kinds of operations that return a value. */
const RETURNING: readonly string[] = ['read', 'get', 'dequeue'];

export function returnsValue(kind: string): boolean {
  return RETURNING.includes(kind);
}

/**
 * Checks an operation, and returns its input for the model, or the problem in words. In a `cas`, the value
 * `[a, b]` stands for `from` and `to`.
 */
export function inputOf(
  model: Vocabulary,
  operation: Fields,
): { readonly input: Fields } | { readonly wrong: string } {
  if (model === 'own') {
    const { kind } = operation;
    return typeof kind === 'string'
      ? { input: operation }
      : { wrong: 'the operation does not say its kind, a text' };
  }
  const kinds = VOCABULARY[model];
  const givenKind = operation['kind'];
  const kind =
    typeof givenKind === 'string' && !Object.hasOwn(kinds, givenKind)
      ? (SYNONYMS[model]?.[givenKind] ?? givenKind)
      : givenKind;
  const fields = typeof kind === 'string' && Object.hasOwn(kinds, kind) ? kinds[kind] : undefined;
  if (fields === undefined) {
    const known = Object.keys(kinds).join(', ');
    return {
      wrong: `${JSON.stringify(kind)} is no operation of the model ${model}: it has ${known}`,
    };
  }
  const { value } = operation;
  const parameters =
    kind === 'cas' && Array.isArray(value) && value.length === 2
      ? { from: value[0], to: value[1] }
      : operation;
  const input: Record<string, unknown> = { kind };
  for (const field of fields) {
    const argument = (parameters as Fields)[field];
    if (argument === undefined) return { wrong: `${String(kind)} does not say its ${field}` };
    if (field === 'key' && typeof argument !== 'string' && typeof argument !== 'number') {
      return { wrong: `the key of ${String(kind)} is neither a text nor a number` };
    }
    input[field] = field === 'key' ? String(argument) : argument;
  }
  if (kind === 'append') {
    if (typeof value === 'object') return { wrong: `append takes a text, not ${textOf(value)}` };
    input['value'] = String(value);
  }
  if (model === 'counter' && kind === 'add' && !isAmount(value))
    return { wrong: `add takes a number, not ${textOf(value)}` };
  const { lock } = operation;
  if (model === 'lock' && (typeof lock === 'string' || typeof lock === 'number'))
    input['lock'] = String(lock);
  return { input };
}

/** A table keeps a number such as `+1` as text. */
function isAmount(value: unknown): boolean {
  const isText = typeof value === 'string' && value.trim() !== '';
  return Number.isFinite(isText ? Number(value) : value);
}

/** Returns an operation's output, which the file has as `output` or, for reads, as `value`. */
export function outputOf(
  kind: string,
  fields: { readonly value?: unknown; readonly output?: unknown },
): Value {
  if (fields.output !== undefined) return fields.output as Value;
  if (kind === 'cas') return true;
  return returnsValue(kind) ? ((fields.value ?? null) as Value) : null;
}
