import { type Percentiles, percentilesOf } from '@netsplit/simulator';
import { verdictOf } from '../workloads/judge.ts';
import type { Call, Finding, Workload } from '../workloads/workload.ts';
import { idleNodeWarnings } from './idle-nodes.ts';

/** The outcome of one test. */
export interface Result {
  readonly verdict: ReturnType<typeof verdictOf>;
  /** The reasons for any verdict but `valid`. */
  readonly findings: readonly Finding[];
  /** Doubts about a `valid` run, which change no verdict. */
  readonly warnings: readonly string[];
  readonly history: readonly Call[];
  readonly requests: readonly {
    readonly type: string;
    readonly ok: number;
    readonly failed: number;
    readonly unknown: number;
    /** Of the requests that succeeded. */
    readonly latencyMs: Percentiles | undefined;
  }[];
  /** Messages between nodes, services included. */
  readonly messageCount: number;
  readonly faultCount: number;
  /** How far the simulation fell behind the real clock. */
  readonly stalledMs: number;
  /** For sets: the time from the acknowledgement of an element to the last read that missed it. */
  readonly stableLatencyMs: Percentiles | undefined;
}

export function resultOf(
  workload: Workload,
  history: readonly Call[],
  findings: readonly Finding[],
  counts: Pick<Result, 'messageCount' | 'faultCount' | 'stalledMs'>,
): Result {
  const spread = (values: readonly number[]) => percentilesOf(Float64Array.from(values).sort());
  const requests = Object.keys(workload.replies).map((type) => {
    const ended = (outcome: Call['outcome']) =>
      history.filter((call) => call.request.type === type && call.outcome === outcome);
    const latencyMs = spread(ended('ok').map((call) => call.endedAtMs - call.invokedAtMs));
    return {
      type,
      ok: ended('ok').length,
      failed: ended('fail').length,
      unknown: ended('info').length,
      latencyMs,
    };
  });
  const stableLatencyMs = spread(workload.stableLatenciesMs?.(history) ?? []);
  const verdict = verdictOf(findings);
  const warnings =
    verdict === 'valid'
      ? [
          ...(counts.faultCount === 0 ? idleNodeWarnings(history) : []),
          ...(workload.warnings?.(history) ?? []),
        ]
      : [];
  return { verdict, findings, warnings, history, requests, ...counts, stableLatencyMs };
}
