import { Node } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf } from '../src/index.ts';

class Careless extends Node<never> {
  override onStart(): void {
    this.disk.write('term', 1);
    this.disk.write('old', undefined);
    this.disk.sync();
    this.disk.write('vote', 's2');
    this.setTimer('later', 7);
  }

  override onTimer(): void {
    try {
      this.disk.write('log', []);
    } catch {
      // The disk is full. No sync would have saved this write.
    }
  }
}

test.each([
  [{ atMs: 10, disk: 'synced' }, 's1 crashed; the write of vote was not synced, and is lost'],
  [{ atMs: 10, disk: 'kept' }, 's1 crashed'],
  [
    { atMs: 2, afterEffects: 0 },
    expect.stringMatching(/crashed after 0 effects; the write of vote was not synced/),
  ],
] as const)('a report names the writes that the crash %j loses', async (crash, said) => {
  const scene = labTest({
    id: 'A1',
    title: 'a vote is kept',
    reading: { work: 'waldo-1994', section: '§4.3' },
    run: async (subject) => {
      const cluster = subject.cluster({
        nodes: { s1: 'server' },
        faults: [
          { kind: 'disk-full', atMs: 5, forMs: 4, node: 's1' },
          { kind: 'crash', node: 's1', ...crash },
          // The node is down already, so this crash loses nothing.
          { kind: 'crash', atMs: 15, node: 's1' },
          { kind: 'restart', atMs: 20, node: 's1' },
        ],
      });
      await cluster.runFor(22);
      cluster.expect(false, 's1 has forgotten its vote');
    },
  });
  const [result] = await runTests({ tests: [scene], subject: subjectOf({ server: Careless }) });
  expect(result?.failure?.events.map(({ sentence }) => sentence)).toContainEqual(said);
  expect(result?.failure?.text).not.toMatch(/15 ms +s1 crashed/);
  expect(result?.failure?.text).toContain('wrote term = 1 and vote to disk, and deleted old');
});

test('a report names a write that one crash keeps and the next one loses', async () => {
  class Trusting extends Node<never> {
    override onStart(): void {
      if (this.disk.read('vote') === undefined) this.disk.write('vote', 's2');
    }
  }
  const scene = labTest({
    id: 'A1',
    title: 'a vote is kept',
    reading: { work: 'waldo-1994', section: '§4.3' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { s1: 'server' } });
      cluster.inject({ kind: 'crash', atMs: 5, node: 's1', forMs: 1, disk: 'kept' });
      cluster.inject({ kind: 'crash', atMs: 10, node: 's1', forMs: 1 });
      await cluster.runFor(12);
      cluster.expect(false, 's1 has forgotten its vote');
    },
  });
  const [result] = await runTests({ tests: [scene], subject: subjectOf({ server: Trusting }) });
  expect(result?.failure?.text).toMatch(/10 ms +s1 crashed; the write of vote was not synced/);
});
