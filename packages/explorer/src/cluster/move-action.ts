import type { NodeId } from '@netsplit/simulator';
import type { ClusterAction, ExploredCluster } from './cluster.ts';
import type { Move } from './successors.ts';
import type { Transitions } from './transitions.ts';

/** The action that a move stands for, with its random draws and the crash inside its handler. */
export function actionOf(
  move: Move,
  cluster: ExploredCluster,
  transitions: Transitions,
): ClusterAction {
  const action = plainActionOf(move, cluster, transitions);
  const { choices = [], crashAfter } = move.outcome ?? {};
  if (choices.length > 0) Object.assign(action, { choices });
  if (crashAfter !== undefined) Object.assign(action, { crashAfter });
  return action;
}

function plainActionOf(
  { kind, at, event: part }: Move,
  { nodes, faults }: ExploredCluster,
  transitions: Transitions,
): ClusterAction {
  const node = nodes[at]?.id as NodeId;
  if (kind === 'heal' || kind === 'tick') return { kind };
  if (kind === 'cut') return { kind, partition: faults?.partitions?.[at] ?? [] };
  if (kind === 'start' || kind === 'crash') return { kind, node };
  if (kind === 'restart') return { kind: 'crash', node, startsAgain: true };
  const event = transitions.event(part);
  if (event.kind === 'timer') return { kind: 'timer', node, timer: event.name };
  if (event.kind === 'request') {
    return { kind: 'request', node, id: event.id, request: event.request };
  }
  const envelope = transitions.envelope(part);
  if (kind === 'lose at a cut') return { ...envelope, kind: 'deliver', lost: 'cut' };
  if (kind === 'lose at a crashed node') return { ...envelope, kind: 'deliver', lost: 'down' };
  return { ...envelope, kind: kind as 'deliver' | 'duplicate' | 'drop' };
}
