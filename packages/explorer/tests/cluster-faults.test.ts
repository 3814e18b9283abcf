import { hostNode, Node, type NodeClass, type NodeId } from '@netsplit/simulator';
import { assert, describe, expect, test } from 'vitest';
import {
  exploreCluster,
  SpaceFailure,
  type ClusterResult,
  type ClusterState,
  type ExploredCluster,
} from '../src/index.ts';
import { paxos } from '../clusters/paxos.ts';

type Ping = 'ping' | 'pong';

/** n1 sends a ping at its start. Nodes answer a ping. */
class Pinger extends Node<Ping> {
  pings = 0;
  pongs = 0;

  override onStart(): void {
    if (this.id === 'n1') this.send('n2', 'ping');
  }

  override onMessage(from: NodeId, message: Ping): void {
    if (message === 'pong') this.pongs += 1;
    else {
      this.pings += 1;
      this.send(from, 'pong');
    }
  }
}

function cluster(
  nodeClass: NodeClass,
  options: Partial<ExploredCluster> = {},
  ids: readonly NodeId[] = ['n1', 'n2'],
): ExploredCluster {
  return {
    nodes: ids.map((id) => ({ id, create: (context) => hostNode(nodeClass, context) })),
    properties: [],
    ...options,
  };
}

const fields = (state: ClusterState, node: NodeId): Readonly<Record<string, unknown>> =>
  state.nodes[node]?.fields ?? {};

/** The steps of the counterexample to the first property. */
function steps(result: ClusterResult): (string | undefined)[] {
  return (result.properties[0]?.run?.steps ?? []).map(({ label }) => label);
}

const always = (
  name: string,
  holds: (state: ClusterState) => boolean | string,
): Pick<ExploredCluster, 'properties'> => ({ properties: [{ kind: 'always', name, holds }] });

describe('a cluster without faults', () => {
  test('has a single run if its events cannot be reordered', () => {
    const result = exploreCluster(cluster(Pinger));
    expect(result).toMatchObject({ distinct: 3, generated: 3, depth: 3, complete: true });
  });

  test('has only as many losses, duplicates and crashes as allowed', () => {
    const sizes = [{}, { drops: 1 }, { duplicates: 1 }, { crashes: 1 }].map(
      (faults) => exploreCluster(cluster(Pinger, { faults })).distinct,
    );
    expect(sizes[0]).toBe(3);
    for (const size of sizes.slice(1)) expect(size).toBeGreaterThan(3);
  });
});

describe('a function that limits the search', () => {
  const pongs = always('nobody answers', (state) => fields(state, 'n1')['pongs'] === 0);

  test('can drop irrelevant messages', () => {
    const result = exploreCluster(
      cluster(Pinger, { isLost: ({ message }) => message === 'pong', ...pongs }),
    );
    expect(result).toMatchObject({ complete: true, distinct: 2 });
    expect(result.properties[0]?.verdict).toBe('holds');
  });

  test('can select steps by the previous state', () => {
    const result = exploreCluster(
      cluster(Pinger, {
        faults: { crashes: 2 },
        allows: (action, state) =>
          action.kind === 'crash'
            ? action.node === 'n2' && fields(state, 'n2')['pings'] === 1
            : action.kind !== 'deliver' || action.message === 'ping',
        ...pongs,
      }),
    );
    expect(result).toMatchObject({ complete: true });
    expect(result.properties[0]?.verdict).toBe('holds');
    expect(result.distinct).toBe(4);
  });

  test('sees the crash inside a handler', () => {
    const faults = { crashes: 1, insideHandlers: true };
    const allows: ExploredCluster['allows'] = (action) => !('crashAfter' in action);
    const count = (more: Partial<ExploredCluster>) =>
      exploreCluster(cluster(Pinger, more)).generated;
    const between = count({ faults: { crashes: 1 }, messages: 2, countsNoOps: true });
    expect(count({ faults, messages: 2, countsNoOps: true })).toBeGreaterThan(between);
    expect(count({ faults, messages: 2, countsNoOps: true, allows })).toBe(between);
  });

  test('can advance the clock by a given time', () => {
    class Watch extends Node<never> {
      sawMs = 0;
      override onStart(): void {
        this.setTimer('look', 1);
      }
      override onTimer(): void {
        this.sawMs = this.now();
      }
    }
    const late = always('early', (state) => fields(state, 'n1')['sawMs'] !== 500);
    const result = exploreCluster(cluster(Watch, { ticks: 1, tickMs: 500, ...late }, ['n1']));
    expect(result.properties[0]?.verdict).toBe('violated');
  });
});

test('a search refuses to go on from one that has left out deliveries which it needs', () => {
  const goal = { name: 'anything', holds: () => true };
  const from = (more: Partial<ExploredCluster>) => {
    const first = cluster(Pinger, { properties: [{ kind: 'sometimes', ...goal }], ...more });
    const start = exploreCluster(first).properties[0]?.run?.steps[0];
    assert(start);
    return { state: start.state };
  };
  const properties = [{ kind: 'eventually', ...goal }] as const;
  expect(() => exploreCluster(cluster(Pinger, { from: from({}), properties }))).toThrow(
    'give countsNoOps: true to the first search',
  );
  const later = cluster(Pinger, { from: from({ countsNoOps: true }), properties });
  expect(exploreCluster(later).complete).toBe(true);
});

describe('a fault', () => {
  test('of loss is in the shortest counterexample, with a description', () => {
    const result = exploreCluster(
      cluster(Pinger, {
        faults: { drops: 1 },
        properties: [
          {
            kind: 'eventually',
            name: 'the ping is answered',
            holds: (state) => fields(state, 'n1')['pongs'] === 1,
          },
        ],
      }),
    );
    expect(result.properties[0]).toMatchObject({ verdict: 'violated' });
    expect(steps(result)).toEqual([undefined, 'n2 does not get ping from n1: it is lost']);
  });

  test('of duplication delivers a message twice', () => {
    const result = exploreCluster(
      cluster(Pinger, {
        faults: { duplicates: 1 },
        ...always('one ping', (state) => Number(fields(state, 'n2')['pings'] ?? 0) < 2),
      }),
    );
    expect(steps(result)).toEqual([
      undefined,
      'n2 gets ping from n1; a copy stays under way',
      'n2 gets ping from n1',
    ]);
  });

  test('of the network separates its sides until it heals', () => {
    const split = { partitions: [[['n1'], ['n2']]], splits: 1 };
    const result = exploreCluster(
      cluster(Pinger, {
        faults: split,
        ...always('no pong without a ping', (state) =>
          fields(state, 'n1')['pongs'] === 1 ? fields(state, 'n2')['pings'] === 1 : true,
        ),
      }),
    );
    expect(result.properties[0]?.verdict).toBe('holds');
    const lost = exploreCluster(
      cluster(Pinger, {
        faults: split,
        ...always(
          'nothing is lost',
          ({ messages, ...state }) =>
            messages.length > 0 || fields({ messages, ...state }, 'n1')['pongs'] === 1,
        ),
      }),
    );
    expect(steps(lost)).toEqual([
      undefined,
      'the network splits: n1 | n2',
      'n2 does not get ping from n1: the link is cut',
    ]);
  });

  test('of a node with an immediate restart is a single step, and keeps synced writes', () => {
    class Counter extends Node<'more'> {
      count = 0;
      override onStart(): void {
        this.count = Number(this.disk.read('count') ?? 0);
        if (this.id === 'n1') this.send('n2', 'more');
      }
      override onMessage(): void {
        this.count += 1;
        this.disk.write('count', this.count);
        this.disk.sync();
      }
    }
    const late = exploreCluster(cluster(Counter, { faults: { crashes: 1 } }));
    const result = exploreCluster(
      cluster(Counter, {
        faults: { crashes: 1, restarts: 'at once' },
        ...always('n2 counts one', (state) => Number(fields(state, 'n2')['count']) < 2),
      }),
    );
    expect(steps(result)).toEqual([
      undefined,
      'n2 gets more from n1',
      'n1 crashes, and restarts',
      'n2 gets more from n1',
    ]);
    expect(result.distinct).toBeLessThan(late.distinct);
  });

  test('inside a handler keeps earlier effects, and drops later ones', () => {
    class Saving extends Node<'save' | 'saved'> {
      saved = false;
      override onStart(): void {
        if (this.id === 'n1') this.send('n2', 'save');
        else this.saved = this.disk.read('saved') === true;
      }
      override onMessage(from: NodeId, message: 'save' | 'saved'): void {
        if (message === 'saved') {
          this.saved = true;
          return;
        }
        // The mistake: it answers before the write is safe.
        this.send(from, 'saved');
        this.disk.write('saved', true);
        this.disk.sync();
        this.saved = true;
      }
    }
    const believed = always('what n1 believes is safe', (state) => {
      const n2 = state.nodes['n2'];
      return fields(state, 'n1')['saved'] !== true || n2?.disk['saved'] === true;
    });
    const faults = { crashes: 1 };
    expect(exploreCluster(cluster(Saving, { faults, ...believed })).properties[0]?.verdict).toBe(
      'holds',
    );
    const inside = exploreCluster(
      cluster(Saving, { faults: { ...faults, insideHandlers: true }, ...believed }),
    );
    expect(steps(inside)).toEqual([
      undefined,
      'n2 gets save from n1, and crashes after 1 effect',
      'n1 gets saved from n2',
    ]);
  });

  test('of a node loses its fields and timers, and keeps its disk', () => {
    class Counter extends Node<never> {
      lives = 0;
      override onStart(): void {
        this.lives = 1 + ((this.disk.read('lives') as number | undefined) ?? 0);
        this.disk.write('lives', this.lives);
        this.disk.sync();
        this.setTimer('tick', 10);
      }
    }
    const found = (disk: 'synced' | 'wiped'): number =>
      exploreCluster(
        cluster(
          Counter,
          {
            timers: 0,
            faults: { crashes: 2, disk },
            ...always('it lives', (state) => Number(fields(state, 'n1')['lives'] ?? 0) < 3),
          },
          ['n1'],
        ),
      ).properties[0]?.verdict === 'violated'
        ? 3
        : 1;
    expect([found('synced'), found('wiped')]).toEqual([3, 1]);
  });
});

describe('the input of a node', () => {
  test('includes every possible random number', () => {
    class Dice extends Node<never> {
      rolls: number[] = [];
      override onTimer(): void {
        this.rolls.push(this.random.integer(1, 2), this.random.integer(1, 2));
      }
      override onStart(): void {
        this.setTimer('roll', 1);
      }
    }
    const result = exploreCluster(cluster(Dice, { draws: [0, 0.5] }, ['n1']));
    // One state before the roll, and one after each of four results.
    expect(result).toMatchObject({ distinct: 5, generated: 5 });
    expect(() => exploreCluster(cluster(Dice, {}, ['n1']))).toThrow(SpaceFailure);
  });

  test('includes its timers, except idle ones', () => {
    class Sleeper extends Node<never> {
      woken: string[] = [];
      override onTimer(name: string): void {
        this.woken.push(name);
      }
      override onStart(): void {
        this.setTimer('wake', 1);
        this.setTimer('resend', 1);
      }
    }
    const distinct = (idleTimers: string[]): number =>
      exploreCluster(cluster(Sleeper, { idleTimers }, ['n1'])).distinct;
    expect([distinct([]), distinct(['resend']), distinct(['wake', 'resend'])]).toEqual([5, 2, 1]);
  });

  test('cannot include random numbers without draws, even if the node catches the error', () => {
    class Careless extends Node<never> {
      override onStart(): void {
        try {
          this.random.integer(1, 6);
        } catch {
          // The node’s code, or another realm, may wrap the error.
        }
      }
    }
    expect(() => exploreCluster(cluster(Careless, {}, ['n1']))).toThrow(/n1 draws a random number/);
  });

  test('includes a clock that advances a limited number of times', () => {
    class Watch extends Node<never> {
      saw: number[] = [];
      override onStart(): void {
        this.setTimer('look', 1);
      }
      override onTimer(): void {
        this.saw.push(this.now());
        if (this.saw.length < 2) this.setTimer('look', 1);
      }
    }
    const seen = new Set<string>();
    exploreCluster(
      cluster(
        Watch,
        {
          ticks: 1,
          ...always('look', (state) => {
            const saw = fields(state, 'n1')['saw'] as number[];
            if (saw.length === 2) seen.add(saw.join(' '));
            return true;
          }),
        },
        ['n1'],
      ),
    );
    expect([...seen].sort()).toEqual(['0 0', '0 1', '1 1']);
  });

  test('includes clients’ requests, ordered per node and in any order between nodes', () => {
    class Register extends Node<never, number, number> {
      value = 0;
      override onRequest(id: string, value: number): void {
        this.respond(id, this.value);
        this.value = value;
      }
    }
    const result = exploreCluster(
      cluster(
        Register,
        {
          requests: [
            { node: 'n1', request: 1 },
            { node: 'n1', request: 2 },
          ],
          ...always('history', (state) => {
            const events = state.histories['n1'] ?? [];
            return (
              events.length < 4 || events.map(({ kind }) => kind).join() === 'begin,end,begin,end'
            );
          }),
        },
        ['n1'],
      ),
    );
    expect(result).toMatchObject({ distinct: 3, complete: true });
    expect(result.properties[0]?.verdict).toBe('holds');
  });
});

describe('a node', () => {
  test('that throws is a counterexample', () => {
    class Fragile extends Node<'boom'> {
      override onStart(): void {
        if (this.id === 'n1') this.send('n2', 'boom');
      }
      override onMessage(): void {
        throw new Error('not prepared for this');
      }
    }
    const { properties } = exploreCluster(cluster(Fragile));
    expect(properties[0]).toMatchObject({
      name: 'no handler throws',
      verdict: 'violated',
      why: 'n2 failed: not prepared for this',
    });
  });

  test('that is not deterministic is found if every handler runs twice', () => {
    let calls = 0;
    class Forgetful extends Node<Ping> {
      seen = 0;
      override onStart(): void {
        if (this.id === 'n1') this.send('n2', 'ping');
      }
      override onMessage(): void {
        calls += 1;
        this.seen = calls;
      }
    }
    expect(() => exploreCluster(cluster(Forgetful, { isCheckedTwice: true }))).toThrow(
      /n2 behaved differently/,
    );
  });

  test('with Maps and Sets has one state regardless of their order, unless the order is kept', () => {
    class Hearing extends Node<string> {
      heard = new Set<string>();
      override onStart(): void {
        if (this.id !== 'n1') this.send('n1', this.id);
      }
      override onMessage(from: NodeId): void {
        this.heard.add(from);
      }
    }
    const result = exploreCluster(cluster(Hearing, {}, ['n1', 'n2', 'n3', 'n4']));
    // Any subset of the three messages has arrived.
    expect(result).toMatchObject({ distinct: 8, hasMergedOrders: true });
    const inOrder = exploreCluster(
      cluster(Hearing, { keepsOrder: true }, ['n1', 'n2', 'n3', 'n4']),
    );
    // Any sequence of them has arrived.
    expect(inOrder.distinct).toBe(1 + 3 + 6 + 6);
    expect(inOrder).not.toHaveProperty('hasMergedOrders');
  });
});

test('the search finds the same states without cached transitions', () => {
  const size = { servers: 3, clients: 1 };
  const faults = { drops: 1, crashes: 1, insideHandlers: true };
  const run = (options: Partial<ExploredCluster>): object => {
    const { distinct, generated, depth } = exploreCluster(paxos(size, options), { states: 3000 });
    return { distinct, generated, depth };
  };
  for (const network of ['multiset', 'fifo', 'set'] as const) {
    expect(run({ network, isMemoised: false })).toEqual(run({ network }));
    expect(run({ network, faults, isMemoised: false })).toEqual(run({ network, faults }));
  }
});

test('the search reports that it omitted states with too many messages', () => {
  class Flood extends Node<number> {
    override onStart(): void {
      this.setTimer('more', 1);
    }
    override onTimer(): void {
      this.broadcast(1);
      this.setTimer('more', 1);
    }
  }
  const result = exploreCluster(cluster(Flood, { messages: 3, ...always('few', () => true) }));
  expect(result).toMatchObject({ complete: false, bound: 'messages' });
  expect(result.properties[0]?.verdict).toBe('unknown');
});

describe('a property', () => {
  test('gets the same read-only view for equal nodes', () => {
    const seen = new Set<unknown>();
    exploreCluster(
      cluster(Pinger, {
        ...always('look', ({ nodes }) => {
          seen.add(nodes['n1']);
          return true;
        }),
      }),
    );
    // n1 has one state until the pong arrives.
    expect(seen.size).toBe(2);
    const meddling = always('meddle', ({ histories }) => {
      (histories['n1'] as unknown[]).push('more');
      return true;
    });
    expect(() => exploreCluster(cluster(Pinger, meddling))).toThrow(SpaceFailure);
    expect(() => exploreCluster(cluster(Pinger, meddling))).toThrow(/“meddle” throws TypeError/);
  });
});
