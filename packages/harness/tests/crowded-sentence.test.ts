import { Node } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf } from '../src/index.ts';

/** Counts its ticks four times over, and changes its vote at the fifth. */
class Ticker extends Node<never> {
  one = 0;
  two = 0;
  three = 0;
  four = 0;
  hard = { vote: 'none' };
  override onStart(): void {
    this.setTimer('tick', 10);
  }
  override onTimer(): void {
    this.four = this.three = this.two = ++this.one;
    if (this.one === 5) this.hard.vote = 'n2';
    if (this.one < 6) this.setTimer('tick', 10);
  }
}

async function sentences(said: string): Promise<readonly string[]> {
  const fails = labTest({
    id: 'A1',
    title: 'nobody votes',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'node' } });
      await cluster.runFor(100);
      cluster.expect(false, said);
    },
  });
  const [result] = await runTests({ tests: [fails], subject: subjectOf({ node: Ticker }) });
  return result?.failure?.events.map(({ sentence }) => sentence) ?? [];
}

test('a report shows a rare change in place of a counter', async () => {
  expect((await sentences('n1 is wrong')).at(-2)).toMatch(/hard\.vote none → n2, 2 more/);
});

test('a report shows all changes of an event that the failure names', async () => {
  expect((await sentences('n1 is wrong since #6')).at(-2)).toMatch(
    /three 4 → 5, four 4 → 5, hard\.vote none → n2$/,
  );
});
