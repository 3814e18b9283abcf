// The checks that all workloads share.

import * as z from 'zod';
import { isDefinite } from '../protocol/error-codes.ts';
import { problemWith } from '../protocol/message.ts';
import type { Settings } from '../settings.ts';
import {
  type Call,
  type Exchange,
  type Finding,
  integer,
  invalid,
  ofType,
  told,
  type Workload,
} from './workload.ts';

const errorSchema = z.object({ code: integer });

export function malformedReply({ replies }: Workload, exchange: Exchange): Finding | undefined {
  const { node, request, reply } = exchange;
  if (reply === undefined) return undefined;
  const expected = `${request.type}_ok`;
  const schema =
    reply['type'] === 'error'
      ? errorSchema
      : reply['type'] === expected
        ? replies[request.type]
        : undefined;
  const problem =
    schema === undefined ? `its type must be ${expected} or error` : problemWith(schema, reply);
  return problem === undefined
    ? undefined
    : invalid(`${node} sent a malformed reply (${problem}).`, [exchange]);
}

export function callOf({ resultCodes }: Workload, exchange: Exchange, isFinal: boolean): Call {
  const { request, reply, wasDown } = exchange;
  const isResult = resultCodes?.[request.type]?.some((code) => code === reply?.['code']) === true;
  const isOk = reply !== undefined && (reply['type'] !== 'error' || isResult);
  const isFailed = wasDown === true || isDefinite(reply?.['code']);
  return { ...exchange, isFinal, outcome: isOk ? 'ok' : isFailed ? 'fail' : 'info' };
}

/**
 * All reasons why a history does not pass, violations first.
 *
 * @param silenceHints advice for a program that sent no reply
 */
export function judge(
  workload: Workload,
  history: readonly Call[],
  settings: Settings,
  silenceHints: readonly string[] = [],
): Finding[] {
  const [first] = history;
  if (first !== undefined && !history.some(isOk)) {
    const hints = first.reply === undefined ? silenceHints : [];
    return [invalid(`No request succeeded, of ${history.length}.`, [first], hints)];
  }
  const found = workload.check(history);
  return [
    unavailability(history, settings),
    found,
    // A wrong reply may be the reason why clients sent no request of some type.
    gapIn(history, workload, settings) ??
      (found === undefined ? unsent(history, workload) : undefined),
  ].filter((finding) => finding !== undefined);
}

export function verdictOf(findings: readonly Finding[]): 'valid' | Finding['verdict'] {
  if (findings.some(({ verdict }) => verdict === 'invalid')) return 'invalid';
  return findings.length > 0 ? 'unknown' : 'valid';
}

function isOk({ outcome }: Call): boolean {
  return outcome === 'ok';
}

function unavailability(history: readonly Call[], { availability }: Settings): Finding | undefined {
  const count = history.filter(isOk).length;
  if (history.length === 0 || count / history.length >= availability) return undefined;
  const wanted = availability === 1 ? 'all' : `a fraction of ${availability}`;
  return invalid(
    `${count} of ${history.length} requests succeeded, and --availability asks for ${wanted}.`,
    [history.find((call) => !isOk(call))],
  );
}

function unsent(history: readonly Call[], { replies }: Workload): Finding | undefined {
  const type = Object.keys(replies).find((one) => ofType(history, one).length === 0);
  if (type === undefined) return undefined;
  const why = `The test sent no ${type} request. Raise --rate or --time-limit.`;
  return { verdict: 'unknown', why };
}

/** A history proves nothing about a type of request that never succeeded, or about a node without a final read. */
function gapIn(
  history: readonly Call[],
  workload: Workload,
  { nodes }: Settings,
): Finding | undefined {
  const unknown = (why: string, calls: readonly Call[]): Finding => ({
    verdict: 'unknown',
    why,
    evidence: calls.slice(-1).map(told),
  });
  for (const type of Object.keys(workload.replies)) {
    const calls = ofType(history, type);
    if (calls.length > 0 && !calls.some(isOk))
      return unknown(`No ${type} request succeeded, of ${calls.length}.`, calls);
  }
  for (const node of workload.finish === undefined ? [] : nodes) {
    const reads = history.filter((call) => call.isFinal && call.node === node);
    if (reads.at(-1)?.outcome !== 'ok')
      return unknown(`The final read of ${node} did not succeed.`, reads);
  }
  return undefined;
}
