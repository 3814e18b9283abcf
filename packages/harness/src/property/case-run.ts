import type { Fault, NodeId } from '@netsplit/simulator';
import type { SceneCase } from './arbitrary/scene.ts';
import type { CompletePropertySpec } from './cluster-property-spec.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { NO_LAB, type Subject } from '../subject/subject.ts';
import type { Protocol } from '../contract/contract.ts';
import { isAssertion } from '../contract/condition.ts';
import { complaintOf, doubtOf } from '../contract/returned-finding.ts';
import { culpritIn } from '../contract/verdict-reason.ts';

/** Runs one case from beginning to end. */
export async function runCase<P extends Protocol>(
  spec: CompletePropertySpec<P>,
  subject: Subject<P>,
  scene: SceneCase<P>,
): Promise<Cluster<P>> {
  const { seed, nodes, network, faults } = scene;
  const { invariants, maxEvents = 20_000, liveness } = spec;
  const cluster = subject.cluster({ seed, nodes, network, faults, invariants, maxEvents });
  await spec.prepare?.(cluster, scene);
  for (const { node, request, atMs } of scene.operations) cluster.request(node, request, { atMs });
  await cluster.runFor(scene.durationMs);
  if (liveness !== undefined) {
    const { goal, withinMs, what } = liveness;
    cluster.heal();
    resumeAll(cluster, faults);
    await restartAll(cluster, spec.scene.crashStop ? faults.flatMap(stoppedBy) : []);
    // A lab's limit is tried on its solutions, and its records depend on it.
    const extraMs = subject.lab === NO_LAB ? backlogMs(cluster) : 0;
    await cluster.runUntil(() => withoutSentence(goal(cluster, scene)), {
      withinMs: withinMs + extraMs,
      what:
        extraMs === 0
          ? what
          : `${what} (the limit includes ${extraMs} ms for the backlog of a slow link)`,
      cause: () => liveness.cause?.(cluster),
    });
  } else if (scene.drawnUnder?.set === 'storm') cancelWaitingCrashes(cluster, faults);
  try {
    const returned = await spec.check?.(cluster, scene);
    const complaint = complaintOf(returned) ?? doubtOf(returned);
    if (complaint !== undefined) {
      // Only a checker's result has a culprit. A needless look at the operations would count as that of the check.
      const culprit =
        typeof returned === 'object' ? culpritIn(returned, cluster.operations) : undefined;
      cluster.expect(false, complaint + (culprit?.words ?? ''), culprit?.operation);
    }
  } catch (thrown) {
    if (isAssertion(thrown)) cluster.expect(false, thrown.message);
    throw thrown;
  }
  return cluster;
}

/** A property of the explorer says in a sentence why it does not hold. From a goal, that would count as reached. */
function withoutSentence<Result>(result: Result): Result {
  if (typeof result !== 'string' || !result.includes(' ')) return result;
  throw new RangeError(`the goal returned "${result}": return true or false`);
}

/** A message keeps the time of arrival that a slow link gave it, also after the link is fast again. */
function backlogMs<P extends Protocol>(cluster: Cluster<P>): number {
  const wasSlow = cluster.faults.some(
    (fault) => fault.kind === 'link' && fault.bytesPerSecond !== undefined,
  );
  if (!wasSlow) return 0;
  const messages = cluster
    .pending()
    .filter(({ kind, atMs }) => kind === 'message' && Number.isFinite(atMs));
  return Math.ceil(messages.reduce((most, { atMs }) => Math.max(most, atMs - cluster.nowMs), 0));
}

/** Ends lasting and pending faults of nodes, if the plan has any. */
function resumeAll<P extends Protocol>(cluster: Cluster<P>, faults: readonly Fault[]): void {
  const nodes = faults.flatMap((fault) =>
    isLasting(fault) && 'node' in fault ? [fault.node] : [],
  );
  for (const node of new Set(nodes)) cluster.resume(node);
}

/** Nearly every storm leaves a crash that waits for a handler. It would meet the requests of `check`. */
function cancelWaitingCrashes<P extends Protocol>(
  cluster: Cluster<P>,
  faults: readonly Fault[],
): void {
  // `resume` would end a pause, too.
  const paused = faults.flatMap((fault) =>
    fault.kind === 'pause' && fault.atMs + (fault.forMs ?? Infinity) > cluster.nowMs
      ? [fault.node]
      : [],
  );
  resumeAll(
    cluster,
    faults.filter((fault) => fault.kind === 'crash' && !paused.includes(fault.node)),
  );
}

function isLasting(fault: Fault): boolean {
  switch (fault.kind) {
    case 'lie':
    case 'pause':
    case 'slow':
    case 'clock':
    case 'disk-full':
    case 'disk-slow':
    case 'disk-misdirect':
      return true;
    case 'crash':
      return (fault.afterEffects ?? fault.afterWrite) !== undefined;
    default:
      return false;
  }
}

/** The node that this fault crashes for good, if any. */
function stoppedBy(fault: Fault): NodeId[] {
  return fault.kind === 'crash' && fault.forMs === undefined ? [fault.node] : [];
}

/** Restarts the nodes that are down, and lets them start: a goal that holds without them must also hold with them. */
async function restartAll<P extends Protocol>(
  cluster: Cluster<P>,
  except: readonly NodeId[],
): Promise<void> {
  const down = cluster.nodes.filter((node) => !cluster.isUp(node) && !except.includes(node));
  for (const node of down) cluster.restart(node);
  if (down.length > 0) await cluster.runFor(0);
}
