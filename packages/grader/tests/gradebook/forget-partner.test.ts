// Gradescope lists a submission once for each partner.
import { expect, test } from 'vitest';
import { forgetPlan } from '../../src/gradebook/forget.ts';
import { handIn } from './a-class.ts';

const roster = ['ada', 'grace'].map((id) => ({
  id,
  name: id,
  email: `${id}@u.example`,
  group: 'A',
}));
const entries = roster.map(({ email }) =>
  handIn(email, { who: { email }, path: 'export/submission_1', submission: 'common' }),
);

test.each([0, 1])('forget deletes the entry of partner %i in a group, and keeps the code', (at) => {
  const plan = forgetPlan(roster[at]?.id ?? '', { handIns: entries, decisions: [], roster });
  expect(plan.handIns).toEqual([entries[at]]);
  expect(plan.submissions).toEqual([]);
  expect(plan.heir?.names).toEqual([]);
});

test('forget keeps the only entry of a group', () => {
  const plan = forgetPlan('ada', { handIns: entries.slice(0, 1), decisions: [], roster });
  expect(plan.handIns).toEqual([]);
});
