import { Node } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf } from '../src/index.ts';

/** Counts its ticks three times over, and changes its vote at the fifth. */
class Ticker extends Node<never> {
  one = 0;
  two = 0;
  three = 0;
  hard = { vote: 'none' };
  override onStart(): void {
    this.setTimer('tick', 10);
  }
  override onTimer(): void {
    this.three = this.two = ++this.one;
    if (this.one === 5) this.hard.vote = 'n2';
    else this.setTimer('tick', 10);
  }
}

test('a report shows a rare change in place of a counter', async () => {
  const fails = labTest({
    id: 'A1',
    title: 'nobody votes',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'node' } });
      await cluster.runFor(100);
      cluster.expect(false, 'n1 is wrong');
    },
  });
  const [result] = await runTests({ tests: [fails], subject: subjectOf({ node: Ticker }) });
  expect(result?.failure?.events.at(-1)?.sentence).toMatch(/hard\.vote none → n2, 1 more/);
});
