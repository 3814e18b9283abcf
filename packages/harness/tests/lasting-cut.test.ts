// A test may keep a link blocked. The report of a stall must not ask for another copy of a message on that link.
import type { Fault } from '@netsplit/simulator';
import { Node } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf, type FailureReport } from '../src/index.ts';

const GUIDE = 'The advice of the test.';

/** n1 greets n2 once. The others tick, so that the run goes on. */
class Greeter extends Node<{ kind: string }> {
  override onStart(): void {
    if (this.id === 'n1') this.send('n2', { kind: 'hello' });
    else this.onTimer();
  }
  override onTimer(): void {
    this.setTimer('tick', 50);
  }
}

/** The greeting is lost in a partition. Then the network heals, and another fault begins. */
async function stallWith(fault: object): Promise<FailureReport | undefined> {
  const waits = labTest({
    id: 'A1',
    title: 'the work gets done',
    reading: { work: 'saltzer-1984', section: '1' },
    guide: GUIDE,
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'greeter', n2: 'greeter', n3: 'greeter' } });
      cluster.partition(['n1'], ['n2'], ['n3']);
      await cluster.runFor(100);
      cluster.heal();
      cluster.inject({ ...fault, atMs: 101 } as Fault);
      await cluster.runUntil(() => false, { withinMs: 1000, what: 'the work is done' });
    },
  });
  const [result] = await runTests({ tests: [waits], subject: subjectOf({ greeter: Greeter }) });
  return result?.failure;
}

const DROP = { kind: 'rule', verdict: 'drop' };
const LINK = { kind: 'link', from: 'n1', to: 'n2' };

test.each([
  { kind: 'partition', groups: [['n3'], ['n1', 'n2']] },
  { ...DROP, to: 'n3' },
  { ...DROP, message: 'goodbye' },
  { ...DROP, nth: 1 },
  { ...DROP, forMs: 100 },
  { ...LINK, lossProbability: 0.5 },
  { kind: 'hold', links: [['n2', 'n1']] },
])('a stall blames a lost message if a copy could arrive despite %j', async (fault) => {
  expect((await stallWith(fault))?.advice).toContain('Let it send the message again');
});

test.each([
  { kind: 'partition', groups: [['n2'], ['n1', 'n3']] },
  { ...DROP, to: 'n2' },
  { ...DROP, message: 'hello' },
  { ...LINK, lossProbability: 1 },
  { kind: 'hold', nodes: ['n2'] },
  { kind: 'hold', links: [['n1', 'n2']] },
])('a stall does not blame a lost message if %j stops every copy', async (fault) => {
  expect((await stallWith(fault))?.advice).toBe(`General advice for this test: ${GUIDE}`);
});
