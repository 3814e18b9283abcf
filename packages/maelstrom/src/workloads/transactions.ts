// The workloads txn-list-append and txn-rw-register.

import {
  checkIsolation,
  type IsolationLevel,
  isSame,
  keyed,
  type Step,
  textOf,
  type Transaction,
  type Value,
} from '@netsplit/checkers';
import * as z from 'zod';
import { shown } from '../protocol/message.ts';
import type { Settings } from '../settings.ts';
import { CURES } from './anomaly-cures.ts';
import { checkFinalState } from './final-state.ts';
import { BUDGET, checkKeys } from './linearizable.ts';
import { TransactionSource } from './transaction-source.ts';
import {
  checkSteps,
  stepsOf,
  valuesIn,
  type WireStep,
  type WriteName,
  writersOf,
} from './transaction-steps.ts';
import {
  anyValue,
  type Ask,
  type Call,
  type Finding,
  invalid,
  operationOf,
  succeeded,
  told,
  type Workload,
} from './workload.ts';

/** Transactions keep each of the isolation levels in the settings. */
export function transactions(write: WriteName, settings: Settings): Workload {
  const { maxTxnLength, levels } = settings;
  const isStrict = levels.includes('strict-serializable');
  const source = new TransactionSource(write, settings, write === 'w' && !isStrict);
  const readAll = async (ask: Ask): Promise<void> => {
    const reads = [...source.writtenKeys].map((key): WireStep => ['r', key, null]);
    for (let at = 0; at < reads.length; at += maxTxnLength) {
      if ((await ask({ type: 'txn', txn: reads.slice(at, at + maxTxnLength) })) === undefined)
        return;
    }
  };
  return {
    replies: { txn: z.object({ txn: z.array(z.tuple([z.string(), anyValue, anyValue])) }) },
    client: (ask, draws) => () => ask({ type: 'txn', txn: source.next(draws) }),
    // At the strictest level, every read has to be current.
    ...(!isStrict && { finish: readAll, allowsLag: true }),
    check(history) {
      const wrongStep = checkSteps(history, write);
      if (wrongStep !== undefined) return wrongStep;
      const findings = [
        checkReads(history, write),
        ...levels.map((level) => checkLevel(history, level)),
        isStrict && write === 'w' ? checkRealTime(history) : undefined,
        checkFinalState(history, write),
      ].filter((finding) => finding !== undefined);
      return findings.find(({ verdict }) => verdict === 'invalid') ?? findings[0];
    },
  };
}

/** A value must be written before it is read. The weak levels also allow a store that keeps nothing. */
function checkReads(history: readonly Call[], write: WriteName): Finding | undefined {
  const writers = writersOf(history);
  let hasSeenAnother = false;
  for (const call of succeeded(history, 'txn')) {
    for (const { kind, key, value } of stepsOf(call)) {
      if (kind !== 'read') continue;
      for (const seen of valuesIn(value, write)) {
        const writer = writers.get(key)?.get(seen);
        if (writer === undefined || writer.invokedAtMs > call.endedAtMs) {
          return invalid(
            `${call.node} read ${shown(seen)} in key ${key}, but no client had written it. An empty key reads as null.`,
            [call],
          );
        }
        hasSeenAnother ||= writer !== call;
      }
    }
  }
  if (hasSeenAnother) return undefined;
  return {
    verdict: 'unknown',
    why: 'No transaction read a write of another one, so the history does not show that writes are kept.',
  };
}

function checkLevel(history: readonly Call[], level: IsolationLevel): Finding | undefined {
  const all = history.map((call, id): Transaction => ({
    ...operationOf(call, id, null, null),
    // Keys and values are both numbers, so a sentence has to say which is the key.
    steps: stepsOf(call).map((step) => ({ ...step, key: `key ${step.key}` })),
  }));
  const { verdict, anomalies, why } = checkIsolation(all, { level, initial: null, ...BUDGET });
  if (verdict === 'holds') return undefined;
  if (verdict === 'unknown')
    return { verdict, why: `The check for ${level} has no answer: ${why}.` };
  const anomaly = anomalies.find(({ breaks }) => breaks.includes(level));
  if (anomaly === undefined)
    return invalid(`The transactions are not ${level}: their dependencies form a cycle.`, []);
  const involved = [...history.entries()].filter(([id]) =>
    anomaly.transactions.some((one) => one.id === id),
  );
  return {
    verdict: 'invalid',
    why: `The transactions are not ${level}. ${anomaly.name}: ${unquoted(anomaly.why)}.`,
    evidence: [
      ...involved.map(([id, call]) => `transaction ${id}: ${told(call)}`),
      ...anomaly.links.map(
        (link) => `transaction ${link.from.id} ${unquoted(link.why)} transaction ${link.to.id}`,
      ),
    ],
    event: involved.at(-1)?.[1].event,
    advice: CURES[anomaly.name],
    ...(anomaly.name === 'realtime' && { suspects: involved.map(([, call]) => call) }),
  };
}

function unquoted(sentence: string): string {
  return sentence.replaceAll(/"(key \d+)"/g, '$1');
}

/** A register on which the steps of a transaction happen at once. */
const registers = keyed<Value, { readonly steps: readonly Step[] }, null>({
  name: 'register',
  initial: () => null,
  step(before, { steps }) {
    let state = before;
    for (const { kind, value } of steps) {
      if (kind !== 'read') state = value;
      else if (value !== undefined && !isSame(value, state)) return undefined;
    }
    return state;
  },
  isReadOnly: ({ steps }) => steps.every(({ kind }) => kind === 'read'),
  describeState: textOf,
});

/** Reads of registers do not show the order of two blind writes, so a stale read need not form a cycle. This finds it. */
function checkRealTime(history: readonly Call[]): Finding | undefined {
  const parts = history.flatMap((call) => {
    const steps = stepsOf(call);
    return [...new Set(steps.map(({ key }) => key))].map((key) => ({
      call,
      key,
      steps: steps.filter((step) => step.key === key),
    }));
  });
  const operations = parts.map(({ call, ...input }, id) => operationOf(call, id, input, null));
  return checkKeys(operations, registers, (id) => parts[id]?.call);
}
