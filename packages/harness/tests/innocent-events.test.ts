// A report must not point to an event that has nothing to do with the failure.

import { Node } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf } from '../src/index.ts';

class Echo extends Node<never, string, string> {
  override onRequest(id: string, text: string): void {
    this.respond(id, text);
  }
}

test.each([
  ['n2 did not hear of #3', true],
  ['n2 did not hear of n1#3', false],
])('"%s" names event 3: %s', async (sentence, isListed) => {
  const failing = labTest({
    id: 'A1',
    title: 'news spreads',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { other: 'echo', n2: 'echo' } });
      cluster.request('other', 'a');
      const asked = cluster.request('n2', 'b', { atMs: 5 });
      await cluster.runFor(10);
      cluster.expect(false, sentence, asked);
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ echo: Echo }) });
  expect(/^ +#3 /m.test(result?.failure?.text ?? '')).toBe(isListed);
});
