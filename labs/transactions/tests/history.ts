// Hands the answers of clients to the isolation checker.

import {
  type AnomalyName,
  checkIsolation,
  type IsolationLevel,
  keyText,
  type Transaction,
} from '@netsplit/checkers';
import { invariant, type Invariant } from '@netsplit/harness';
import type { Transactions } from '../contract.ts';
import { type Answer, effectOf, type List, type Step } from '../given.ts';
import { anomalyText } from './anomaly-text.ts';
import type { Run } from './run.ts';

/** A transaction as its caller sees it. Its times are event numbers; an exhaustive test has none. */
export interface Observed {
  readonly id: string;
  readonly steps: readonly Step[];
  readonly invokedAt?: number;
  returnedAt?: number;
  answer?: Answer;
}

interface Objection {
  readonly sentence: string;
  readonly advice?: string;
}

/** Advice that holds for every design. The other anomalies get the advice of their part. */
const ADVICE: Partial<Record<AnomalyName, string>> = {
  G1a: 'Show an append only after its transaction has committed, and answer aborted only when it can no longer commit.',
  'duplicate-elements':
    'A transaction was applied twice. Recognise a repeated message by the name of its transaction, also after the transaction has ended.',
  'unwritten-read':
    'An append adds the name of its transaction to the list of its own key, and nothing else.',
  internal:
    'A transaction reads its own appends. Apart from those, a key must not change between two of its reads.',
};

const RAN_TWICE =
  'The transaction read after its own append was stored, for example in a second run after a retry. Keep the answer of each transaction that has ended, and repeat that answer.';

/** Checks all answers so far after each new one, so that a report begins at the first wrong answer. `clue` adds to its sentence. */
export function isolation(
  level: IsolationLevel,
  advice: string,
  clue: (cluster: Run) => string = () => '',
): Invariant<Transactions> {
  return invariant<Transactions>(
    `transactions keep the level ${level}, and see all that committed before they began`,
    (report, cluster) => {
      const history = new Map<string, Observed>();
      return (act) => {
        if (act.kind === 'requested' && act.request.kind === 'transact') {
          history.set(act.id, { id: act.id, steps: act.request.steps, invokedAt: act.event });
        }
        if (act.kind !== 'responded') return;
        const ended = history.get(act.id);
        if (ended === undefined) return;
        ended.answer = act.response as Answer;
        ended.returnedAt = act.event;
        const found = objection([...history.values()], level);
        if (found !== undefined) report(found.sentence + clue(cluster), act, found.advice);
      };
    },
    { advice },
  );
}

export function objection(
  history: readonly Observed[],
  level: IsolationLevel,
): Objection | undefined {
  const malformed = history.find((one) => !isWellFormed(one));
  if (malformed !== undefined) {
    return {
      sentence: `the answer to ${malformed.id} is ${JSON.stringify(malformed.answer)}`,
      advice:
        "Answer { kind: 'aborted' }, or { kind: 'committed', reads } with one list of texts for each read.",
    };
  }
  const { verdict, anomalies, why } = checkIsolation(history.map(forChecker), { level });
  if (verdict === 'unknown') throw new Error(`the history cannot be checked: ${why}`);
  if (verdict === 'holds') return wrongRead(history);
  const forbidden = anomalies.filter(({ breaks }) => breaks.includes(level));
  const anomaly =
    forbidden.find(({ name }) => name in ADVICE) ??
    forbidden.find(({ links }) => links.length > 0) ??
    forbidden[0];
  if (anomaly === undefined) return { sentence: `the answers break the level ${level}` };
  const ranTwice = anomaly.name === 'unwritten-read' && anomaly.transactions.some(foundOwnAppend);
  return { sentence: anomalyText(anomaly), advice: ranTwice ? RAN_TWICE : ADVICE[anomaly.name] };
}

/** Whether a transaction read its own append before it made it. */
function foundOwnAppend({ id, steps }: Transaction): boolean {
  return steps.some(
    ({ key, value }, at) =>
      Array.isArray(value) &&
      value.includes(id) &&
      steps.findIndex((step) => step.kind === 'append' && step.key === key) > at,
  );
}

export function isWellFormed({ steps, answer }: Observed): boolean {
  if (answer === undefined || answer?.kind === 'aborted') return true;
  return (
    answer?.kind === 'committed' &&
    Array.isArray(answer.reads) &&
    answer.reads.length === steps.filter(({ kind }) => kind === 'read').length &&
    answer.reads.every(
      (list) => Array.isArray(list) && list.every((one) => typeof one === 'string'),
    )
  );
}

/** The reads of a committed transaction, with their keys. */
export function readsOf({ steps, answer }: Observed): [key: string, list: List][] {
  if (answer?.kind !== 'committed') return [];
  return steps
    .filter(({ kind }) => kind === 'read')
    .map(({ key }, at) => [key, answer.reads[at] ?? []]);
}

export function hasAppended({ steps, answer }: Observed, key: string): boolean {
  return (
    answer?.kind === 'committed' && steps.some((step) => step.kind === 'append' && step.key === key)
  );
}

/** The transaction that appended a value: `r3` for `r3` and for `r3 saw 2`. */
function writerOf(value: string): string {
  const space = value.indexOf(' saw ');
  return space < 0 ? value : value.slice(0, space);
}

function forChecker(observed: Observed): Transaction {
  const { id, steps, answer, invokedAt, returnedAt } = observed;
  const reads = readsOf(observed);
  return {
    id,
    process: id,
    invokedAt,
    returnedAt,
    outcome: answer === undefined ? 'info' : answer.kind === 'committed' ? 'ok' : 'fail',
    steps: steps.map(({ kind, key }) =>
      kind === 'append'
        ? { kind, key, value: id }
        : { kind, key, value: reads.shift()?.[1].map(writerOf) },
    ),
  };
}

/** Two mistakes that no dependency shows: a snapshot that is too old, and a value that does not follow from its writer's reads. */
function wrongRead(history: readonly Observed[]): Objection | undefined {
  for (const reader of history) {
    for (const [key, list] of readsOf(reader)) {
      const values = new Map(list.map((value) => [writerOf(value), value]));
      const read = () => `${reader.id} read ${keyText(key)} as ${JSON.stringify(list)}`;
      for (const writer of history.filter((one) => hasAppended(one, key))) {
        const value = values.get(writer.id);
        if (value === undefined && (writer.returnedAt ?? Infinity) < (reader.invokedAt ?? 0)) {
          return {
            sentence: `stale read: ${read()}, but ${writer.id} had committed an append to ${keyText(key)} before ${reader.id} began`,
          };
        }
        if (value !== undefined && value !== valueOf(writer, key)) {
          return {
            sentence: `${read()}, but by its own reads ${writer.id} appends "${valueOf(writer, key)}"`,
            advice:
              'The append and the answer come from different reads. Either effectOf did not get the lists of all keys, also those of other shards, or the transaction ran twice and answered with the reads of its other run.',
          };
        }
      }
    }
  }
  return undefined;
}

function valueOf(writer: Observed, key: string): string | undefined {
  if (writer.steps.every(({ lengthOf }) => lengthOf === undefined)) return writer.id;
  const before = readsOf(writer).map(([name, list]) => [
    name,
    list.filter((one) => writerOf(one) !== writer.id),
  ]);
  return effectOf(writer.id, writer.steps, Object.fromEntries(before)).writes[key]?.at(-1);
}
