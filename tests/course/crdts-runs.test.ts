// Both solutions of part E keep single characters. These tests try a text of runs with two neighbours each, as in Yjs.

import { expect, it } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const TEXT_OF_RUNS = `
const same = (one, other) => String(one) === String(other);
const lastOf = (run) => [run.name, run.first + run.length - 1];
const has = ({ counts }, id) => id === null || id[1] < (counts[id[0]] ?? 0);
const find = ({ runs }, id) =>
  runs.findIndex((run) => run.name === id?.[0] && run.first <= id[1] && id[1] <= lastOf(run)[1]);

function splitBefore(document, name, number) {
  const index = find(document, [name, number]);
  const run = document.runs[index];
  if (run === undefined || run.first === number) return;
  const length = number - run.first;
  const rest = { first: number, length: run.length - length, text: run.text.slice(length) };
  const head = { ...run, length, text: run.text.slice(0, length) };
  document.runs.splice(index, 1, head, { ...run, ...rest, left: lastOf(head) });
}

function place(document, run) {
  if (run.left) splitBefore(document, run.left[0], run.left[1] + 1);
  if (run.right) splitBefore(document, ...run.right);
  const start = find(document, run.left);
  const end = run.right ? find(document, run.right) : document.runs.length;
  let after = start;
  for (let index = start + 1; index < end; index++) {
    const other = document.runs[index];
    const origin = find(document, other.left);
    if (same(other.left, run.left)) {
      if (other.name < run.name) after = index;
      else if (same(other.right, run.right)) break;
    } else if (origin <= start) break;
    else if (origin <= after) after = index;
  }
  document.runs.splice(after + 1, 0, { ...run, isRemoved: false });
  document.counts[run.name] = run.first + run.length;
}

function joinRuns({ runs }) {
  for (let index = runs.length - 1; index > 0; index--) {
    const [one, next] = runs.slice(index - 1);
    const follows = same(lastOf(one), [next.name, next.first - 1]);
    const fits = same(next.left, lastOf(one)) && same(one.right, next.right);
    if (follows && fits && one.isRemoved === next.isRemoved)
      runs.splice(index - 1, 2, { ...one, length: one.length + next.length, text: one.text + next.text });
  }
}

class TextOfRuns {
  empty(name) {
    return { name, runs: [], counts: {}, early: [], removed: [] };
  }

  edit(document, { at, remove, insert }) {
    const { name, runs, counts } = document;
    const idsOf = (run) => Array.from({ length: run.length }, (_, index) => [run.name, run.first + index]);
    const [all, visible] = [runs.flatMap(idsOf), runs.filter((run) => !run.isRemoved).flatMap(idsOf)];
    const left = visible[at - 1] ?? null;
    const right = all[all.findIndex((id) => same(id, left)) + 1] ?? null;
    const run = { name, first: counts[name] ?? 0, length: insert.length, text: insert, left, right };
    const change = { runs: insert === '' ? [] : [run], removed: visible.slice(at, at + remove) };
    this.apply(document, change);
    return change;
  }

  apply(document, change) {
    const isReady = (run) =>
      run.first === (document.counts[run.name] ?? 0) && has(document, run.left) && has(document, run.right);
    document.early.push(...change.runs);
    while (document.early.some(isReady)) place(document, document.early.find(isReady));
    const removed = [...document.removed, ...change.removed];
    document.removed = removed.filter((id) => !has(document, id));
    for (const id of removed.filter((one) => find(document, one) >= 0)) {
      splitBefore(document, ...id);
      splitBefore(document, id[0], id[1] + 1);
      Object.assign(document.runs[find(document, id)], { isRemoved: true, text: '' });
    }
    joinRuns(document);
  }

  text({ runs }) {
    return runs.map((run) => run.text).join('');
  }
}
`;

const RUNS: readonly Edit[] = [
  ['text.ts', 'export class Editor', `${TEXT_OF_RUNS} $&`],
  ['text.ts', 'playSession(new SharedText()', 'playSession(new TextOfRuns()'],
];

const MISTAKES: readonly (readonly [name: string, said: RegExp, was: string, now: string])[] = [
  ['a split that copies the left neighbour', /second half follows/, ', left: lastOf(head)', ''],
  ['a split that revives a half', /both halves stay removed/, '...rest,', '$& isRemoved: false,'],
  ['a join of runs with different neighbours', /join two/, ' && same(one.right, next.right)', ''],
  ['a join of any removed runs', /join two/, 'const fits =', '$& one.isRemoved ||'],
  ['a search that ends early', /search/, 'if (same(other.right, run.right)) ', ''],
  ['a search that passes every descendant', /search/, 'if (origin <= after) ', ''],
  ['a wait for only one neighbour', /right neighbour/, ' && has(document, run.right)', ''],
  ['a count that skips a change', /greatest number/, 'run.first === (', 'run.first >= ('],
];

it('accepts a text of runs', async () => {
  expect(sentencesOf(await failuresWith('crdts', RUNS, 'E2 E5 E6 E15 E16 E19'))).toEqual([]);
});

it.for(MISTAKES)('E19 reports %s', async ([, said, was, now]) => {
  const [failure] = await failuresWith('crdts', [...RUNS, ['text.ts', was, now]], 'E19');
  expect(failure?.advice).toMatch(said);
});
