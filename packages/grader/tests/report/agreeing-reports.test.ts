// Each report says what the score's steps say.
import { expect, test } from 'vitest';
import { anonymised } from '../../src/index.ts';
import { followUps } from '../../src/report/follow-up.ts';
import { moodleCsv } from '../../src/report/moodle.ts';
import { studentPage } from '../../src/report/student-page.ts';
import { book, decision, handIn, verdicts } from '../gradebook/a-class.ts';

const ada = { id: 'ada', name: 'Ada', email: 'ada@uni.example', group: 'Bridges' };

const graded = (more: Parameters<typeof book>[0]) =>
  book({
    roster: [ada],
    handIns: [handIn('ada', { submission: 'own' })],
    verdicts: verdicts('own', ['B3']),
    ...more,
  });

test('the points of a void test are not called withheld', () => {
  const { students } = graded({
    rubric: { parts: { B: { allOrNothing: true } } },
    decisions: [decision(1, { kind: 'void', test: 'B1' })],
  });
  expect(students[0]?.lines.find(({ kind }) => kind === 'withheld')?.text).toContain('1 point ');
});

test('the card of a part shows its points under the cap', () => {
  const one = graded({ rubric: { parts: { A: { cap: 1.5 } } } });
  expect(one.students.map((grade) => studentPage(grade, one)).join()).toContain('<b>1.5</b> of 2');
});

test('a comment names its test on Moodle', () => {
  const comment = { kind: 'comment', student: 'ada', test: 'B3', data: { text: 'Look.' } } as const;
  expect(moodleCsv(graded({ decisions: [decision(1, comment)] }))).toMatch(/On .*B3: Look\./);
});

test('a member of a group without a feedback file is followed up', () => {
  const handIns = [handIn('ada', { submission: 'own', who: { moodleParticipant: '7' } })];
  expect(followUps(graded({ handIns }))[0]?.why).toContain('not in moodle-feedback.zip');
});

test('the name of a group does not become the pseudonym of a member', () => {
  const override = {
    kind: 'override',
    student: 'ada',
    data: { points: 1 },
    why: 'Bridges agreed',
  } as const;
  const { students } = anonymised(graded({ decisions: [decision(1, override)] }), 'a'.repeat(32));
  expect(students[0]?.lines.at(-1)?.text).toContain('[group] agreed');
});
