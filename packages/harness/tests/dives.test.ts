// An exploration of one's own goes on with dives when a limit has ended its breadth-first search.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Node, type NodeId } from '@netsplit/simulator';
import { expect, onTestFinished, test } from 'vitest';
import { clusterExploration, type Exploration, replay, runTests, subjectOf } from '../src/index.ts';

/** Each pair of nodes passes a number to and fro, up to 16. */
class Player extends Node<number, NodeId, number> {
  last = 0;

  override onRequest(_id: string, partner: NodeId): void {
    this.send(partner, 1);
  }

  override onMessage(from: NodeId, number: number): void {
    this.last = number;
    if (number < 16) this.send(from, number + 1);
  }
}

const PAIRS = ['a', 'b', 'c', 'd'];

function exploration(most: number, more: Partial<Exploration> = {}) {
  return clusterExploration({
    title: 'numbers stay small',
    violates: 'no number is too large',
    explore: {
      nodes: Object.fromEntries(PAIRS.flatMap((pair) => [1, 2].map((one) => [pair + one, 'node']))),
      requests: PAIRS.map((pair) => ({ node: `${pair}1`, request: `${pair}2` })),
      properties: [
        {
          kind: 'always',
          name: 'a1 stays small',
          holds: ({ nodes }) => Number(nodes['a1']?.fields['last']) <= most,
        },
      ],
      states: 2000,
      ...more,
    },
  });
}

const subject = subjectOf({ node: Player });

test('a violation beyond the reach of the breadth-first search fails, and its report lists just the steps that it needs', async () => {
  const traceDir = mkdtempSync(join(tmpdir(), 'netsplit-dives-'));
  onTestFinished(() => rmSync(traceDir, { recursive: true }));
  const tests = [exploration(15)];
  const [result] = await runTests({ tests, subject, traceDir });
  expect(result?.failure?.text).toMatch(/^exploration failed: numbers stay small/);
  expect(result?.failure?.events).toHaveLength(17);
  const trace = readFileSync(result?.failure?.traceFile ?? '', 'utf8');
  const events = trace.slice(trace.indexOf('\n'));
  expect(events.match(/"kind":"message"/g)).toHaveLength(16);
  expect(events.match(/"kind":"request"/g)).toHaveLength(1);
  expect(await replay(trace, subject, { tests })).toMatchObject({ kind: 'same' });
});

test('a run that ends without its goal fails, too', async () => {
  const goal: Exploration['properties'][number] = {
    kind: 'eventually',
    name: 'a1 gets 18',
    holds: ({ nodes }) => nodes['a1']?.fields['last'] === 18,
  };
  const [result] = await runTests({ tests: [exploration(16, { properties: [goal] })], subject });
  expect(result?.failure?.text).toContain('here a run ends');
});

test('right code passes, and the result says how far both searches came', async () => {
  const [result] = await runTests({ tests: [exploration(16)], subject, twice: true });
  expect(result).toMatchObject({
    status: 'passed',
    explored: { complete: false, states: 2000, steps: 12, dived: 2000 },
  });
});

test('dives that reach all states are a proof', async () => {
  const tests = [exploration(16, { states: undefined })];
  const [result] = await runTests({ tests, subject, twice: false });
  expect(result?.explored).toEqual({ complete: true, states: 18 ** 4 });
});

test("a lab's test does not dive", async () => {
  const ofLab = subjectOf({ node: Player }, { lab: 'a-lab' });
  const [result] = await runTests({ tests: [exploration(15)], subject: ofLab });
  expect(result?.status).toBe('passed');
  expect(result?.explored?.dived).toBeUndefined();
});
