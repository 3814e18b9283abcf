// Adds to a finding the facts of the run that may explain it. The history alone does not have them.

import { type Fault, faultLabel } from '@netsplit/simulator';
import type { Call, Finding, Lack } from '../workloads/workload.ts';
import type { ServiceReads } from './service-reads.ts';

/** A program may collect writes for this long before it passes them on. */
const BATCH_MS = 1000;

/** A machine that holds up the simulator for this long also holds up the programs, so they may miss a deadline. */
const OVERLOAD_MS = 5000;

interface RunFacts {
  /** With the times of the history. */
  readonly faults: readonly Fault[];
  readonly serviceReads: ServiceReads;
  /** There are several nodes, and none sent a message to another one or to a service. */
  readonly isSilent: boolean;
  readonly stalledMs: number;
}

export function explained({ lack, suspects, ...finding }: Finding, facts: RunFacts): Finding {
  const advised = (advice: string | undefined): Finding =>
    advice === undefined ? finding : { ...finding, advice };
  if (lack === undefined && suspects === undefined) return finding;
  const { faults, serviceReads, isSilent, stalledMs } = facts;
  if (isSilent) {
    return advised(
      'The nodes sent no message to each other or to a service, so each one knows only the writes of its own clients.',
    );
  }
  if (lack === undefined) {
    const [stale] = (suspects ?? []).flatMap((call) => serviceReads.staleReadDuring(call) ?? []);
    return advised(stale && `${stale} Of the stores, only lin-kv is always current.`);
  }
  const [stale] = lack.nodes.flatMap((node) => serviceReads.staleReadsOf(node));
  if (stale !== undefined) {
    return advised(
      `${stale} An answer is sure to be current only if its node has just changed a value in that service. A write or cas of the value that the key already has changes none.`,
    );
  }
  if (stalledMs >= OVERLOAD_MS) {
    const advice =
      'The machine was overloaded, so the missing writes may only be late. Lower --rate or --node-count, raise --recovery-time, or look for nodes that send in a loop.';
    return { ...finding, verdict: 'unknown', advice };
  }
  const crashes = faults.filter((fault) => fault.kind === 'crash');
  const own = crashes.filter(({ node }) => lack.nodes.includes(node));
  return advised(
    restartAfter(lack, own) ??
      lossDuring(lack, faults) ??
      restartAfter(lack, crashes) ??
      (serviceReads.isUsed ? lack.withService : undefined),
  );
}

function restartAfter({ writes }: Lack, crashes: readonly Fault[]): string | undefined {
  const crash = crashes.at(-1);
  if (crash === undefined || writes.some(({ invokedAtMs }) => invokedAtMs > endOf(crash)))
    return undefined;
  const when =
    writes.length === 0
      ? 'The run has a crash'
      : 'Each missing write was sent before the end of a crash';
  return `${when}: ${told(crash)}. The new process starts with an empty memory, so it has to get old writes again before it goes on.`;
}

function lossDuring({ writes, otherwise }: Lack, faults: readonly Fault[]): string | undefined {
  const lossy = faults.filter(losesMessages);
  const faultAt = ({ invokedAtMs, endedAtMs }: Call, earlyMs: number) =>
    lossy.find((fault) => endedAtMs >= fault.atMs - earlyMs && invokedAtMs <= endOf(fault));
  const [first] = writes.flatMap((write) => faultAt(write, 0) ?? []);
  if (first === undefined || writes.some((write) => faultAt(write, BATCH_MS) === undefined))
    return undefined;
  const advice = `Each missing write was sent during a fault that loses messages, or just before it. The first: ${told(first)}. A node has to send a write again until it is confirmed, and often enough to finish within --recovery-time.`;
  return otherwise === undefined ? advice : `${advice} ${otherwise}`;
}

function losesMessages(fault: Fault): boolean {
  if (fault.kind === 'link') return (fault.lossProbability ?? 0) > 0;
  return fault.kind === 'partition' || fault.kind === 'cut';
}

function endOf(fault: Fault): number {
  return fault.atMs + (('forMs' in fault ? fault.forMs : undefined) ?? Infinity);
}

function told(fault: Fault): string {
  const end = endOf(fault) === Infinity ? '' : ` to ${endOf(fault)}`;
  return `${faultLabel(fault)}, from ${fault.atMs}${end} ms`;
}
