import { Node, type NodeId } from '@netsplit/simulator';
import { describe, expect, test } from 'vitest';
import {
  type Allows,
  type Exploration,
  runTests,
  stagedSearch,
  type Stages,
  subjectOf,
} from '../src/index.ts';

type State = Parameters<Allows>[1];

/** Calls at its start, and once more when its timer fires. */
class Caller extends Node<string> {
  override onStart(): void {
    this.send('s1', 'call');
    this.setTimer('again', 1);
  }

  override onTimer(): void {
    this.send('s1', 'call');
  }
}

/** Says how many calls it has heard. */
class Counter extends Node<string, never, never, { heard: number }> {
  calls = 0;

  override onMessage(_from: NodeId): void {
    this.calls += 1;
    this.output('heard', this.calls);
  }
}

const anyStep: Allows = () => true;
const noTimer: Allows = ({ kind }) => kind !== 'timer';

function heard({ histories }: State): number {
  return histories['s1']?.length ?? 0;
}

function fewerThan(calls: number): Exploration['properties'][number] {
  return {
    kind: 'always',
    name: `s1 hears fewer than ${calls} calls`,
    holds: (state) => heard(state) < calls || `s1 heard ${heard(state)}`,
  };
}

async function resultOf(
  properties: Exploration['properties'],
  stages: (stages: Stages) => void,
  states?: number,
) {
  const staged = stagedSearch({
    id: 'T1',
    title: 'a client calls',
    reading: { work: 'lamport-1978', section: 'x' },
    violates: 'the rule',
    explore: { nodes: { c1: 'client', s1: 'server' }, outputs: ['heard'], states: 20, properties },
    stages,
  });
  const subject = subjectOf({ client: Caller, server: Counter });
  const [result] = await runTests({ tests: [staged], subject, states });
  return result;
}

describe('a stage that drops messages', () => {
  test('lets none of them arrive', async () => {
    const result = await resultOf([fewerThan(1)], (stages) => {
      stages.drop(() => true);
      stages.explore(20, noTimer);
    });
    expect(result).toMatchObject({ status: 'passed', explored: { complete: true } });
  });

  test('keeps the others', async () => {
    const result = await resultOf([fewerThan(1)], (stages) => {
      stages.drop(({ to }) => to !== 's1');
      stages.explore(20, noTimer);
    });
    expect(result?.status).toBe('failed');
  });

  test('lets the same message arrive when a node sends it again', async () => {
    const result = await resultOf([fewerThan(3)], (stages) => {
      stages.reach('s1 hears a call', noTimer, (state) => heard(state) === 1);
      stages.drop(() => true);
      stages.explore(20, anyStep);
    });
    // The sentence would have a note if the cluster did not come to the same state.
    expect(result?.failure?.violation.sentence).toBe('s1 heard 3');
  });

  test('keeps them dropped in all later stages', async () => {
    const result = await resultOf([fewerThan(1)], (stages) => {
      stages.drop(() => true);
      stages.drop(() => false);
      stages.settle(anyStep);
      stages.explore(20, noTimer);
    });
    expect(result?.status).toBe('passed');
  });
});

describe('a wide search with a limit of steps', () => {
  const afterOneCall = (steps: number, states: number) => (stages: Stages) => {
    stages.reach('s1 hears a call', noTimer, (state) => heard(state) === 1);
    stages.explore({ steps, states }, noTimer);
  };

  test('tries all runs of that length, also with more states than the test has', async () => {
    expect((await resultOf([fewerThan(31)], afterOneCall(30, 100)))?.status).toBe('failed');
    expect(await resultOf([fewerThan(32)], afterOneCall(30, 100))).toMatchObject({
      status: 'passed',
      explored: { steps: 30, complete: false },
    });
  });

  test('reports fewer steps if its states run out', async () => {
    expect((await resultOf([], afterOneCall(30, 10)))?.explored?.steps).toBeLessThan(10);
  });

  test('goes further if the run asks for a number of states', async () => {
    expect((await resultOf([fewerThan(40)], afterOneCall(3, 10), 100))?.status).toBe('failed');
  });
});

test('a property that is added on the way holds only the later stages to its rule', async () => {
  const result = await resultOf([], (stages) => {
    stages.reach('s1 hears four calls', noTimer, (state) => heard(state) === 4);
    stages.alsoCheck(fewerThan(2));
    stages.explore(20, anyStep);
  });
  expect(result?.failure?.violation.sentence).toBe('s1 heard 4');
});

describe('a stage that is one endless run', () => {
  const endless = (stages: (stages: Stages) => void, states?: number) =>
    runTests({
      tests: [
        stagedSearch({
          id: 'T1',
          title: 'a server hears copies of one call',
          reading: { work: 'lamport-1978', section: 'x' },
          violates: 'the rule',
          explore: {
            nodes: { c1: 'client', s1: 'server' },
            outputs: ['heard'],
            properties: [],
            states: 1000,
          },
          stages,
        }),
      ],
      subject: subjectOf({ client: Caller, server: Counter }),
      twice: false,
      states,
    });

  test('looks for its goal for 100 steps', async () => {
    let most = 0;
    await endless((stages) =>
      stages.reach('never', noTimer, (state) => (most = Math.max(most, heard(state))) < 0),
    );
    expect(most).toBe(100);
  });

  test('says that it has tried only 100 steps', async () => {
    const [result] = await endless((stages) => void stages.explore(1000, noTimer));
    expect(result?.explored).toMatchObject({ complete: false, steps: 100 });
  });

  test('goes further with more states of the user', async () => {
    const [result] = await endless((stages) => void stages.explore(1000, noTimer), 300);
    expect(result?.explored?.steps).toBeGreaterThan(250);
  });
});
