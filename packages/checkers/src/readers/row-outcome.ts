// Finds whether the operation of a row took effect.

import type { Operation } from '../history.ts';
import { hasTrouble, isOk, truthIn } from './answer.ts';
import { unansweredAmong } from './unanswered.ts';
import { type Fields, kindIn, returnsValue, type Vocabulary } from './vocabulary.ts';

type Outcome = Operation['outcome'];

/** Operations that return nothing, so that a result can only say whether they succeeded. */
const SILENT: ReadonlySet<string> = new Set(['write', 'put', 'set', 'append', 'enqueue']);

/** Reads the outcomes of a file's rows. One column may have both: whether a write succeeded, and the value that a read returned. */
export class RowOutcomes {
  readonly #model: Vocabulary;
  readonly #written: ReadonlySet<unknown>;
  readonly #isMixed: boolean;
  readonly #isUnanswered: (fields: Fields) => boolean;

  constructor(rows: readonly Fields[], model: Vocabulary) {
    this.#model = model;
    this.#isUnanswered = unansweredAmong(rows);
    const writes = rows.filter((fields) => !returnsValue(kindIn(fields)));
    this.#written = new Set(writes.flatMap(({ value, to }) => [value, to]));
    this.#isMixed = rows.some(
      (fields) =>
        fields['outcome'] === undefined &&
        (returnsValue(kindIn(fields))
          ? TIMEOUT.test(String(fields['output'])) && !this.#written.has(fields['output'])
          : this.#endIn(fields) !== undefined),
    );
  }

  /** The outcome that stands in the place of the output. A read of a value that a row wrote has none. */
  inOutput(fields: Fields): Outcome | undefined {
    const isValue = returnsValue(kindIn(fields)) && this.#written.has(fields['output']);
    return this.#isMixed && !isValue ? this.#endIn(fields) : undefined;
  }

  /** An operation that went wrong may have taken effect. A user's own model gets all fields, and decides itself. */
  isUnsure(fields: Fields): boolean {
    if (this.#model === 'own' || (fields['outcome'] ?? '') !== '') return false;
    if (this.inOutput(fields) !== undefined) return false;
    const kind = kindIn(fields);
    if (this.#isUnanswered(fields)) return true;
    return hasTrouble(kind, fields) || (SILENT.has(kind) && truthIn(fields['output']) === false);
  }

  /** A user's own model may give any meaning to a result such as `rejected`. */
  #endIn({ output }: Fields): Outcome | undefined {
    return endIn(output) ?? (this.#model === 'own' ? undefined : troubleIn(output));
  }
}

/** Reads a field that holds the outcome. Undefined for a text that is none. */
export function outcomeIn(field: unknown): Outcome | undefined {
  const said = String(field ?? '');
  if (/^(|true)$/i.test(said)) return 'ok';
  return /^false$/i.test(said) ? 'fail' : (endIn(said) ?? troubleIn(said));
}

const TIMEOUT = /^(timeout|timed.?out)$/i;

function endIn(said: unknown): Outcome | undefined {
  if (typeof said !== 'string') return undefined;
  if (isOk(said)) return 'ok';
  if (/^(fail|failed)$/i.test(said)) return 'fail';
  return /^(info|unknown|open)$/i.test(said) || TIMEOUT.test(said) ? 'info' : undefined;
}

function troubleIn(said: unknown): Outcome | undefined {
  if (typeof said !== 'string') return undefined;
  if (/^(rejected|refused)$/i.test(said)) return 'fail';
  return /^(err|error)$/i.test(said) ? 'info' : undefined;
}
