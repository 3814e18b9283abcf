// Mistakes of designs that the reference does not have: dots by element, ranges of dots, numbered starts, and heads as labels.

import { expect, it } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

/** Each start has a number, and numbers its deltas anew. */
const EPOCHS: readonly Edit[] = [
  ['deltas.ts', 'sequence = 0;', '$& epoch = 0;'],
  [
    'deltas.ts',
    'this.sequence = saved?.sequence ?? 0;',
    `this.sequence = saved ? 1 : 0;
     this.epoch = (this.disk.read('epoch') ?? 0) + 1;
     this.disk.write('epoch', this.epoch); this.disk.sync();`,
  ],
  ['deltas.ts', "{ kind: 'Delta',", '$& epoch: this.epoch,'],
  ['deltas.ts', "{ kind: 'Ack',", '$& epoch: message.epoch,'],
  ['deltas.ts', "if (message.kind === 'Ack') {", '$& if (message.epoch !== this.epoch) return;'],
];

/** A label names only the writes that no other write has seen. */
const HEADS: readonly Edit[] = [
  ['todo-device.ts', 'time, update }', 'time, update, past: this.version() }'],
  ['todo-device.ts', 'label: this.version()', 'label: versionOf(this.heads())'],
  [
    'todo-device.ts',
    'private tasks()',
    `heads() {
       const all = [...this.log.committed, ...this.log.tentative];
       return all.filter(({ device, time }) => !all.some(({ past }) => past[device] >= time));
     } $&`,
  ],
];

const STUCK_EPOCH: Edit = ['deltas.ts', "(this.disk.read('epoch') ?? 0) + 1", 'Math.min($&, 2)'];

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'a removed dot that stays beside a living one',
    'B18',
    /each dot by itself/,
    [
      'dot-store.ts',
      '!hasRemoved(other, entry)',
      'one.entries.some((twin) => twin.item === entry.item && !hasRemoved(other, twin))',
    ],
  ],
  [
    'a context that ends at a removed dot',
    'C2',
    /must not shorten/,
    ['dot-store.ts', 'if (dot.number === next)', 'if (dot.number <= next)'],
  ],
  [
    'an acknowledgement with the epoch of its sender',
    'C15',
    /d1 restarted.*repeats/,
    ...EPOCHS,
    ['deltas.ts', 'epoch: message.epoch', 'epoch: this.epoch'],
  ],
  [
    'an epoch that only an own update saves',
    'C24',
    /In #\d+, d1 got a reply of d2/,
    ...EPOCHS,
    ['deltas.ts', "this.disk.write('epoch', this.epoch);", ''],
    ['deltas.ts', 'this.take(setDelta', "this.disk.write('epoch', this.epoch); $&"],
  ],
  ['an epoch that grows only once', 'C24', /every start/, ...EPOCHS, STUCK_EPOCH],
  [
    'an acknowledgement of an earlier epoch',
    'C5',
    /In #\d+, d1 got a reply of d2/,
    ...EPOCHS.slice(0, -1),
  ],
  [
    'a label with one of two heads',
    'F19',
    /concurrent writes/,
    ...HEADS,
    ['todo-device.ts', 'this.heads()', '$&.slice(-1)'],
  ],
];

it('accepts numbered starts, and heads as labels', async () => {
  const failures = await failuresWith('crdts', [...EPOCHS, ...HEADS], 'C5 C15 C24 F5 F19');
  expect(sentencesOf(failures)).toEqual([]);
});

it.for(MISTAKES)('crdts reports %s in %s', async ([, id, said, ...edits]) => {
  const [failure] = await failuresWith('crdts', edits, id);
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});

it('does not blame the timer of a silent replica if that timer still fires', async () => {
  const [failure] = await failuresWith(
    'crdts',
    [['deltas.ts', 'missing <= 0', 'missing <= 9']],
    'C4',
  );
  expect(failure?.violation.sentence).toContain('although a timer of it still fires');
  expect(failure?.advice).not.toContain('timer');
});
