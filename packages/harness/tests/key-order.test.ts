import { Node, type NodeId } from '@netsplit/simulator';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  clusterExploration,
  type Exploration,
  runTests,
  stagedSearch,
  subjectOf,
} from '../src/index.ts';

/** Sends its name to the server. */
class Asker extends Node<string> {
  override onStart(): void {
    this.send('s1', this.id);
  }
}

/** Keeps its queue in a Set, so two of its states differ only in their order. Its timer serves the first. */
class Queue extends Node<string, never, never, { first: string; served: string }> {
  waiting = new Set<NodeId>();

  override onMessage(from: NodeId): void {
    if (this.waiting.has(from)) return;
    this.waiting.add(from);
    if (this.waiting.size === 1) this.output('first', from);
    else this.setTimer('serve', 1);
  }

  override onTimer(): void {
    this.output('served', this.choose([...this.waiting]));
  }

  protected choose(waiting: NodeId[]): NodeId {
    return waiting[0] ?? '';
  }
}

type State = Parameters<Exploration['properties'][number]['holds']>[0];

const said = ({ histories }: State): unknown[] =>
  (histories['s1'] ?? []).map((event) => event.kind === 'output' && event.data);

class Stack extends Queue {
  protected override choose(waiting: NodeId[]): NodeId {
    return waiting[1] ?? '';
  }
}

const NODES = { c1: 'client', c2: 'client', s1: 'server' };
const anyStep = (): boolean => true;

const inOneStage: typeof clusterExploration = (spec) =>
  stagedSearch({ ...spec, stages: (stages) => void stages.explore(1000, anyStep) });

async function resultOf(
  explore: Pick<Exploration, 'outputs' | 'properties'> & Partial<Exploration>,
  server = Queue,
  makeTest = clusterExploration,
) {
  const exhaustive = makeTest({
    id: 'T1',
    title: 'two clients queue',
    reading: { work: 'lamport-1978', section: 'x' },
    violates: 'the rule',
    explore: { nodes: NODES, ...explore },
  });
  const subject = subjectOf({ client: Asker, server });
  const [result] = await runTests({ tests: [exhaustive], subject });
  return result;
}

const FIRST_COME: Pick<Exploration, 'outputs' | 'properties'> = {
  outputs: ['first', 'served'],
  properties: [
    {
      kind: 'always',
      name: 'the first to ask is served first',
      holds: (state) => new Set(said(state)).size <= 1 || `it said ${said(state).join(', ')}`,
    },
  ],
};

describe('an exhaustive test of code that depends on the order of a Set', () => {
  test('passes right code', async () => {
    expect(await resultOf(FIRST_COME)).toMatchObject({
      status: 'passed',
      explored: { complete: true },
    });
  });

  test('fails wrong code with a run that happens', async () => {
    const result = await resultOf(FIRST_COME, Stack);
    expect(result?.failure?.violation.sentence).toBe('it said c1, c2');
  });

  test('passes right code with any limit of states', async () => {
    const nodes = { c1: 'client', c2: 'client', c3: 'client', c4: 'client', s1: 'server' };
    for (let states = 1; states <= 40; states++) {
      expect((await resultOf({ ...FIRST_COME, nodes, states }))?.failure?.text).toBeUndefined();
    }
  });

  test('passes right code and fails wrong code if the search has stages', async () => {
    expect((await resultOf(FIRST_COME, Queue, inOneStage))?.failure?.text).toBeUndefined();
    const wrong = await resultOf(FIRST_COME, Stack, inOneStage);
    expect(wrong?.failure?.violation.sentence).toBe('it said c1, c2');
  });

  test('does not pass unseen if a stage steers along a run that cannot happen', async () => {
    class Calling extends Queue {
      override onTimer(): void {
        this.send(this.choose([...this.waiting]), 'your turn');
      }
    }
    class Called extends Asker {
      isCalled = false;
      override onMessage(): void {
        this.isCalled = true;
      }
    }
    const impossible = 'c2 asks first, and c1 is called';
    const staged = stagedSearch({
      id: 'T1',
      title: 'two clients queue',
      reading: { work: 'lamport-1978', section: 'x' },
      violates: 'the rule',
      explore: { nodes: NODES, outputs: ['first'], properties: [] },
      stages: (stages) => {
        const isCalled = (state: State): boolean => state.nodes['c1']?.fields['isCalled'] === true;
        stages.reach(impossible, anyStep, (state) => said(state)[0] === 'c2' && isCalled(state));
        stages.explore(1000, anyStep);
      },
    });
    const subject = subjectOf({ client: Called, server: Calling });
    const [result] = await runTests({ tests: [staged], subject });
    expect(result?.failure?.violation.sentence).toBe(`this happened in no run: ${impossible}`);
  });

  test.each(['c1', 'c2'])('finds the run in which %s is served', async (client) => {
    const holds = (state: State): boolean => !said(state).includes(client);
    const result = await resultOf({
      outputs: ['served'],
      properties: [{ kind: 'always', name: `${client} is never served`, holds }],
    });
    expect(result?.status).toBe('failed');
  });
});

describe('an exhaustive test whose orders of keys are many more than its states', () => {
  const explore = {
    nodes: { c1: 'client', c2: 'client', c3: 'client', c4: 'client', c5: 'client', s1: 'server' },
    outputs: [],
    properties: [
      {
        kind: 'always',
        name: 'c5 is not served',
        holds: ({ nodes }: State) => nodes['s1']?.fields['served'] !== 'c5',
      },
    ],
  } as const;
  class Full extends Queue {
    served = '';
    override onMessage(from: NodeId): void {
      if (this.waiting.add(from).size === 5) this.setTimer('serve', 1);
    }
    override onTimer(): void {
      this.served = this.choose([...this.waiting]);
    }
  }

  test('finds a mistake that needs another order', async () => {
    expect(await resultOf(explore, Full)).toMatchObject({ status: 'failed' });
  });

  test('is no proof if its limit ends the search of all orders', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const properties = [{ kind: 'always', name: 'all is well', holds: () => true }] as const;
    expect(await resultOf({ ...explore, properties, states: 100 }, Full)).toMatchObject({
      status: 'passed',
      explored: { complete: false },
    });
    expect(warn.mock.calls.join()).toContain('give keepsOrder: false');
  });

  test('is a proof for one order if its author says that no other matters', async () => {
    expect(await resultOf({ ...explore, states: 100, keepsOrder: false }, Full)).toMatchObject({
      explored: { complete: true },
    });
  });
});
