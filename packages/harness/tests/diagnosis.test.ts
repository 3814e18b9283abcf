import { describe, expect, test } from 'vitest';
import { diagnose, type FailureTable, type Symptom } from '../src/index.ts';

const A = ['A1', 'A2', 'A3', 'A4', 'A5'];
const B = ['B1', 'B2', 'B3', 'B4', 'B5'];
const IDS = [...A, 'A6', ...B];

type Fails = Readonly<Record<string, string>>;

/** Which of the tests fail, and how; the others pass. */
function symptoms(fails: Fails, ids = IDS): Symptom[] {
  return ids.map((id) => ({ test: id, part: id.charAt(0), manner: fails[id] }));
}

function table(mutants: Readonly<Record<string, Fails>>): FailureTable {
  const rows = Object.entries(mutants).map(([name, fails]) => [name, { of: '', fails }] as const);
  return { netsplitFailures: 1, mutants: Object.fromEntries(rows) };
}

/** All of these tests break this rule, each with a sentence of its own. */
const all = (manner: string, ...ids: readonly string[]): Fails =>
  Object.fromEntries(ids.map((id) => [id, `${manner}: in ${id}`]));

const known = table({
  'never-retries': all('lost', ...A, 'B1'),
  'performs-twice': all('twice', ...B),
  'retries-early': all('too many', 'A4'),
});

describe('a diagnosis', () => {
  test('names the mistake whose tests fail, in the same way', () => {
    expect(diagnose(symptoms(all('twice', ...B)), known)).toEqual({
      likeness: 1,
      suspects: [
        {
          mutant: 'performs-twice',
          likeness: 1,
          alike: B,
          otherwise: [],
          apart: [],
        },
      ],
    });
  });

  test('counts a test that fails in another way as half alike', () => {
    const fails = { ...all('lost', ...A), B1: 'too late' };
    expect(diagnose(symptoms(fails), known)?.suspects).toMatchObject([
      { mutant: 'never-retries', likeness: 5.5 / 6, otherwise: ['B1'], apart: [] },
    ]);
  });

  test('needs the same failure in each test if no test passes', () => {
    const part = [...A, 'A6'];
    const fails = all('lost', ...part);
    const lost = table({ lost: fails });
    expect(diagnose(symptoms(fails, part), lost)?.suspects).toHaveLength(1);
    expect(diagnose(symptoms({ ...fails, A5: 'too late' }, part), lost)).toBeUndefined();
  });

  test('names no mistake for fewer than five failing tests', () => {
    expect(diagnose(symptoms({ A4: 'too many' }), known)).toBeUndefined();
    const four = all('x', ...A.slice(0, 4));
    expect(diagnose(symptoms(four), table({ four }))).toBeUndefined();
  });

  test('names no mistake if the tests only stall: many mistakes end like that', () => {
    const fails = all('stalled: it is answered', ...A);
    const found = diagnose(symptoms(fails), table({ silent: fails }));
    expect(found).toMatchObject({ suspects: [], common: { kind: 'stalled' } });
  });

  test('names only the rule if all tests show one and the same wrong result', () => {
    const manner = 'invariant all decide the same: @ aborted, but @ had committed';
    const fails = Object.fromEntries(A.map((id) => [id, manner]));
    expect(diagnose(symptoms(fails), table({ 'decides-alone': fails }))).toMatchObject({
      suspects: [],
      common: { kind: 'rule', rule: 'all decide the same' },
    });
  });

  test('names no mistake if another one fails nearly the same tests', () => {
    const fails = all('x', ...A);
    const fewer = all('x', ...A.slice(0, 4));
    expect(diagnose(symptoms(fails), table({ one: fails }))?.suspects).toHaveLength(1);
    expect(diagnose(symptoms(fails), table({ one: fails, other: fewer }))).toBeUndefined();
  });

  test('says what the failures have in common if no mistake is alike enough', () => {
    expect(diagnose(symptoms(all('stalled', 'A1', 'A2', 'A3')), known)).toEqual({
      likeness: 0,
      suspects: [],
      common: { kind: 'stalled', tests: ['A1', 'A2', 'A3'], of: 3 },
    });
    const rule = 'invariant one leader a term: s1 and s2 lead';
    expect(diagnose(symptoms(all(rule, 'A1', 'A2', 'A3')), known)?.common).toMatchObject({
      kind: 'rule',
      rule: 'one leader a term',
    });
    const mixed = { A1: 'stalled', A2: 'twice', A3: 'too many', A4: 'wrong' };
    expect(diagnose(symptoms(mixed), known)).toBeUndefined();
  });

  test('says nothing where nothing fails, or too little was run', () => {
    expect(diagnose(symptoms({}), known)).toBeUndefined();
    const three = ['B1', 'B2', 'B3'];
    expect(diagnose(symptoms(all('twice', ...three), three), known)).toBeUndefined();
  });

  test('compares a part without a passing test only with mutants that fail all of it', () => {
    const fails = all('twice', ...B);
    expect(diagnose(symptoms({ ...fails, A1: 'twice' }), known)).toBeUndefined();
    expect(diagnose(symptoms(fails), known)?.suspects).toHaveLength(1);
  });

  test('leaves out parts that fail as the starter does', () => {
    const idle = all('not printed', ...A, 'A6');
    const lazy = table({ lazy: idle });
    const starter = { of: '', fails: { ...idle, ...all('not printed', ...B) } };
    expect(diagnose(symptoms(idle), lazy)?.likeness).toBe(1);
    expect(diagnose(symptoms(idle), { ...lazy, starter })).toBeUndefined();
  });

  test('names the parts whose failures it has counted, if it leaves out others', () => {
    const starter = { of: '', fails: all('not printed', ...B) };
    const fails = { ...starter.fails, ...all('stalled', 'A1', 'A2', 'A3') };
    const found = diagnose(symptoms(fails), { ...known, starter });
    expect(found?.common).toMatchObject({ of: 3, parts: ['A'] });
  });

  test('names up to three mutants that tie, and none if there are more', () => {
    const fails = all('x', ...A);
    const twins = { one: fails, two: fails, three: fails };
    const found = diagnose(symptoms(fails), table(twins));
    expect(found?.suspects.map(({ mutant }) => mutant)).toEqual(['one', 'two', 'three']);
    expect(diagnose(symptoms(fails), table({ ...twins, four: fails }))).toBeUndefined();
  });
});
