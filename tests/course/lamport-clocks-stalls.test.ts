// Reports of lab lamport-clocks that tell apart mistakes with the same symptom.

import { expect, test } from 'vitest';
import { failuresWith, sentencesOf, type Edit } from './edited-reference.ts';

const LAB = 'lamport-clocks';
const LEAVE = 'this.inside = false;';
const RECEIVE = 'for (const channels of this.recordings.values())';
const withMethod = (method: string): Edit => [
  'contender.ts',
  'override onRequest',
  `${method} override onRequest`,
];

test.each<readonly [id: string, says: string, edit: Edit]>([
  [
    'C1',
    'has no timer that would send it again',
    withMethod('resend(to) { super.resend(to); this.cancelTimer(`link: resend to ${to}`); }'),
  ],
  [
    'C2',
    'Look at rule 5 after a release too',
    ['contender.ts', 'this.removeFirstOf(from);', 'this.removeFirstOf(from); return;'],
  ],
  ['C2', 'no new request of any process', ['contender.ts', 'this.removeFirstOf(from);', '']],
  ['C3', 'forgotten what it had heard', ['contender.ts', LEAVE, `${LEAVE} this.heard.clear();`]],
  [
    'C3',
    'seems to be gone from the queue',
    [
      'contender.ts',
      'this.respond(',
      'this.queue = this.queue.filter(({ process }) => process !== this.id); this.respond(',
    ],
  ],
  [
    'D6',
    'counts that broadcast too',
    ['causal-process.ts', 'transmitToAll({ vector,', 'transmitToAll({ vector: this.delivered,'],
  ],
  [
    'D6',
    'stopped looking too soon',
    [
      'causal-process.ts',
      'this.deliver(delivered);',
      'this.deliver(delivered); if (delivered.from !== from) break;',
    ],
  ],
  [
    'G5',
    'not only to the latest',
    ['branch.ts', RECEIVE, 'for (const channels of [...this.recordings.values()].slice(-1))'],
  ],
  [
    'G5',
    'seem to share one list',
    ['branch.ts', '[peer, []]', '[peer, [...this.recordings.values()].at(-1)?.get(peer) ?? []]'],
  ],
])('%s says: %s', async (id, says, edit) => {
  const [failure] = await failuresWith(LAB, [edit], id);
  expect(failure?.text.replaceAll(/\s+/g, ' ')).toContain(says);
});

test('C13 passes links with the longest first pause that part B allows', async () => {
  const slow = withMethod(
    "setTimer(name, ms) { super.setTimer(name, name.startsWith('link: resend') ? 400 : ms); }",
  );
  expect(sentencesOf(await failuresWith(LAB, [slow], 'C13'))).toEqual([]);
});
