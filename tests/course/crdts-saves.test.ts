// A replica may save a change with several syncs, if no crash between them does harm.

import { expect, it } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';

const SAVES = [
  ['B19', 'state-replica.ts', "this.disk.write('state', this.state);"],
  ['C11', 'deltas.ts', "this.disk.write('replica',"],
  ['D9', 'handoff-counter.ts', "this.disk.write('state', this.state);"],
  ['F8', 'todo-device.ts', "this.disk.write('log', log);"],
] as const;

it.for(SAVES)('crdts accepts a further sync before the save in %s', async ([id, file, save]) => {
  const countsSaves: Edit = [
    file,
    save,
    "this.disk.write('saves', (this.disk.read('saves') ?? 0) + 1); this.disk.sync(); $&",
  ];
  expect(sentencesOf(await failuresWith('crdts', [countsSaves], id))).toEqual([]);
});

const OLD_STATE = "(this.disk.read('state') ?? this.type().empty())";

const HALVES: readonly (readonly [id: string, edit: Edit])[] = [
  [
    'B19',
    [
      'state-replica.ts',
      "this.disk.write('state', this.state);",
      `this.disk.write('state', { ...this.state, upTo: ${OLD_STATE}.upTo }); this.disk.sync(); $&`,
    ],
  ],
  [
    'D9',
    [
      'handoff-counter.ts',
      "this.disk.write('state', this.state);",
      "this.disk.write('state', { ...this.state, slots: this.disk.read('state')?.slots ?? [] }); this.disk.sync(); $&",
    ],
  ],
  [
    'F8',
    [
      'todo-device.ts',
      "this.disk.write('log', log);",
      `if (this.id !== PRIMARY) {
        this.disk.write('log', { ...log, committed: this.disk.read('log')?.committed ?? [] });
        this.disk.sync();
      } $&`,
    ],
  ],
];

it.for(HALVES)('crdts names a crash between two syncs in %s', async ([id, edit]) => {
  const { sentence, advice } = await findingWith('crdts', [edit], id);
  expect(sentence).toMatch(
    /crashed after a sync in #\d+, and your code saves a change with several/,
  );
  expect(advice).toContain('and then sync once');
});
