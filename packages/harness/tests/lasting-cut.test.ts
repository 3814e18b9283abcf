// A test may keep a link cut. The report of a stall must not ask for another copy of a message on that link.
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

/** The greeting is lost in a partition. Then the network heals, and one node is cut off for good. */
async function stallWithout(alone: string): Promise<FailureReport | undefined> {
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
      cluster.partition(
        [alone],
        cluster.nodes.filter((node) => node !== alone),
      );
      await cluster.runUntil(() => false, { withinMs: 1000, what: 'the work is done' });
    },
  });
  const [result] = await runTests({ tests: [waits], subject: subjectOf({ greeter: Greeter }) });
  return result?.failure;
}

test('a stall blames a lost message whose link works again', async () => {
  expect((await stallWithout('n3'))?.advice).toContain('Let it send the message again');
});

test('a stall does not blame a lost message whose link is still cut', async () => {
  expect((await stallWithout('n2'))?.advice).toBe(`General advice for this test: ${GUIDE}`);
});
