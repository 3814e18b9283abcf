// A member may send a write until every keeper has confirmed it. Those messages must not hide a wrong read repair.

import { expect, it } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';

const NO_COMPARISON: Edit = ['member.ts', 'this.compareWithSomebody();', ''];
const WRITES_GO_ON: readonly Edit[] = [
  [
    'member.ts',
    "this.respond(request.id, { kind: 'stored' });\n      this.forget(name);",
    `if (!request.isAnswered) this.respond(request.id, { kind: 'stored' });
      request.isAnswered = true;
      if (request.answers.size >= this.copies) this.forget(name);`,
  ],
  [
    'member.ts',
    '?.isAnswered === true)',
    "?.isAnswered === true && this.coordinated.get(name)?.kind === 'get')",
  ],
];
const IS_CURRENT = 'isSame(reconcile(versions), standing)';
const REPAIR_ANOTHER = 'else this.store(node, key, standing, REPAIR);';

it('F5 accepts a member that sends a write until every keeper has it', async () => {
  expect(sentencesOf(await failuresWith('consistent-hashing', WRITES_GO_ON, 'F5'))).toEqual([]);
});

it.each([
  [
    'only the first stale keeper',
    REPAIR_ANOTHER,
    '$& return;',
    /The other stale keeper is repaired.*not only the first/,
  ],
  [
    'only a keeper with fewer versions',
    IS_CURRENT,
    'versions.length >= standing.length',
    /has "old-k\d+" and "older-k\d+".*as many older values/,
  ],
  [
    'with only one version',
    'key, standing, REPAIR',
    'key, standing.slice(0, 1), REPAIR',
    /but no message with "w-k\d+"/,
  ],
  ['every copy but its own', 'this.keep(key, standing);', 'continue;', /or you yourself/],
  [
    'no keeper that answers late',
    'request.answers.set(by, versions);',
    "if (request.kind === 'get' && request.isAnswered) return; $&",
    /the answers that are still to come may be stale/,
  ],
  [
    'only a keeper with other values',
    IS_CURRENT,
    'String(versions.map((one) => one.value)) === String(standing.map((one) => one.value))',
    /and not their values/,
  ],
])('F5 explains such a member if its read repairs %s', async (_, was, now, said) => {
  const edits: Edit[] = [NO_COMPARISON, ...WRITES_GO_ON, ['member.ts', was, now]];
  const { sentence, advice } = await findingWith('consistent-hashing', edits, 'F5');
  expect(`${sentence}. ${advice}`).toMatch(said);
});
