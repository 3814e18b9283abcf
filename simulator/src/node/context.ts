import type { NodeId, RequestId, TimerName } from './names.ts';

/**
 * The effects that a node's code can have, in the order of its calls. All arguments are plain data.
 *
 * The kernel implements them for nodes in its own process. A host that runs a node elsewhere collects
 * them as data ({@link EffectRecord}) and hands them to `commit`.
 */
export interface Effects {
  /** Sends `message` to one node. The message is a JSON value and is copied now. */
  send(to: NodeId, message: unknown): void;
  /** Sends `message` to every other node, in the cluster's order. */
  broadcast(message: unknown): void;
  /**
   * Sets the timer `name` to fire after `delayMs` on this node's clock. Replaces a pending timer of
   * that name.
   */
  setTimer(name: TimerName, delayMs: number): void;
  /** Cancels a pending timer. Does nothing if there is none of that name. */
  cancelTimer(name: TimerName): void;
  /** Answers the client's request `id`. Only one answer is allowed. */
  respond(id: RequestId, response: unknown): void;
  /** Publishes an output of a kind that the lab's contract names. */
  output(kind: string, data: unknown): void;
  /** Adds a note to the trace. It has no other effect. */
  note(text: string): void;
  /** Text that the node's code printed through `console`. */
  log(text: string): void;
  /**
   * Writes a key of the node's disk; `undefined` deletes it. A crash may lose the write until it is
   * synced.
   */
  write(key: string, value: unknown): void;
  /** Syncs the disk. Later effects and events of this node wait until all earlier writes are safe. */
  sync(): void;
}

/**
 * Effects, and everything that a node may read: its name, its clock, its random numbers and its disk.
 */
export interface NodeContext extends Effects {
  readonly id: NodeId;
  /** All other nodes of the cluster, in the cluster's order. */
  readonly peers: readonly NodeId[];
  /** All nodes of the cluster, this one included. Where it is present, all nodes share one list. */
  readonly cluster?: readonly NodeId[];
  /** This node's own clock, in virtual milliseconds. */
  now(): number;
  /** The same clock without its offset and its jumps. It still drifts. Only the kernel's own process has it. */
  monotonicNow?(): number;
  /** The next random number of this node's own stream: an integer from 0 to 2^32 - 1. */
  draw(): number;
  /** A copy of the value under `key`, unsynced writes included. `undefined` if there is none. */
  read(key: string): unknown;
  /** The disk's keys, in the order in which they were first written. */
  keys(): string[];
  /**
   * The values that the running handler may read. A host in another process can then send them all at
   * once. This does not count as reading them. Absent where the run records reads.
   *
   * @param draws the number of random numbers to include
   */
  foresee?(draws: number): Foresight;
}

/** Values that a handler may read, known before it runs. */
export interface Foresight {
  readonly nowMs: number;
  /** The results of the next calls of `draw`. */
  readonly draws: readonly number[];
  /** Every write fails, so the host has to ask the kernel about each. */
  readonly isDiskFull: boolean;
}

/** An effect as plain data, for another process or a trace. */
export type EffectRecord =
  | { readonly do: 'send'; readonly to: NodeId; readonly message: unknown }
  | { readonly do: 'broadcast'; readonly message: unknown }
  | { readonly do: 'timer'; readonly name: TimerName; readonly delayMs: number }
  | { readonly do: 'cancel'; readonly name: TimerName }
  | { readonly do: 'respond'; readonly id: RequestId; readonly response: unknown }
  | { readonly do: 'output'; readonly kind: string; readonly data: unknown }
  | { readonly do: 'note'; readonly text: string }
  | { readonly do: 'log'; readonly text: string }
  | { readonly do: 'write'; readonly key: string; readonly value?: unknown }
  | { readonly do: 'sync' };

/** Performs a recorded effect, such as one of a node that runs in another process. */
export function perform(effect: EffectRecord, effects: Effects): void {
  switch (effect.do) {
    case 'send':
      return effects.send(effect.to, effect.message);
    case 'broadcast':
      return effects.broadcast(effect.message);
    case 'timer':
      return effects.setTimer(effect.name, effect.delayMs);
    case 'cancel':
      return effects.cancelTimer(effect.name);
    case 'respond':
      return effects.respond(effect.id, effect.response);
    case 'output':
      return effects.output(effect.kind, effect.data);
    case 'note':
      return effects.note(effect.text);
    case 'log':
      return effects.log(effect.text);
    case 'write':
      return effects.write(effect.key, effect.value);
    case 'sync':
      return effects.sync();
  }
}
