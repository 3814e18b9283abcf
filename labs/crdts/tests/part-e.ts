import { functionProperty, labTest, type LabTest, type TestDescription } from '@netsplit/harness';
import fc from 'fast-check';
import type { Crdts } from '../contract.ts';
import { convergence, everyRun } from './convergence.ts';
import { play } from './isolated-session.ts';
import { longSession } from './part-e/long-session.ts';
import { FUGUE, INTERLEAVING } from './readings.ts';
import { ask, divergence, expectSettled, replicas, settle, shownBy } from './replicas.ts';
import { updatesAreLocal, wrongText } from './rules.ts';
import { told } from './specifications.ts';
import { edit, edits, gets, lettered, sessions, toldSession, types } from './part-e/text-cases.ts';
import { expectRightSession, SYNC_ALL, type TextStep, WRITERS } from './text-rules.ts';

/** Even code that walks its whole tree for each keystroke stays far below the time limit of a call. Only the benchmark measures speed. */
const KEYSTROKES = 1000;
const MOST_PER_KEYSTROKE = 400;
const WORDS = ['123', '456', '789'];
const ORDERS = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
] as const;
const ABC = [edits('e1', 0, 'abc'), ...SYNC_ALL.slice(1)];

function examples(
  description: TestDescription,
  scripts: readonly (readonly TextStep[])[],
): LabTest {
  return labTest<Crdts>({
    ...description,
    run: async (subject) => {
      for (const steps of scripts) expectRightSession(subject.functions(), [...steps, ...SYNC_ALL]);
    },
  });
}

export const partE: readonly LabTest[] = [
  examples(
    {
      id: 'E1',
      title: 'the edits of one writer give the same text at every replica',
      reading: FUGUE,
      guide:
        'In text.ts, give each character an id. A change names the ids that it removes, and the parent and side of each character that it inserts.',
    },
    [
      [
        edits('e1', 0, 'ac'),
        edits('e1', 1, 'b'),
        edits('e1', 0, 'x'),
        edits('e1', 4, 'y'),
        edits('e1', 1, '', 2),
        edits('e1', 1, 'z', 1),
        edits('e1', 0, ''),
      ],
      [edits('e1', 0, 'a😀bc'), edits('e1', 3, 'x'), edits('e1', 1, '', 2)],
      // Up to ten siblings stand in the right order by luck, even if their ids are compared as text.
      [edits('e1', 0, 'abcdefghijkl'), edits('e1', 1, 'mnopqrstuvwx')],
    ],
  ),
  examples(
    {
      id: 'E2',
      title: 'concurrent edits keep their places, also beside a removed character',
      reading: FUGUE,
      guide:
        'Name places by ids, never by positions. Keep a removed character as a tombstone, which may be removed twice. Order siblings by their ids. A remove names each of its characters: a concurrent insert may stand between them.',
    },
    [
      [...ABC, edits('e1', 0, 'x'), edits('e2', 2, 'y', 1)],
      [...ABC, edits('e1', 1, 'x'), edits('e2', 1, 'y')],
      [...ABC, edits('e1', 1, '', 1), edits('e2', 1, '', 1), ...SYNC_ALL, edits('e1', 2, 'x')],
      [...ABC, edits('e1', 1, 'x'), edits('e2', 0, '', 3)],
      // Transformation of positions fails here: without b, the two inserts seem to be at the same place.
      ...ORDERS.map(([x, y, z]) => [
        ...ABC,
        edits(`e${x + 1}`, 1, 'x'),
        edits(`e${y + 1}`, 2, 'y'),
        edits(`e${z + 1}`, 1, '', 1),
      ]),
    ],
  ),
  examples(
    {
      id: 'E3',
      title: 'changes may arrive in every order, and twice',
      reading: FUGUE,
      guide:
        'Keep an insert or a remove that names an unknown character, and apply it when that character arrives. Several may wait for one character, and each may free further changes. Ignore an insert only if you have its id: a later change of its writer may have overtaken it.',
    },
    [edits('e1', 2, 'c'), edits('e1', 0, '', 1), edits('e1', 0, 'c')].flatMap((third) =>
      ORDERS.map((order) => [
        edits('e1', 0, 'a'),
        edits('e1', 1, 'b'),
        third,
        ...gets('e2', ...order, ...order),
      ]),
    ),
  ),
  examples(
    {
      id: 'E4',
      title: 'a replica uses no id again after a restart',
      reading: FUGUE,
      guide:
        'After a restart, apply gets the changes of the replica itself. Move the counter for new ids past each own id that you see. One change may have several ids, and an old change must not lower the counter.',
    },
    [
      [...ABC, edits('e1', 2, '', 1), { kind: 'restart', replica: 'e1' }, edits('e1', 1, 'x')],
      [edits('e1', 0, 'abc'), { kind: 'restart', replica: 'e1' }, edits('e1', 1, 'x')],
      [
        edits('e1', 0, 'a'),
        edits('e1', 1, 'b'),
        { kind: 'restart', replica: 'e1' },
        ...gets('e1', 0),
        edits('e1', 1, 'x'),
      ],
    ],
  ),
  functionProperty<Crdts, TextStep[]>({
    id: 'E5',
    title: 'three writers reach the same text after any order and repetition of changes',
    reading: FUGUE,
    guide:
      'If a character is missing, first make E3, E4 and E14 pass: a change still waits or was skipped, or an id was used again after a restart. Apply all of a change, even if it removes a character that is gone already. If the order is wrong, draw the tree of the session. The place of a character may depend only on that tree, never on the order in which changes arrived. A sibling comes before or after the whole subtree of another.',
    violates:
      'a text has the characters that were inserted and not removed, and two characters never change their order',
    cases: sessions(26),
    told: toldSession,
    check: (functions, steps) => expectRightSession(functions, [...lettered(steps), ...SYNC_ALL]),
    needs: [
      {
        mark: 'two writers made edits',
        when: (steps) =>
          new Set(steps.filter(({ kind }) => kind === 'edit').map(({ replica }) => replica)).size >
          1,
      },
    ],
  }),
  functionProperty<Crdts, { before: TextStep[]; place: number; backwards: boolean[] }>({
    id: 'E6',
    title: 'words that are typed at the same place do not interleave, forwards or backwards',
    reading: INTERLEAVING,
    guide:
      'First make E2 pass: siblings on both sides are ordered by id. A word must become one subtree. Make a new character the right child of the character before it if that has none, and else the left child of the next character, tombstones included.',
    violates: 'concurrent words stand one after the other',
    cases: fc.record({
      before: sessions(8),
      place: fc.nat(8),
      backwards: fc.array(fc.boolean(), { minLength: 2, maxLength: 3 }),
    }),
    told: ({ before, backwards }) => [
      ...toldSession(before),
      ...backwards.map(
        (isBackwards, index) =>
          `${WRITERS[index]} types "${WORDS[index]}" ${isBackwards ? 'backwards' : 'forwards'}`,
      ),
    ],
    check: (functions, { before, place, backwards }) => {
      const start = before.length === 0 ? [] : [...lettered(before), ...SYNC_ALL];
      const [text = ''] = play(functions, [...start, { kind: 'read', replica: 'e1' }]).texts;
      const words = WORDS.slice(0, backwards.length);
      const typing = words.flatMap((word, index) =>
        types(`e${index + 1}`, place % (text.length + 1), word, backwards[index] === true),
      );
      expectRightSession(functions, [...start, ...typing, ...SYNC_ALL], words);
    },
    needs: [
      { mark: 'a writer typed backwards', when: ({ backwards }) => backwards.includes(true) },
    ],
  }),
  labTest<Crdts>({
    id: 'E7',
    title: 'two editors write while their link is cut, and keep both words whole',
    reading: INTERLEAVING,
    guide:
      'First make E6 pass. The given editor keeps your document in a field, so the document must be plain data without cycles or deep nesting.',
    run: async (subject) => {
      for (const isBackwards of [false, true]) {
        const cluster = replicas(subject, { editor: 2 }, [updatesAreLocal]);
        await ask(cluster, 'e1', edit(0, 'Buy: ?'));
        await expectSettled(cluster, 'Buy: ?', 'e1 typed that');
        cluster.partition(['e1'], ['e2']);
        const steps = [
          ...types('e1', 5, 'milk ', isBackwards),
          ...types('e2', 5, 'tea ', isBackwards),
          edits('e2', 9, '', 1),
        ];
        for (const { replica, ...step } of steps)
          if (step.kind === 'edit') await ask(cluster, replica, step);
        cluster.heal();
        await settle(cluster, divergence);
        const act = shownBy(cluster, 'e1');
        const text = String(act?.data.value);
        cluster.expect(
          ['Buy: milk tea ', 'Buy: tea milk '].includes(text),
          `e1 shows "${text}" instead of "Buy: milk tea " or "Buy: tea milk "`,
          act,
        );
        // A line is a chain in the tree, and too deep for a document of nested objects.
        const line = 'and more '.repeat(20);
        await ask(cluster, 'e1', edit(text.length, line));
        await expectSettled(cluster, text + line, 'e1 appended a long line');
      }
    },
  }),
  convergence({
    id: 'E8',
    title: 'editors reach the same text after loss, copies, partitions and crashes',
    reading: FUGUE,
    guide:
      'First make E4, E5 and E20 pass. The given editor delivers every change, so with it the mistake is in your text. Here, two characters may be the same letter.',
    nodes: { editor: [2, 3] },
    to: 'editor',
    request: fc
      .tuple(fc.nat(5), fc.constantFrom('a', 'b', 'cd', 'efg', ''), fc.nat(1))
      .map((parts) => edit(...parts)),
    invariants: [updatesAreLocal],
    judge: wrongText,
  }),
  everyRun({
    id: 'E9',
    title: 'in every short run, editors with the same characters show the same text',
    reading: FUGUE,
    guide:
      'First make E5 pass. The explorer copies your document, so no object in it may be changed through two references.',
    violates: 'two characters have the same order at every replica',
    roles: { editor: 2 },
    updates: [
      ['e1', edit(0, 'a')],
      ['e1', edit(1, 'b')],
      ['e2', edit(0, 'x')],
      ['e2', edit(0, 'y')],
    ],
    timers: 0,
    objection: (outputs) => {
      const [first, ...others] = outputs.filter(({ data }) => String(data?.value).length >= 4);
      const other = others.find(({ data }) => data?.value !== first?.data?.value);
      return (
        other &&
        `${first?.node} shows ${told(first?.data?.value)}, but ${other.node} shows ${told(other.data?.value)}`
      );
    },
    goal: 'an editor shows all four characters',
    isGoal: (_node, data) => String(data?.value).split('').toSorted().join('') === 'abxy',
  }),
  labTest<Crdts>({
    id: 'E10',
    title: 'a session of 1,000 keystrokes ends with the right text',
    reading: FUGUE,
    guide:
      'A change names only the characters of its edit, by ids of a bounded length. If the text is wrong, first make E14 pass. Then check ids with several digits, line breaks, and the splitting of blocks if you have them.',
    run: async (subject, { seed }) => {
      const functions = subject.functions();
      const { steps, text } = longSession(KEYSTROKES, seed);
      const { texts, changes } = play(functions, steps);
      const size = Math.max(...changes.map(({ length }) => length));
      for (const [index, own] of texts.entries()) {
        let at = 0;
        while (at < text.length && own[at] === text[at]) at += 1;
        functions.expect(
          own === text,
          `after ${KEYSTROKES} keystrokes, e${index + 1} has ${told(own.slice(at, at + 20))} at position ${at} instead of ${told(text.slice(at, at + 20))}`,
        );
      }
      functions.expect(
        size <= MOST_PER_KEYSTROKE,
        `the change of a keystroke has ${size} characters; ${MOST_PER_KEYSTROKE} are allowed`,
      );
    },
  }),
];
