// Checks of effects before they happen. The kernel uses them, and so does a host that runs a node
// elsewhere and has to throw at the calling line.

import type { NodeId, RequestId } from './names.ts';

/** A node asked for an invalid effect. Thrown at the calling line. */
export class EffectRefused extends Error {
  override readonly name = 'EffectRefused';
}

/** Checks the arguments of `setTimer`. @throws {EffectRefused} */
export function expectTimer(name: unknown, delayMs: unknown): void {
  if (typeof name !== 'string') throw new EffectRefused('a timer needs a name: a string');
  if (typeof delayMs !== 'number' || !(delayMs >= 0) || delayMs === Infinity) {
    throw new EffectRefused(
      `setTimer('${name}', ${String(delayMs)}): give a delay in milliseconds, 0 or more`,
    );
  }
}

/** Checks the kind of an output. @throws {EffectRefused} */
export function expectOutputKind(kind: unknown): void {
  if (typeof kind !== 'string') throw new EffectRefused('an output needs a kind: a string');
}

/** Checks the key of a write. @throws {EffectRefused} */
export function expectDiskKey(key: unknown): void {
  if (typeof key !== 'string') throw new EffectRefused('disk.write(): the key is a string');
}

/** The error for a message to a node that does not exist. */
export function unknownReceiver(to: unknown, cluster: Iterable<NodeId>): EffectRefused {
  return new EffectRefused(
    `send('${String(to)}', …): there is no such node. The cluster has ${[...cluster].join(', ')}`,
  );
}

/** The error for an answer to a request that this node never got. */
export function neverAsked(id: unknown, node: NodeId): EffectRefused {
  const shown = typeof id === 'string' ? `'${id}'` : String(id);
  return new EffectRefused(
    `respond(${shown}): no client asked ${node} this. The id is the one that onRequest was given. To answer a message of another node, use send`,
  );
}

/** The error for a second answer to a request. */
export function answeredAlready(id: RequestId): EffectRefused {
  return new EffectRefused(
    `respond('${id}'): this request was answered already. Forget a request once it is answered`,
  );
}

/** The error for an effect of a node whose handler is not running. */
export function notNow(node: NodeId): EffectRefused {
  return new EffectRefused(
    `${node} can act only while its own handler runs: something kept it and called it later`,
  );
}
