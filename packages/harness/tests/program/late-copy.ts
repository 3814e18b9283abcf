// A program whose exploration finds a copy that is counted twice. CODE chooses how the receiver has changed since.
import { Node } from '@netsplit/simulator';
import { clusterExploration, runTestProgram, subjectOf } from '../../src/index.ts';

const code = process.env['CODE'] ?? '';

class Sender extends Node<{ kind: string; note?: string }> {
  override onStart(): void {
    const kind = code === 'renamed' ? 'plus' : 'add';
    this.send('r1', { kind, ...(code === 'longer' && { note: 'new' }) });
  }
}

class Receiver extends Node<{ kind: string }> {
  count = 0;

  override onMessage(): void {
    this.count = code === 'mended' ? 1 : this.count + 1;
  }
}

const exploration = clusterExploration({
  title: 'a copy is not counted',
  violates: 'a message counts once',
  explore: {
    nodes: { s1: 'sender', r1: 'receiver' },
    faults: { duplicates: 1 },
    states: Number(process.env['STATES'] ?? 100),
    properties: [
      {
        kind: 'always',
        name: 'at most one',
        holds: ({ nodes }) => Number(nodes['r1']?.fields['count']) <= 1,
      },
    ],
  },
});

await runTestProgram({
  tests: [exploration],
  subject: subjectOf({ sender: Sender, receiver: Receiver }),
  traceDir: process.env['TRACES'],
});
