import type { Effects, NodeContext, NodeId } from '@netsplit/simulator';
import type { Intervention } from '../repair/intervention.ts';

interface HeldEffect {
  /** The receiver of a message. Empty for other effects. */
  readonly to: NodeId;
  perform(): void;
}

interface Holding {
  /** `send` includes the messages of a broadcast. */
  readonly held: readonly (keyof Effects)[];
  /** The held effects take place before each of these, and at the end of the handler. */
  readonly until?: readonly (keyof Effects)[];
  readonly order?: (one: HeldEffect, other: HeldEffect) => number;
}

/** Moves some effects of a node to a later place in the same handler. */
export function holdingBack(
  context: NodeContext,
  { held, until = [], order = () => 0 }: Holding,
): Intervention {
  const waiting: HeldEffect[] = [];
  const release = (): void => {
    for (const effect of waiting.splice(0).toSorted(order)) effect.perform();
  };
  const perform = (name: keyof Effects, args: unknown[]): void => {
    Reflect.apply(context[name], context, args);
  };
  const calls: Partial<Effects> = {};
  for (const name of held) {
    calls[name] = (...args: unknown[]) => {
      // The node may change a message after it has sent it.
      const copy = structuredClone(args);
      waiting.push({
        to: name === 'send' ? String(args[0]) : '',
        perform: () => perform(name, copy),
      });
    };
  }
  for (const name of until) {
    calls[name] = (...args: unknown[]) => {
      release();
      perform(name, args);
    };
  }
  if (held.includes('send')) {
    calls.broadcast = (message) => {
      for (const peer of context.peers) calls.send?.(peer, message);
    };
  }
  return { calls, afterHandler: release };
}
