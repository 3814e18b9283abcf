// Lasting faults of single nodes: pauses, slowness and wrong clocks.

import { toMicroseconds } from '../clock/virtual-time.ts';
import { LocalClock } from '../clock/local-clock.ts';
import type { PlannedFault } from '../event/pending-event.ts';
import type { FaultOf } from '../fault/fault.ts';
import { compileDistribution } from '../random/distribution.ts';
import type { ClusterNode } from './cluster-node.ts';
import { Gate, release } from './gate.ts';
import type { KernelApi } from './kernel-api.ts';

/** These faults combine. Their joint effect is recomputed whenever one begins or ends. */
export type LastingNodeFault = FaultOf<'pause' | 'slow' | 'clock'>;

export function beginOnNode(kernel: KernelApi, node: ClusterNode, planned: PlannedFault): void {
  const { fault } = planned;
  if (fault.kind === 'clock' && fault.jumpMs !== undefined) jump(kernel, node, fault.jumpMs);
  node.lasting = [...node.lasting, planned];
  refresh(kernel, node);
}

/** Ends one fault of the node. Without `planned`, ends all of them (a `resume`). */
export function endOnNode(kernel: KernelApi, node: ClusterNode, planned?: PlannedFault): void {
  node.lasting = planned === undefined ? [] : node.lasting.filter((one) => one !== planned);
  refresh(kernel, node);
}

function refresh(kernel: KernelApi, node: ClusterNode): void {
  refreshGate(kernel, node);
  refreshClock(kernel, node);
}

function refreshGate(kernel: KernelApi, node: ClusterNode): void {
  const isPaused = node.lasting.some(({ fault }) => fault.kind === 'pause');
  const slow = lastOf(node, 'slow');
  if (!isPaused && slow === undefined && node.gate === undefined) return;
  const gate = (node.gate ??= new Gate());
  gate.isShut = isPaused;
  gate.busy = slow === undefined ? undefined : compileDistribution(slow.busyMs);
  gate.proceed(kernel);
  if (gate.isIdle) node.gate = undefined;
}

function refreshClock(kernel: KernelApi, node: ClusterNode): void {
  const clocks = node.lasting.flatMap(({ fault }) => (fault.kind === 'clock' ? [fault] : []));
  if (clocks.length === 0 && node.clock === undefined) return;
  const clock = (node.clock ??= new LocalClock(0, 0));
  const drifts = clocks.flatMap(({ driftPpm }) => driftPpm ?? []);
  clock.run(kernel.nowUs, {
    driftPpm: drifts.at(-1) ?? node.ownDriftPpm,
    isFrozen: clocks.some(({ frozen }) => frozen === true),
  });
  retime(kernel, node, clock);
}

function jump(kernel: KernelApi, node: ClusterNode, jumpMs: number): void {
  const clock = (node.clock ??= new LocalClock(0, 0));
  const byUs = Math.sign(jumpMs) * toMicroseconds(Math.abs(jumpMs), 'jumpMs');
  clock.jump(kernel.nowUs, byUs);
  if (node.hosted?.hasMonotonicTimers !== true) return;
  for (const timer of node.timers.values()) timer.localDueUs += byUs;
}

/** Timers run on the node's clock. After a change of the clock, each gets a new due time. */
function retime(kernel: KernelApi, node: ClusterNode, clock: LocalClock): void {
  for (const [name, timer] of node.timers) {
    // The timer was due already, and waits for the node.
    if (timer.hasArrived(kernel.nowUs)) continue;
    const atUs = Math.max(kernel.nowUs, clock.trueTimeOf(timer.localDueUs));
    if (atUs === timer.atUs) continue;
    kernel.kill(timer);
    const moved = timer.again();
    moved.localDueUs = timer.localDueUs;
    node.timers.set(name, moved);
    // The clock is frozen, so the timer waits until the clock runs again.
    if (atUs === Infinity) {
      moved.isParked = true;
      moved.atUs = Infinity;
    } else {
      release(kernel, moved, atUs);
    }
  }
}

function lastOf<Kind extends LastingNodeFault['kind']>(
  node: ClusterNode,
  kind: Kind,
): FaultOf<Kind> | undefined {
  return node.lasting.findLast(({ fault }) => fault.kind === kind)?.fault as
    | FaultOf<Kind>
    | undefined;
}
