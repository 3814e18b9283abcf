// Right code passes in whichever order one handler has its effects.
import { tryHabits } from '@netsplit/harness';
import { expect, test } from 'vitest';
import {
  type Edit,
  editedReference,
  failuresWith,
  sentencesOf,
  testsOf,
} from './edited-reference.ts';

test.each([
  ['crdts', 'F10'],
  ['swim', 'B2'],
])('%s %s accepts all habits', async (lab, id) => {
  const { code } = await editedReference(lab, []);
  const one = (await testsOf(lab)).find((other) => other.id === id);
  if (one === undefined) throw new Error(`${lab} lacks ${id}`);
  expect(await tryHabits(code, one, { seed: 1, runs: 4 })).toBeUndefined();
});

test('a member of swim may send its refutation before it outputs it', async () => {
  const edits: Edit[] = [
    [
      'believer.ts',
      "this.output('believes', { member, state, incarnation });",
      'if (this.later) this.later.push({ member, state, incarnation }); else $&',
    ],
    [
      'member.ts',
      'override onMessage(from: NodeId, message: Message): void {',
      `later = null; $& this.later = []; this.handleIt(from, message);
        for (const one of this.later) this.output('believes', one);
        this.later = null;
      }
      handleIt(from, message) {`,
    ],
  ];
  expect(sentencesOf(await failuresWith('swim', edits, 'C5'))).toEqual([]);
});

test('transactions A6 says that a crash may have hidden a yes', async () => {
  const edits: Edit[] = [
    [
      'two-phase.ts',
      'this.enter(transaction, share);\n  }\n\n  private enter',
      "if (state === 'prepared') this.send('c1', { kind: 'yes', transaction }); $&",
    ],
  ];
  const [failure] = await failuresWith('transactions', edits, 'A6');
  expect(failure?.violation.advice).toMatch(/and crashed.*output 'prepared' before it sends/);
});
