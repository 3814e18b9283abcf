import { type FailureReport, findSlipsInRun, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Edit, editedReference, testsOf } from './edited-reference.ts';

async function slipsIn(lab: string, id: string, edit: Edit, ofViolation = {}) {
  const subject = await editedReference(lab, [edit]);
  const tests = (await testsOf(lab)).filter((one) => one.id === id);
  const [{ failure } = {}] = await runTests({ tests, subject, twice: false });
  if (failure === undefined) throw new Error('the edited code passes');
  const labDir = join(import.meta.dirname, '../../labs', lab);
  const { files } = subject.code;
  const changed = { ...failure, violation: { ...failure.violation, ...ofViolation } };
  return findSlipsInRun({ labDir, source: 'solution', files, tests, failure: changed, seed: 1 });
}

/** The expression runs in the place of a send, so the test fails. */
const slipsOf = (expression: string) =>
  slipsIn('first-contact', 'A1', ['index.ts', 'this.send(', `${expression}; if (!this.id) $&`]);

test('a majority that is found by a plain sort is named with its line', async () => {
  const edit: Edit = ['reads.ts', 'sort((one, other) => other - one)', 'sort().reverse()'];
  expect(await slipsIn('raft', 'F2.8', edit)).toMatchObject([
    {
      file: 'solution/reads.ts',
      what: expect.stringMatching(/^in F2.8, sort\(\) put \d\d+ before \d/),
      excerpt: expect.stringContaining('rounds.sort()'),
    },
  ]);
});

test.each([
  ['[9, 10].toSorted()', 'toSorted((a, b) => a - b)'],
  ['Object.keys({ 9: 0, 10: 0 }).sort()', 'sort((a, b) => Number(a) - Number(b))'],
  ['[...new Map([[9, 0], [10, 0]])].sort()', 'sort((a, b) => a[0] - b[0])'],
  ['[[9, 10]].map((list) => { return[...list].sort(); })', 'sort((a, b) => a - b)'],
])('%s gets the cure %s', async (expression, cure) => {
  expect(await slipsOf(expression)).toMatchObject([
    { what: expect.stringContaining('put 10 before 9'), cure: `write ${cure}` },
  ]);
});

test.each([
  ['[1, 2].slice(this.peers.length - 9)', /slice\(\) got the index -\d, which counts from the end/],
  ["'key'.slice(0, 'key'.indexOf(':'))", /index -1.*if they find nothing/],
  ['[1].splice([1].indexOf(2), 1)', /splice\(\) got the index -1/],
  ['[1, 2, 3][3 / 2 + 1]', /index was the fraction 2.5.*Math.floor/],
  ["['log/9', 'log/10', 'term'].sort()", /put 'log\/10' before 'log\/9'.*pad the numbers/],
  ['2 * (new Map().get(0)! + 1) - 3', /this value was undefined, so the result was NaN/],
  ['new Set().length + 1', /was NaN: a Map or a Set has .size/],
  ['[].size + 1', /was NaN: a list has .length/],
  ['Math.max(1, [][0]?.term)', /this value was undefined/],
  ['new Map([[[1, 2], 3]]).get([1, 2])', /get\(\) did not find this object.*as the key$/],
  ['[{ n: 2 }][0] > [{ n: 1 }][0]', /> compared an object/],
  ['Math.max([1, 2])', /the result was NaN.*the dots/],
  ['const counts = {}; counts.a++; counts.a += 1', /the result was NaN.*a first value/],
  ['let sum = 0; sum /= 0', /the result was NaN: check that both sides/],
  ['const n = [1][0] < [[2]][0]', /< compared an object/],
  ['const counts = {}; counts.a += 1', /a first value/],
  ["'s2' in ['s2']", /in looked at the indexes of a list.*includes/],
  ['for (const peer in this.peers) this.heard?.[peer]', /gave the indexes of a list.*for … of/],
  ['[{ time: 2 }, { time: 1 }].sort()', /sort\(\) left a list of objects as it was.*a function/],
  ['0 / [].length', /the result was NaN.*divide 0 by 0/],
])('%s is a slip', async (expression, said) => {
  const slips = await slipsOf(expression);
  expect(slips.map(({ what, cure }) => `${what}: ${cure}`)).toEqual([expect.stringMatching(said)]);
});

test.each([
  '[1, 2].slice(-this.peers.length), [1].slice(0, -1), [1].slice(this.peers.length)',
  '[1].splice(0, 1, 1 - 2), [1].at(0 - 1), [1, 2, 3][(3 - 1) / 2]',
  "['s9', 's10'].sort(), ['a/9', 'b/1'].sort()",
  "['9', '10', 'x'].sort(), [2, 1].sort(), [].sort()",
  '[9, 10].sort((a, b) => b - a), Float64Array.of(10, 9).sort()',
  'if (!this.id) [9, 10].sort()',
  "[][0] + 1 || 1, 'seen: ' + [][0], Math.max(...[]), Math.min(1, [][0] ?? 0)",
  'for (const at in this.peers) this.peers[at]; for (const key in { a: 1 }); for (const at in []);',
  'for (const at in [0, 1]) at; for (const at in this.peers) Number(at)',
  '[{ time: 1 }].sort(), [{ toString: () => "b" }, { toString: () => "a" }].sort()',
  '[][5 % [].length]',
  "0 in ['s2'], 'kind' in ['s2'], 'kind' in { kind: 1 }",
  'class N { valueOf() { return 1; } } new N() < new N(); this.none?.list.has(this).length',
  '[][0] > 1, [1 < this.missing, 2 > (this.missing)]',
])('%s is no slip', async (expression) => {
  expect(await slipsOf(expression)).toEqual([]);
});

test('NaN is traced from the output that it breaks to the missing entry', async () => {
  const edit: Edit = ['vector-clock.ts', 'vector[process] ?? 0', 'vector[process]!'];
  expect(await slipsIn('lamport-clocks', 'D1', edit)).toMatchObject([
    { file: 'solution/vector-process.ts', excerpt: expect.stringContaining('entry(this.vector') },
  ]);
});

/** Each of these could be a slip, and changes nothing. */
const HARMLESS = `const none = 0, list = [{}, {}]; this.missing > 1; !none; none || 1; list[0] === list[1];
  new Set([{}]).has(list[0]); for (const _ of list) list.shift();
  const ids = [1, 2, 3]; 2 > ids.length / 2; ids.splice(ids.indexOf(2));`;

test.each([
  ['this.missing < 1', /undefined, so the comparison was false.*With `\(value \?\? 0\)`/],
  ['0 > this.missing', /undefined, so the comparison was false.*With `\(value \?\? -1\)`/],
  ['[{ n: [1] }][0] === [{ n: [1] }][0]', /=== told two objects apart/],
  ['[[1]].includes([[1]][0])', /includes\(\) did not find this object.*some or findIndex/],
  ['new Set([{ n: 1 }]).add({ n: 1 }).size === 1', /add\(\) did not find this object/],
  ['2 >= [1, 2, 3].length / 2 + 1', /fraction 1.5.*With Math.floor around it/],
  ['(() => { const n = [1, 2].length + 1; return n / 2 === 1; })()', /fraction 1.5/],
  ['((due) => (due.splice(due.indexOf(1)), due.length > 0))([1, 2])', /removed all items/],
  [
    '((due) => { const at = due.findIndex(Boolean); due.splice(at); return due[0]; })([1, 2])',
    /removed all items.*With `splice\(index, 1\)`/,
  ],
  ['[0][0]', /was 0, which counts as false.*compare it with undefined/],
  ['[0, null].map((one) => (one ? 1 : 0)).join() === "1,0"', /was 0.*compare it with null/],
  ['(() => { let vote = null; vote = 0; return vote ? 1 : 0; })() === 1', /compare it with null/],
  ['(() => { const n = [0].at(0); return !n; })() === false', /compare it with undefined/],
  ['new Map().get(1) === null', /was undefined, and === tells that from null/],
  ['!([null][0] !== undefined)', /was null, and !== tells that from undefined/],
  ["!![''][0]", /was '', which counts as false/],
  ['([0][0] || 5) === 0', /was 0, so \|\| took its right side: write \?\?/],
  [
    '((due) => { for (const _ of due) due.shift(); return due.length === 0; })([1, 2])',
    /list changed while the loop went through it/,
  ],
  [
    '((due) => (due.forEach(() => due.splice(0, 1)), due.length === 0))([1, 2])',
    /list changed while the loop went through it/,
  ],
])('%s is listed, because the run passes with another value there', async (condition, said) => {
  const edit: Edit = ['index.ts', 'this.send(', `${HARMLESS} if (${condition}) $&`];
  const slips = await slipsIn('first-contact', 'A1', edit);
  expect(slips.map(({ what, cure }) => `${what}: ${cure}`)).toEqual([expect.stringMatching(said)]);
  expect(slips[0]?.cure).toMatch(/, the run passes$/);
});

test('a count that is never missing may be asked for 0, also if the other branch passes', async () => {
  const edit: Edit = ['index.ts', 'this.send(', 'const open = [].length; if (open) $&'];
  expect(await slipsIn('first-contact', 'A1', edit)).toEqual([]);
});

test.each([
  ['a rounded quotient', 'Math.ceil([1, 2, 3].length / 2) === 1'],
  ['a half that is compared as it is', '1 >= [1, 2, 3].length / 2'],
  ['a quotient of a time', '(this.now() + 5) / 2 === 2'],
  ['a log that is cut off at a given index', '((log, at) => (log.splice(at), log[0]))([1, 2], 0)'],
])('%s is not listed, also if the run would pass with the change', async (_what, condition) => {
  const edit: Edit = ['index.ts', 'this.send(', `if (${condition}) $&`];
  expect(await slipsIn('first-contact', 'A1', edit)).toEqual([]);
});

test('an object that its set holds is not listed, although the set also holds a copy', async () => {
  const code =
    'const own = {}, all = new Set([{}, own]); all.delete(own); if ([...all][0] === own) $&';
  const slips = await slipsIn('first-contact', 'A1', ['index.ts', 'this.send(', code]);
  expect(slips.filter(({ what }) => what.includes('delete()'))).toEqual([]);
});

test('no experiment counts if the run passes without it', async () => {
  const edit: Edit = ['index.ts', 'this.send(', 'this.missing > 1; $&'];
  const { files } = (await editedReference('first-contact', [edit])).code;
  const tests = await testsOf('first-contact');
  const failure = { test: tests[0], violation: { kind: 'stalled' } } as unknown as FailureReport;
  const labDir = join(import.meta.dirname, '../../labs/first-contact');
  const search = { labDir, source: 'solution', files, tests, failure, seed: 1 } as const;
  expect(await findSlipsInRun(search)).toEqual([]);
});

test.each([
  ['breaks', "waiting.request.kind !== 'echo'", 0],
  ['keeps', 'true', 1],
])(
  'an experiment counts only if it keeps the earlier examples: one that %s them',
  async (_how, withChange, listed) => {
    // A1 has only echoes, and B2 none.
    const condition = `new Map([[0, 0]]).get(0) ? ${withChange} : waiting.request.kind === 'echo'`;
    const edit: Edit = ['index.ts', 'this.send(', `if (${condition}) $&`];
    const subject = await editedReference('first-contact', [edit]);
    const tests = (await testsOf('first-contact')).filter(({ id }) => ['A1', 'B2'].includes(id));
    const [first, { failure } = {}] = await runTests({ tests, subject, twice: false });
    if (first?.status !== 'passed' || failure === undefined) throw new Error('only B2 should fail');
    const labDir = join(import.meta.dirname, '../../labs/first-contact');
    const search = { labDir, source: 'solution', tests, failure, seed: 1 } as const;
    expect(await findSlipsInRun({ ...search, files: subject.code.files })).toHaveLength(listed);
  },
);

test('the search ends in a handler with a long loop, and keeps the slips before it', async () => {
  const loop = 'for (let n = 0; n < 3e6; n++);';
  expect(await slipsOf(`[9, 10].sort(); ${loop} Math.max([1, 2])`)).toMatchObject([
    { what: expect.stringContaining('put 10 before 9') },
  ]);
});

test('a run that was stopped for its time is not repeated', async () => {
  const edit: Edit = ['index.ts', 'this.send(', '[9, 10].sort(); if (!this.id) $&'];
  const stopped = { kind: 'runaway', limit: 'wall time' };
  expect(await slipsIn('first-contact', 'A1', edit, stopped)).toEqual([]);
});

test('a sort in an optional chain does not stop the search', async () => {
  const skipped = 'new Map<number, number[]>().get(0)?.sort().reverse()';
  expect(await slipsOf(`${skipped}; [9, 10].sort()`)).toHaveLength(1);
});

test('a long run is searched in its first 40,000 events', async () => {
  const late = 'if (this.now() > 45) [1].slice(1 - 2);';
  const flood = `[9, 10].sort(); ${late} this.setTimer(String(number), 0.001); if (this.id) return; $&`;
  const slips = await slipsIn('first-contact', 'A1', ['index.ts', 'this.send(', flood], {
    event: 90_000,
  });
  expect(slips).toMatchObject([{ what: expect.stringContaining('put 10 before 9') }]);
});
