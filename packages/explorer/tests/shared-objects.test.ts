// A search copies a node before each event. The copy must act as the node would.
import { hostNode, Node, type NodeClass } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { type ClusterState, exploreCluster } from '../src/index.ts';

abstract class Worker extends Node<never> {
  isDone = false;

  override onStart(): void {
    this.setTimer('work', 1);
  }
}

class TwoNames extends Worker {
  current = { acks: new Set<string>() };
  queue = [this.current];

  override onTimer(): void {
    this.current.acks.add('n2');
    this.isDone = this.queue[0]?.acks.size === 1;
  }
}

class ObjectAsKey extends Worker {
  job = { name: 'a' };
  open = new Set([this.job]);

  override onTimer(): void {
    this.isDone = this.open.delete(this.job);
  }
}

const IDLE = Object.freeze({ kind: 'idle', waitsFor: Object.freeze([]) });

class Constant extends Worker {
  phase = IDLE;

  override onTimer(): void {
    this.isDone = this.phase === IDLE;
  }
}

/** The search runs the handler twice, so a list that both copies share would get two items. */
class FrozenShell extends Worker {
  box = Object.freeze({ items: [] as number[], names: Object.freeze(new Set<number>()) });

  override onTimer(): void {
    const { items, names } = this.box;
    this.isDone = items.push(1) === 1 && names.add(names.size).size === 1;
  }
}

class Waiting {
  next(): Waiting {
    return new Ready();
  }
}

class Ready extends Waiting {}

/** The first timer changes nothing but the class of a field. */
class Phases extends Worker {
  phase = new Waiting();

  override onTimer(): void {
    this.isDone = this.phase instanceof Ready;
    this.phase = this.phase.next();
    this.setTimer('work', 1);
  }
}

test.each<[string, NodeClass]>([
  ['one object in two fields', TwoNames],
  ['an object as a member of a Set', ObjectAsKey],
  ['a constant that is compared with ===', Constant],
  ['a frozen object whose parts change', FrozenShell],
  ['instances that differ only in their class', Phases],
])('a node with %s acts in a search as in a run', (_, type) => {
  const holds = ({ nodes }: ClusterState): boolean => nodes['n1']?.fields['isDone'] === true;
  const { properties } = exploreCluster({
    nodes: [{ id: 'n1', create: (context) => hostNode(type, context) }],
    timers: 2,
    properties: [{ kind: 'sometimes', name: 'done', holds }],
  });
  expect(properties[0]?.verdict).toBe('holds');
});
