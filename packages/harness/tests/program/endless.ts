// A program with an exploration that no search can finish. MOST is the largest count that its property allows.
import { Node } from '@netsplit/simulator';
import { clusterExploration, runTestProgram, subjectOf } from '../../src/index.ts';

class Counter extends Node<never> {
  count = 0;

  override onStart(): void {
    this.setTimer('count', 1);
  }

  override onTimer(): void {
    this.count += 1;
    this.onStart();
  }
}

const exploration = clusterExploration({
  title: 'the count stays small',
  violates: 'no count is too large',
  explore: {
    nodes: { n1: 'node' },
    states: 50,
    properties: [
      {
        kind: 'always',
        name: 'small',
        holds: ({ nodes }) => Number(nodes['n1']?.fields['count']) <= Number(process.env['MOST']),
      },
    ],
  },
});

await runTestProgram({
  tests: [exploration],
  subject: subjectOf({ node: Counter }),
  traceDir: process.env['TRACES'],
});
