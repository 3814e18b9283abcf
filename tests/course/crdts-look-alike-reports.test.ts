// Several mistakes fail the same test. The advice has to fit the one that the run shows.

import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Edit, findingWith, testsOf } from './edited-reference.ts';

const labDir = join(import.meta.dirname, '../../labs/crdts');

test.each([
  ['D23', 'a-slot-is-renewed', /no phone retires\. Mend the handoff first/],
  ['D23', 'three-slots-for-a-source', /no phone retires\. Mend the handoff first/],
  [
    'D23',
    'a-phone-trusts-the-value-of-its-gateway',
    /answered retire\. p1 answered before its token had arrived/,
  ],
])('%s leads to the cause of the mutant %s', { timeout: 60_000 }, async (id, mutant, said) => {
  const subject = await loadSubject({ labDir, source: { mutant } });
  const tests = (await testsOf('crdts')).filter((one) => one.id === id);
  const failure = (await runTests({ tests, subject, twice: false }))[0]?.failure;
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'an acknowledgement with the number of its own sender',
    'C3',
    /A timer of d2 still fires, but d2 has sent nothing.*last heard from d1 in #\d+.*repeats the number of the message/,
    [
      'deltas.ts',
      "'Ack', sequence: message.sequence",
      "'Ack', sequence: Math.max(message.sequence, this.sequence)",
    ],
  ],
  [
    'a replica without a second round',
    'C3',
    /^(?!.*still fires).*again in onTimer/,
    ['deltas.ts', "needed);\n    this.setTimer('gossip', GOSSIP_MS);", 'needed);'],
  ],
  [
    'a receiver that compares the number of a message with its own',
    'C3',
    /do not compare it with your own number/,
    ['deltas.ts', 'if (isNews(', 'if (message.sequence > this.sequence && isNews('],
  ],
  [
    'a destination clock that stands still',
    'D2',
    /g1 had shown all counts since #\d+.*a late message of p1 changed its state in #\d+.*Advance the destination clock/,
    ['handoff.ts', 'own.destinationClock += 1;', ''],
  ],
  [
    'an add that drops its element under other keys',
    'B5',
    /an add drops only the dots of its own element and key/,
    ['sets.ts', 'key === update.key && (', "(key === update.key || update.kind === 'add') && ("],
  ],
  [
    'an own remove that is taken for a copy',
    'E15',
    /after its own edit.*must not take a remove for a copy/,
    [
      'text.ts',
      'hide(list, target);',
      'if (!document.waiting.has(`${document.counter}`) || removed > 0) $& document.waiting.set(`${document.counter}`, []);',
    ],
  ],
];

test.for(MISTAKES)(
  '%s gets its advice in %s',
  { timeout: 60_000 },
  async ([, id, said, ...edits]) => {
    const { sentence, advice } = await findingWith('crdts', edits, id);
    expect(`${sentence}. ${advice}`).toMatch(said);
  },
);
