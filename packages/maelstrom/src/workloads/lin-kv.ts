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
import { causeOf, isSwapOfMissingKey } from './lin-kv-causes.ts';
import { checkKeys } from './linearizable.ts';
import { anyValue, type Call, type Finding, operationOf, type Workload } from './workload.ts';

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
      const advice = causeOf(
        history,
        (mended, model) => checkCalls(mended, { ...budget, maxMs: 3000 }, model) === undefined,
      );
      return advice === undefined ? finding : { ...finding, advice };
    },
  };
}

function checkCalls(
  history: readonly Call[],
  budget: Budget | undefined,
  model = casRegister(),
): Finding | undefined {
  const operations = history.map((call, id) => {
    const [input, output] = meaningOf(call);
    return operationOf(call, id, { ...input, key: textOf(call.request['key']) }, output);
  });
  return checkKeys(operations, keyed(model), (id) => history[id], budget);
}

function meaningOf(call: Call): [RegisterInput, Value] {
  if (isSwapOfMissingKey(call)) return [{ kind: 'read' }, null];
  const { request, reply = {} } = call;
  const { type, value = null, from = null, to = null } = request;
  if (type === 'write') return [{ kind: 'write', value }, null];
  if (type === 'cas') return [{ kind: 'cas', from, to }, reply['type'] === 'cas_ok'];
  return [{ kind: 'read' }, reply['type'] === 'read_ok' ? (reply['value'] ?? null) : null];
}
