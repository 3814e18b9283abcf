import { type Fault, hostNode, Node } from '@netsplit/simulator';
import { expect, it } from 'vitest';
import { diskAfter, nodesWithDisks } from '../src/model/disk-contents.ts';
import { RunModel } from '../src/model/run-model.ts';
import { gossip, TraceLines, traceOf } from './trace-lines.ts';

/** Writes, deletes and syncs at random, and reads its whole disk when it starts. */
class Writer extends Node<never> {
  found = '';

  override onStart(): void {
    const entries = this.disk.keys().map((key) => {
      try {
        return [key, this.disk.read(key)];
      } catch {
        return [key, 'unreadable'];
      }
    });
    this.found = JSON.stringify(entries);
    this.setTimer('write', 3);
  }

  override onTimer(): void {
    this.disk.write(`k${this.random.integer(1, 9)}`, this.now());
    if (this.random.integer(1, 3) === 1) this.disk.sync();
    if (this.random.integer(1, 3) === 1) this.disk.delete(`k${this.random.integer(1, 9)}`);
    this.setTimer('write', 3);
  }
}

it.each(['kept', 'synced', 'torn', 'reordered', 'wiped'] as const)(
  'shows what a node reads after a crash that leaves its disk %s',
  (disk) => {
    const moments = [{}, { afterEffects: 2 }, { afterWrite: 'k' }];
    const crashes = Array.from({ length: 30 }, (_, at): Fault => ({
      kind: 'crash',
      atMs: 20 + 31 * at,
      node: 'n1',
      forMs: 2,
      disk,
      ...moments[at % 3],
    }));
    const trace = traceOf(
      gossip(600, {
        nodes: [{ id: 'n1', create: (context) => hostNode(Writer, context) }],
        faults: [...crashes, { kind: 'disk-slow', atMs: 400, node: 'n1', syncMs: 4 }],
      }),
    );
    const starts = trace.events.filter(({ kind }) => kind === 'start');
    expect(starts).toHaveLength(31);
    for (const { n } of starts) {
      const found = new Map(
        JSON.parse(trace.stateAt(n).get('n1')?.['found'] as string) as [string, unknown][],
      );
      for (const { key, value, state } of diskAfter(trace, 'n1', n)) {
        if (state !== 'damaged' && state !== 'unknown') expect(value).toEqual(found.get(key));
        found.delete(key);
      }
      expect([...found]).toEqual([]);
    }
  },
);

it('marks a write until its sync has ended', () => {
  const effects = [
    { do: 'write', key: 'term', value: 2 },
    { do: 'sync', i: 0 },
  ];
  const trace = new TraceLines(['n1', 'n2'])
    .event({ node: 'n1', kind: 'start', incarnation: 0, effects })
    .event({ node: 'n1', kind: 'sync' })
    .read();
  expect([1, 2].map((n) => diskAfter(trace, 'n1', n)[0]?.state)).toEqual(['not synced', 'synced']);
  expect([...nodesWithDisks(new RunModel(trace))]).toEqual(['n1']);
});
