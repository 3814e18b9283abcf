// Watches or changes the nodes of the code under test from outside, without a change of their source.

import type { NodeContext, NodeFactory } from '@netsplit/simulator';
import type { HostedNode } from '@netsplit/simulator/host';
import { withMembers } from '../cluster/with-members.ts';
import type { Hosting } from '../contract/hosting.ts';

/** A node from one start to its next crash. */
export interface Life {
  /** The intervention does not replace the calls of this context. */
  readonly context: NodeContext;
  /** Timer → its length in ms, while it runs. */
  readonly timers: ReadonlyMap<string, number>;
  readonly fields: () => Record<string, unknown>;
  readonly former?: Life | undefined;
}

/** Replaces some calls and handlers of one life. */
export interface Intervention {
  readonly calls?: Partial<NodeContext>;
  start?(handle: () => void): void;
  timer?(handle: () => void, name: string, delayMs: number): void;
  /** Runs at the end of each handler that does not throw. */
  afterHandler?(): void;
}

/** The same code, with an intervention in each life of each node. */
export function withIntervention(
  code: Hosting,
  intervene: (life: Life, role: string) => Intervention,
): Hosting {
  return {
    ...code,
    factory: (role) => {
      // A cluster asks for one factory for each node.
      const create = code.factory(role);
      let former: Life | undefined;
      return (context) => {
        const { node, life } = hosted(create, { context, former, timers: new Map() }, (one) =>
          intervene(one, role),
        );
        former = life;
        return node;
      };
    },
  };
}

function hosted(
  create: NodeFactory,
  from: Omit<Life, 'fields'>,
  intervene: (life: Life) => Intervention,
): { readonly node: HostedNode; readonly life: Life } {
  const timers = new Map(from.timers);
  const context = withMembers(from.context, {
    setTimer: (name, delayMs) => {
      from.context.setTimer(name, delayMs);
      timers.set(name, delayMs);
    },
    cancelTimer: (name) => {
      from.context.cancelTimer(name);
      timers.delete(name);
    },
  });
  const life: Life = { context, timers, former: from.former, fields: () => inner.fields };
  const { calls = {}, start = unchanged, timer = unchanged, afterHandler } = intervene(life);
  const inner = create(withMembers(context, calls));
  const node = withMembers(inner, {
    start: () => {
      start(() => inner.start());
      afterHandler?.();
    },
    message: (sender, message) => {
      inner.message(sender, message);
      afterHandler?.();
    },
    request: (id, request) => {
      inner.request(id, request);
      afterHandler?.();
    },
    timer: (name) => {
      const delayMs = timers.get(name) ?? 0;
      timers.delete(name);
      timer(() => inner.timer(name), name, delayMs);
      afterHandler?.();
    },
    copy: (other) => hosted((own) => inner.copy(own), { context: other, timers }, intervene).node,
  });
  return { node, life };
}

function unchanged(handle: () => void): void {
  handle();
}
