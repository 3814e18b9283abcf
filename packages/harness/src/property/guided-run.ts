import type { ClusterAction } from '@netsplit/explorer';
import { nameOf, type Fault, type ManualScheduler, type NodeId } from '@netsplit/simulator';
import type { Cluster } from '../cluster/cluster.ts';
import type { Protocol } from '../contract/contract.ts';
import type { PlayedCluster } from './exploration.ts';

type Pending = ReturnType<ManualScheduler['pending']>[number];
type Crash = Extract<Fault, { readonly kind: 'crash' }>;
type Steps = readonly { readonly action?: ClusterAction }[];

/** Virtual time of each step, because an explored run has no times. The step of a longer timer takes longer. */
const STEP_MS = 10_000;

/**
 * Repeats an explored run in a cluster, step by step, so that it can be recorded, reported and viewed.
 *
 * If the cluster replays a recording, the recording chooses the events. This then only repeats the times, requests and faults.
 *
 * With `tickMs`, a tick takes that long, and any other step only until its event is due.
 *
 * @param onStep called before each step
 */
export async function playOut<P extends Protocol>(
  cluster: Cluster<P>,
  scheduler: ManualScheduler,
  steps: Steps,
  { requests = [], tickMs, faults }: PlayedCluster<P>,
  onStep?: (action: ClusterAction) => void,
): Promise<void> {
  let eventsPlayed = 0;
  const choose = async (
    matches: (event: Pending) => boolean,
    byHand?: 'drop' | 'repeat',
  ): Promise<void> => {
    const event = scheduler.pending().find(matches);
    if (event !== undefined && byHand !== undefined) event.byHand = byHand;
    // A replay has no event to choose, and may have run this step's event at the very end of the last step.
    const before = event === undefined ? eventsPlayed : cluster.eventCount;
    const sliceMs = tickMs === undefined ? STEP_MS : 1;
    let ms = 0;
    do {
      if (event !== undefined) scheduler.choose(event);
      await cluster.runFor(sliceMs);
      ms += sliceMs;
    } while (ms < STEP_MS && cluster.eventCount <= before);
    if (ms < STEP_MS) eventsPlayed += 1;
  };
  const injectFault = async (fault: Fault): Promise<void> => {
    cluster.inject(fault);
    const latest = scheduler.latest;
    await choose((event) => event === latest);
  };
  const isAt = (event: Pending, node: NodeId): boolean => cluster.nodes[event.node] === node;

  let timersPlayed = 0;
  const waitForLongTimer = async (node: NodeId, name: string): Promise<void> => {
    // A replay may have fired the timer at the very end of the last step.
    const hasFired = cluster.acts.filter(({ kind }) => kind === 'timer').length > timersPlayed;
    const timer = cluster
      .pending()
      .find((event) => event.kind === 'timer' && event.node === node && event.name === name);
    if (hasFired || timer !== undefined) timersPlayed += 1;
    const leftMs = (timer?.atMs ?? 0) - cluster.nowMs;
    if (!hasFired && leftMs > STEP_MS) await cluster.runFor(leftMs - 1);
  };

  const crash = (node: NodeId, when: Pick<Crash, 'afterEffects' | 'evenIfDown'> = {}) => {
    // A trace names no default.
    const disk =
      faults?.disk === undefined || faults.disk === 'synced' ? {} : { disk: faults.disk };
    return injectFault({ kind: 'crash', atMs: cluster.nowMs, node, ...when, ...disk });
  };

  const restartNode = async (node: NodeId, afterEffects: number | undefined): Promise<void> => {
    if (afterEffects !== undefined) await crash(node, { afterEffects, evenIfDown: true });
    await injectFault({ kind: 'restart', atMs: cluster.nowMs, node });
    await choose((event) => event.kind === 'start' && isAt(event, node));
  };

  for (const node of cluster.nodes) {
    await choose((event) => event.kind === 'start' && isAt(event, node));
  }
  for (const { action } of steps) {
    if (action === undefined) continue;
    onStep?.(action);
    const atMs = cluster.nowMs;
    const isStart = action.kind === 'start' || action.kind === 'crash';
    if (!isStart && 'crashAfter' in action && action.crashAfter !== undefined)
      await crash(nodeOf(action), { afterEffects: action.crashAfter });
    switch (action.kind) {
      case 'deliver':
      case 'duplicate':
      case 'drop': {
        const { from, to } = action;
        const byHand = ({ deliver: undefined, duplicate: 'repeat', drop: 'drop' } as const)[
          action.kind
        ];
        const onLink = scheduler
          .pending()
          .filter(
            (event) =>
              event.kind === 'message' && isAt(event, to) && cluster.nodes[event.from] === from,
          );
        const message = mostLike(action.message, onLink);
        await choose((event) => event === message, byHand);
        break;
      }
      case 'timer':
        await waitForLongTimer(action.node, action.timer);
        await choose(
          (event) =>
            event.kind === 'timer' && isAt(event, action.node) && event.name === action.timer,
        );
        break;
      case 'request': {
        const planned = requests[Number(action.id.slice(1)) - 1];
        const { id } = cluster.request(action.node, planned?.request);
        await choose((event) => event.kind === 'request' && event.name === id);
        break;
      }
      case 'start':
        await restartNode(action.node, action.crashAfter);
        break;
      case 'crash':
        await crash(action.node);
        if (action.startsAgain) await restartNode(action.node, action.crashAfter);
        break;
      case 'cut':
        await injectFault({
          kind: 'partition',
          atMs,
          groups: action.partition.map((group) => [...group]),
        });
        break;
      case 'heal':
        await injectFault({ kind: 'heal', atMs });
        break;
      case 'tick':
        if (tickMs !== undefined) await cluster.runFor(tickMs);
    }
  }
}

/**
 * Finds an explored message among pending ones. A cluster has other times and random numbers than a search, so this may be the first
 * of the same kind that differs in the fewest fields.
 */
function mostLike(message: unknown, pending: readonly Pending[]): Pending | undefined {
  const text = JSON.stringify(message);
  const fields = new Set(text.split(','));
  const differences = ({ body }: Pending): number =>
    JSON.stringify(body)
      .split(',')
      .filter((field) => !fields.has(field)).length;
  return (
    pending.find(({ body }) => JSON.stringify(body) === text) ??
    pending
      .filter(({ body }) => nameOf(body) === nameOf(message))
      .sort((one, other) => differences(one) - differences(other))[0]
  );
}

/** In a `set` network a delivered message stays under way. A cluster uses it up, so each delivery but the last has to leave a copy. */
export function withCopies(steps: Steps): Steps {
  const delivered = steps.map(({ action }) =>
    action?.kind === 'deliver' ? JSON.stringify([action.from, action.to, action.message]) : '',
  );
  return steps.map((step, at) =>
    step.action?.kind === 'deliver' && delivered.includes(delivered[at] ?? '', at + 1)
      ? { action: { ...step.action, kind: 'duplicate' } }
      : step,
  );
}

function nodeOf(action: Extract<ClusterAction, { readonly crashAfter?: number }>): NodeId {
  return 'to' in action ? action.to : action.node;
}
