import {
  type Budget,
  casRegister,
  keyed,
  type RegisterInput,
  textOf,
  type Value,
} from '@netsplit/checkers';
import * as z from 'zod';
import { ERROR_CODES } from '../protocol/error-codes.ts';
import type { Settings } from '../settings.ts';
import { KeyPool } from './key-pool.ts';
import { checkKeys } from './linearizable.ts';
import {
  anyValue,
  type Call,
  type Finding,
  INDEFINITE_ERRORS,
  operationOf,
  withRefusalsOpen,
  type Workload,
} from './workload.ts';

/** Few values, so that a compare-and-set often succeeds. */
const VALUES = 5;

/** Reads, writes and compare-and-sets are linearizable. */
export function linKv(
  { keyCount = 2, maxWritesPerKey, latencyMs }: Settings,
  budget?: Budget,
): Workload {
  const keys = new KeyPool(keyCount, maxWritesPerKey);
  const { keyDoesNotExist, preconditionFailed } = ERROR_CODES;
  return {
    replies: { read: z.object({ value: anyValue }), write: z.object({}), cas: z.object({}) },
    // These errors make a claim about the key. If they were left out, a store that forgets keys would pass.
    resultCodes: { read: [keyDoesNotExist], cas: [keyDoesNotExist, preconditionFailed] },
    timeoutMs: Math.max(1000, 10 * latencyMs),
    client: (ask, draws) => () => {
      if (draws.below(2) === 0) return ask({ type: 'read', key: keys.toRead(draws) });
      const { key } = keys.toWrite(draws);
      const value = draws.below(VALUES);
      return ask(
        draws.below(2) === 0
          ? { type: 'write', key, value }
          : { type: 'cas', key, from: draws.below(VALUES), to: value },
      );
    },
    check(history) {
      const finding = checkCalls(history, budget);
      if (finding?.verdict !== 'invalid') return finding;
      const cause = WRONG_ERRORS.find(({ mend }) => {
        const mended = mend(history);
        const isChanged = mended.some((call, at) => call !== history[at]);
        return isChanged && checkCalls(mended, { ...budget, maxMs: 5000 }) === undefined;
      });
      return cause === undefined ? finding : { ...finding, advice: cause.advice };
    },
  };
}

/** A program may keep its keys rightly, and choose the wrong error. `mend` puts the right one into a history. */
const WRONG_ERRORS = [
  {
    mend: withRefusalsOpen,
    advice: `The history is linearizable if some writes took effect although they got a definite error. ${INDEFINITE_ERRORS}`,
  },
  {
    mend: (history: readonly Call[]): Call[] =>
      history.map((call) =>
        isSwapOfMissingKey(call)
          ? { ...call, reply: { type: 'error', code: ERROR_CODES.preconditionFailed } }
          : call,
      ),
    advice:
      'Error 20 says that the key does not exist. The history is linearizable if a cas got that error for a key with another value. Answer error 22 there.',
  },
] as const;

function isSwapOfMissingKey({ request, reply }: Call): boolean {
  const isMissing = reply?.['type'] === 'error' && reply['code'] === ERROR_CODES.keyDoesNotExist;
  return request.type === 'cas' && isMissing;
}

function checkCalls(history: readonly Call[], budget: Budget | undefined): Finding | undefined {
  const operations = history.map((call, id) => {
    const [input, output] = meaningOf(call);
    return operationOf(call, id, { ...input, key: textOf(call.request['key']) }, output);
  });
  return checkKeys(operations, keyed(casRegister()), (id) => history[id], budget);
}

function meaningOf(call: Call): [RegisterInput, Value] {
  if (isSwapOfMissingKey(call)) return [{ kind: 'read' }, null];
  const { request, reply = {} } = call;
  const { type, value = null, from = null, to = null } = request;
  if (type === 'write') return [{ kind: 'write', value }, null];
  if (type === 'cas') return [{ kind: 'cas', from, to }, reply['type'] === 'cas_ok'];
  return [{ kind: 'read' }, reply['type'] === 'read_ok' ? (reply['value'] ?? null) : null];
}
