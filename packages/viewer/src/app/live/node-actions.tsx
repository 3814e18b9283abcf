import type { Fault } from '@netsplit/simulator/trace';
import type { NodeView } from '../../live/protocol.ts';
import { activeFaults } from '../../model/fault-spans.ts';
import type { Session } from '../session.ts';
import type { LiveSession } from './live-session.ts';

const LABELS = { crash: 'Crash', restart: 'Restart', pause: 'Pause', resume: 'Resume' };

interface NodeActionsProps {
  readonly session: Session;
  readonly live: LiveSession;
  readonly nodes: readonly NodeView[];
}

/** The buttons that crash, restart, pause and resume each node. */
export function NodeActions({ session, live, nodes }: NodeActionsProps) {
  const here = session.event.value?.node;
  const faults = activeFaults(session.model.value?.faults ?? [], session.cursor.value);
  return (
    <div class="node-row" role="group" aria-label="Nodes">
      {nodes.map(({ id, isUp }) => (
        <span key={id} class={`node-chip ${isUp ? '' : 'down'} ${id === here ? 'here' : ''}`}>
          <b>{id}</b>
          {actionsOn(id, isUp, faults).map((kind) => (
            <button
              type="button"
              key={kind}
              aria-label={`${LABELS[kind]} ${id}`}
              onClick={() => live.choose({ do: 'fault', fault: { kind, atMs: 0, node: id } })}
            >
              {kind}
            </button>
          ))}
        </span>
      ))}
    </div>
  );
}

/** `resume` ends every lasting fault of a node, such as a lie or a slow disk. */
function actionsOn(node: string, isUp: boolean, faults: readonly Fault[]): (keyof typeof LABELS)[] {
  const own = faults.filter((fault) => 'node' in fault && fault.node === node);
  const first = isUp ? 'crash' : 'restart';
  if (own.some(({ kind }) => kind === 'pause')) return [first, 'resume'];
  if (!isUp) return [first];
  return own.length > 0 ? [first, 'pause', 'resume'] : [first, 'pause'];
}
