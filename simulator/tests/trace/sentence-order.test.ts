import { expect, test } from 'vitest';
import { Node, readTrace, sentence, TraceText, TraceWriter } from '../../src/index.ts';
import { scene } from '../cluster.ts';

class Voter extends Node<{ kind: 'vote' }, string, string> {
  override onRequest(id: string, calls: string): void {
    for (const call of calls.split(' ')) {
      if (call === 'write') this.disk.write('term', 1);
      if (call === 'sync') this.disk.sync();
      if (call === 'send') this.send('n2', { kind: 'vote' });
      if (call === 'respond') this.respond(id, 'ok');
    }
  }

  override onMessage(): void {}
}

test.each([
  ['write sync send', 'wrote term = 1 to disk; sent vote to n2'],
  ['write sync send sync', 'wrote term = 1 to disk; sent vote to n2'],
  ['send write sync', 'sent vote to n2; wrote term = 1 to disk'],
  ['write send sync', 'wrote term = 1 to disk; sent vote to n2; then synced the disk'],
  ['write respond sync', 'wrote term = 1 to disk; answered r1: ok; then synced the disk'],
])('the sentence of "%s" keeps the order of saving and sending', (calls, expected) => {
  const text = new TraceText();
  const { simulation } = scene(['n1', 'n2'], Voter, { record: new TraceWriter(text) });
  simulation.request('n1', calls, { atMs: 1 });
  simulation.runFor(100);
  simulation.close();
  const { trace } = readTrace(text.toString());
  const told = trace?.events
    .filter(({ kind }) => kind === 'request')
    .map((event) => sentence(event, trace).split('as r1; ')[1]);
  expect(told).toEqual([expected]);
});
