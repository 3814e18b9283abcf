// Tests of raft for a follower that crashes between two writes, while it stores entries.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith } from './edited-reference.ts';

/** Each message has all entries that its receiver has not acknowledged. */
const REPEATS_ENTRIES: Edit[] = [
  ['replication.ts', 'if (!progress.isProbing) progress.nextIndex += entries.length;', ''],
  ['replication.ts', 'progress.isProbing ? 1 : Infinity', 'Infinity'],
];

const beforeTheEntries = (code: string): Edit => [
  'follower.ts',
  'if (firstNew === -1) return;',
  `$& ${code}`,
];

test('C12 accepts a follower that writes a deletion and its entries as two records', async () => {
  const deletes =
    "remember(step, { kind: 'append', after: prevLogIndex + firstNew, entries: [] });";
  expect(
    await failuresWith('raft', [...REPEATS_ENTRIES, beforeTheEntries(deletes)], 'C12'),
  ).toEqual([]);
});

test('C12 rejects a follower that deletes acknowledged entries to write them again', async () => {
  const rewrites = `
    remember(step, { kind: 'append', after: prevLogIndex, entries: [] });
    remember(step, { kind: 'append', after: prevLogIndex, entries: entries.slice(0, firstNew) });`;
  const found = await findingWith('raft', [...REPEATS_ENTRIES, beforeTheEntries(rewrites)], 'C12');
  expect(found.sentence).toMatch(/just after a write .* now says that its log ends at index/);
  expect(found.advice).toMatch(/Never delete an entry to write it again/);
});

test('C12 rejects a follower that saves its commit index before the entries that it covers', async () => {
  const edits: Edit[] = [
    [
      'follower.ts',
      '  appendNew(step, request);',
      `const index = Math.min(request.leaderCommit, request.prevLogIndex + request.entries.length);
       if (index > state.commitIndex) step.records.push({ kind: 'commit', index }); $&`,
    ],
    [
      'server.ts',
      "this.step((step) => step.effects.push({ kind: 'election timer' }));",
      `$& const saved = records.findLast(({ kind }) => kind === 'commit')?.index ?? 0;
       this.state.commitIndex = Math.min(saved, lastIndex(this.state.log));
       this.step(applyCommitted);`,
    ],
    ['server.ts', 'import { takeSnapshot }', "import { applyCommitted } from './commit.ts'; $&"],
  ];
  const found = await findingWith('raft', edits, 'C12');
  expect(found.sentence).toMatch(/After its restart it applied x ← lost/);
  expect(found.advice).toMatch(/write it after the entries that it covers/);
});
