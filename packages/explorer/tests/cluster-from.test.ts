import { hostNode, Node } from '@netsplit/simulator';
import { describe, expect, test } from 'vitest';
import { type ClusterState, exploreCluster, type ExploredCluster } from '../src/index.ts';

/** n1 sends three numbers at its start, and n2 adds them up. */
class Adder extends Node<number> {
  sum = 0;

  override onStart(): void {
    if (this.id === 'n1') for (const number of [1, 2, 4]) this.send('n2', number);
  }

  override onMessage(_from: string, number: number): void {
    this.sum += number;
  }
}

const cluster: ExploredCluster = {
  nodes: ['n1', 'n2'].map((id) => ({ id, create: (context) => hostNode(Adder, context) })),
  properties: [],
};

function stateWith(sum: number): ClusterState {
  const holds = ({ nodes }: ClusterState): boolean => nodes['n2']?.fields['sum'] === sum;
  const properties = [{ kind: 'sometimes', name: 'the sum', holds }] as const;
  const state = exploreCluster({ ...cluster, properties }).properties[0]?.run?.steps.at(-1)?.state;
  if (state === undefined) throw new Error(`no state has the sum ${sum}`);
  return state;
}

describe('a search from a state of another search', () => {
  test('finds only the states that follow it', () => {
    expect(exploreCluster(cluster).distinct).toBe(8);
    expect(exploreCluster({ ...cluster, from: { state: stateWith(1) } }).distinct).toBe(4);
  });

  test('delivers no dropped message', () => {
    const state = stateWith(1);
    const result = exploreCluster({
      ...cluster,
      from: { state, isDropped: ({ message }) => message === 2 },
    });
    expect(result.distinct).toBe(2);
    expect(state.messages).toHaveLength(2);
  });

  test('refuses a state that no search has reached', () => {
    const from = { state: { ...stateWith(1) } };
    expect(() => exploreCluster({ ...cluster, from })).toThrow(RangeError);
  });
});
