// The state of one node in a search, and how a handler or a crash changes it.

import {
  dataOfFields,
  type EffectRecord,
  type HostedNode,
  type NodeId,
  type RequestId,
  type TimerName,
} from '@netsplit/simulator';
import type { RecordingContext } from './recording-context.ts';

/** The complete state of one node, as plain data of this realm. */
export interface NodeState {
  readonly at: number;
  readonly isUp: boolean;
  readonly fields: Readonly<Record<string, unknown>>;
  readonly timers: ReadonlySet<TimerName>;
  readonly disk: ReadonlyMap<string, unknown>;
  readonly synced: ReadonlyMap<string, unknown>;
  readonly asked: readonly RequestId[];
  readonly answered: readonly RequestId[];
  readonly failed?: string;
}

/** An event at one node. */
export type NodeEvent =
  | { readonly kind: 'start' }
  | {
      readonly kind: 'message';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly message: unknown;
    }
  | { readonly kind: 'timer'; readonly name: TimerName }
  | { readonly kind: 'request'; readonly id: RequestId; readonly request: unknown };

/** One run of a handler. */
export interface Run {
  readonly context: RecordingContext;
  readonly event: NodeEvent;
  readonly asked: readonly RequestId[];
  hosted: HostedNode | undefined;
  failed: string | undefined;
}

/** The node after the first `effects`. Its fields are those at the end of the handler. */
export function applied(before: NodeState, run: Run, effects: readonly EffectRecord[]): NodeState {
  const timers = new Set(before.timers);
  const disk = new Map(before.disk);
  let { synced } = before;
  const answered = [...before.answered];
  if (run.event.kind === 'timer') timers.delete(run.event.name);
  for (const effect of effects) {
    if (effect.do === 'timer') timers.add(effect.name);
    else if (effect.do === 'cancel') timers.delete(effect.name);
    else if (effect.do === 'respond') answered.push(effect.id);
    else if (effect.do === 'sync') synced = new Map(disk);
    else if (effect.do === 'write') {
      if (effect.value === undefined) disk.delete(effect.key);
      else disk.set(effect.key, effect.value);
    }
  }
  return {
    at: before.at,
    isUp: true,
    fields: dataOfFields(run.hosted?.fields ?? {}),
    // A node cannot see in which order it set its timers.
    timers: timers.size > 1 ? new Set([...timers].sort()) : timers,
    disk,
    synced,
    asked: run.asked,
    answered,
    ...(run.failed === undefined ? {} : { failed: run.failed }),
  };
}

export function down(state: NodeState, disk: 'synced' | 'kept' | 'wiped'): NodeState {
  const left = disk === 'kept' ? state.disk : disk === 'synced' ? state.synced : new Map();
  return {
    ...blank(state.at),
    disk: left,
    synced: disk === 'kept' ? state.synced : left,
    asked: state.asked,
    answered: state.answered,
  };
}

export function blank(at: number): NodeState {
  const disk = new Map<string, unknown>();
  return {
    at,
    isUp: false,
    fields: {},
    timers: new Set(),
    disk,
    synced: disk,
    asked: [],
    answered: [],
  };
}
