import { describe, expect, it } from 'vitest';
import { forgetPlan } from '../../src/gradebook/forget.ts';
import { anonymised, pseudonymOf } from '../../src/gradebook/pseudonyms.ts';
import { jsonLines } from '../../src/report/json-lines.ts';
import { book, decision, handIn, verdicts } from './a-class.ts';

const SECRET = 'of this term';

describe('a pseudonym', () => {
  it('depends on the secret and the name, but not on letter case', () => {
    const name = pseudonymOf(SECRET, 'ada');
    expect(name).toMatch(/^Student [0-9A-Z]{4}-[0-9A-Z]{4}$/);
    expect(pseudonymOf(SECRET, ' Ada ')).toBe(name);
    expect(pseudonymOf('of the next one', 'ada')).not.toBe(name);
  });

  it('is unique', () => {
    const all = Array.from({ length: 5000 }, (_, index) => pseudonymOf(SECRET, `s${index}`));
    expect(new Set(all).size).toBe(all.length);
  });
});

describe('an anonymous gradebook', () => {
  const named = book({
    roster: [
      {
        id: 's1',
        name: 'Ada Lovelace',
        email: 'ada@uni.example',
        section: '1',
        group: 'the-Alphas',
      },
      { id: 's2', name: 'Grace Hopper', github: 'gracehopper', group: 'the-Alphas' },
    ],
    handIns: [
      handIn('gracehopper', { submission: 'h', path: 'in/gracehopper.zip' }),
      handIn('nobody-known', { submission: 'h2' }),
    ],
    verdicts: verdicts('h', ['B1'], { place: 'src/Lovelace.ts:3:1' }),
    decisions: [
      decision(1, { kind: 'comment', student: 's1', data: { text: 'Talk to Grace, please.' } }),
      decision(2, {
        kind: 'override',
        student: 's2',
        data: { points: 1 },
        why: 'Ada Lovelace wrote it',
      }),
    ],
  });

  it('has no student number that quoted code holds', () => {
    const message = '// 7654321, u20271234: waits 1000000 ms';
    const graded = book({
      roster: [{ id: 's7654321', name: 'Ada', sisId: '20271234' }],
      handIns: [handIn('s7654321', { submission: 'h' })],
      verdicts: verdicts('h', ['B1'], { message }),
    });
    const lines = jsonLines(anonymised(graded, SECRET));
    expect(lines).not.toMatch(/7654321|20271234/);
    expect(lines).toContain('waits 1000000 ms');
  });

  it('has every score and no name', () => {
    const book = anonymised(named, SECRET);
    expect(book.students.map(({ points }) => points).sort((a, b) => a - b)).toEqual([1, 5]);
    const all = JSON.stringify([jsonLines(book), book]);
    const names = /ada|lovelace|grace\b|hopper|uni\.example|Alphas|nobody-known|"s1"|"s2"/i;
    expect(all.match(names)).toBeNull();
    expect(all).toContain('Talk to [name], please.');
    expect(all).toContain('src/[name].ts:3:1');
  });

  it('has no name in other letters, or in the name of a file', () => {
    const problem = 'Wu_Li_hw1.rar is a RAR archive.';
    const text = 'HOPPER helped li wu with hopper_impl.ts';
    const spelled = book({
      roster: [
        { id: 's1', name: 'Li Wu' },
        { id: 's2', name: 'Grace Hopper' },
      ],
      handIns: [handIn('s1', { submission: '', problem })],
      decisions: [decision(1, { kind: 'comment', student: 's1', data: { text } })],
    });
    expect(jsonLines(anonymised(spelled, SECRET))).toContain('_hw1.rar');
    expect(JSON.stringify(anonymised(spelled, SECRET))).not.toMatch(/hopper|\bli\b|wu_/i);
  });

  it.each(['GraceHopper', 'gracehopper_lab1', 'hoppergrace', 'HopperLab1', 'raftHOPPER'])(
    'has no name that is run together in the file %s.rar',
    (stem) => {
      const problem = `${stem}.rar is a RAR archive, and so is notes.rar.`;
      const made = book({
        roster: [{ id: 's2', name: 'Grace Hopper' }],
        handIns: [handIn('s2', { submission: '', problem })],
      });
      expect(jsonLines(anonymised(made, SECRET))).toContain(
        '[name].rar is a RAR archive, and so is notes.rar',
      );
    },
  );

  it('has no name in the reason why a hand-in waits', () => {
    const who = { sid: 's2', name: 'Jim Gray', email: 'jim@home.example' };
    const roster = [{ id: 's2', name: 'Grace Hopper' }];
    const made = anonymised(book({ roster, handIns: [handIn(who.email, { who })] }), SECRET);
    expect(made.unclaimed).toHaveLength(1);
    expect(JSON.stringify(made.unclaimed)).not.toMatch(/s2|Grace|Jim/);
  });

  it('keeps ordinary words that are also names, and hides a name with a dotted capital', () => {
    const said = 'A long timer may fire, and Math.max will hide it';
    const roster = ['Will Long', 'Max May', 'İlker İnan'].map((name, at) => ({
      id: `s${at}`,
      name,
    }));
    const decisions = [
      decision(1, { kind: 'comment', student: 's1', data: { text: `${said}, İnan.` } }),
    ];
    const [comment] = anonymised(book({ roster, decisions }), SECRET).rulings.comments;
    expect(comment?.text).toBe(`${said}, [name].`);
  });

  function anonymous(text: string, ...names: string[]) {
    const roster = names.map((name, at) => ({ id: `s${at}`, name, login: name.split(' ')[0] }));
    const decisions = [decision(1, { kind: 'comment', student: 's0', data: { text } })];
    return anonymised(book({ roster, decisions }), SECRET).rulings.comments[0]?.text;
  }

  it('gives no pseudonym for one word of a name, which may be an ordinary word or of two students', () => {
    expect(anonymous('May I ask Anna?', 'May Okafor', 'Anna Berg', 'Anna Kowalski')).toBe(
      '[name] I ask [name]?',
    );
  });

  it('gives no pseudonym for the name of two students', () => {
    expect(anonymous('Ask Wei Wang.', 'Wei Wang', 'Wei Wang')).toBe('Ask [name].');
  });

  it.each([
    ['José Núñez', 'Jose Nunez'],
    ['Jose Nunez', 'José Núñez'],
    ['José Núñez', 'José Núñez'.normalize('NFD')],
    ['Jörg Müller', 'Joerg Mueller'],
    ['Søren Łukasz', 'Soren Lukasz'],
  ])('hides %s also as %s', (name, typed) => {
    expect(anonymous(`Voilà: ${typed}.`, name)).toBe(`Voilà: ${pseudonymOf(SECRET, 's0')}.`);
  });

  it('hides a student who has left the roster, as the platform named them', () => {
    const who = { name: 'Alan Turing', sid: '19120623' };
    const text = 'You worked with Alan Turing (19120623). Ask Turing.';
    const left = book({
      roster: [{ id: 's1', name: 'Ada Lovelace' }],
      handIns: [handIn('turingalan', { submission: 'h', who })],
      decisions: [decision(1, { kind: 'comment', student: 's1', data: { text } })],
    });
    const name = pseudonymOf(SECRET, 'turingalan');
    expect(anonymised(left, SECRET).rulings.comments).toMatchObject([
      { text: `You worked with ${name} (${name}). Ask [name].` },
    ]);
  });

  it('hides a former partner in the hand-in that a student has taken over', () => {
    const more = { submission: 'h', who: { name: 'Alan Turing' }, belongsTo: 's1' };
    const left = book({
      roster: [{ id: 's1', name: 'Ada Lovelace' }],
      handIns: [handIn('turingalan', more)],
      verdicts: verdicts('h', ['B1'], { message: '// by Alan Turing' }),
    });
    expect(jsonLines(anonymised(left, SECRET))).not.toContain('Turing');
  });

  it('hides the email address of a student who is on no list', () => {
    const data = { text: 'Ask alan.t@cs.uni.example. Call save@1 again.' };
    const decisions = [decision(1, { kind: 'comment', student: 's1', data })];
    const roster = [{ id: 's1', name: 'Ada Lovelace' }];
    expect(anonymised(book({ roster, decisions }), SECRET).rulings.comments).toMatchObject([
      { text: 'Ask [email]. Call save@1 again.' },
    ]);
  });

  it('does not reveal the order of the roster', () => {
    const roster = ['a', 'b', 'c', 'd'].map((id) => ({ id, name: id }));
    const lines = (order: typeof roster) => jsonLines(anonymised(book({ roster: order }), SECRET));
    expect(lines(roster.toReversed())).toBe(lines(roster));
  });

  it('keeps sections and the students of comments', () => {
    const first = anonymised(named, SECRET).students.find(({ points }) => points === 5);
    expect(first?.student).toEqual({
      id: pseudonymOf(SECRET, 's1'),
      name: pseudonymOf(SECRET, 's1'),
      section: '1',
    });
    expect(first?.comments).toHaveLength(1);
  });
});

it('a deletion does not take the name of a group for that of its student', () => {
  const roster = [
    { id: 's1', name: 'Ada Lovelace', group: 'Alphas' },
    { id: 's2', name: 'Grace Hopper', group: 'Alphas' },
  ];
  const decisions = ['Well done, Alphas.', 'Thank Ada.'].map((text, at) =>
    decision(at + 1, { kind: 'comment', student: 's2', data: { text } }),
  );
  expect(forgetPlan('s1', { handIns: [], decisions, roster }).mentions).toMatchObject([
    { decision: { id: 2 }, texts: ['Thank [name deleted].'] },
  ]);
});
