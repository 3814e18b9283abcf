import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// A later test has a guide for its own scene. The report also has to fit code that fails it for another reason.

async function reportOf(id: string, edits: readonly Edit[]): Promise<string> {
  const { sentence, advice } = await findingWith('primary-backup', edits, id);
  return `${sentence}. ${advice}`;
}

test('B41 names the step that is stuck, and then gives its guide', async () => {
  const report = await reportOf('B41', [
    [
      'server.ts',
      'if (first !== undefined) this.finish(first);',
      'if (first !== undefined && view === 1) this.finish(first);',
    ],
  ]);
  expect(report).toMatch(/Check that s1 knows view 3, and that it finishes the commands/);
  expect(report).toMatch(/General advice for this test: The primary acknowledges a view at once/);
});

test('B43 keeps its guide if the server of the first view answers nothing', async () => {
  const report = await reportOf('B43', [['server.ts', 'this.waiting.push(asked);', 'return;']]);
  expect(report).toMatch(/Pings may overtake each other/);
});

const FORWARDS_ONCE: Edit = [
  'server.ts',
  '    this.ping();\n    this.goOn();',
  'this.ping(); if (!this.backupHasState) this.goOn();',
];

test('B10 names a primary that does not begin the next command', async () => {
  const report = await reportOf('B10', [
    FORWARDS_ONCE,
    ['server.ts', '...this.perform(first) });\n    this.goOn();', '...this.perform(first) });'],
  ]);
  expect(report).toMatch(/had arrived before that.*has to forward the next one that waits/);
});

test('B10 does not blame the queue if a lost command is never forwarded again', async () => {
  const report = await reportOf('B10', [FORWARDS_ONCE]);
  expect(report).toMatch(/send again until/);
  expect(report).not.toMatch(/had arrived before that|passes over/);
});

test('B10 names a primary that serves other clients and ignores a repeated command', async () => {
  const report = await reportOf('B10', [
    [
      'server.ts',
      'if (isKnown) return;',
      "$& if (asked.client === 'c1' && this.state.answered.get(asked.client)?.number === asked.number) return;",
    ],
  ]);
  expect(report).toMatch(/other clients have got answers to.*passes over this one/);
});

test('C12 does not call an answer late that came before the new chain', async () => {
  const report = await reportOf('C12', [
    [
      'chain-server.ts',
      'if (!isUnderWay) this.follow(',
      `const last = this.state.answered.get(asked.client);
      if (isUnderWay && this.sent.at(-1)?.client !== asked.client && last !== undefined)
        this.send(asked.client, { kind: 'answer', ...last });
      $&`,
    ],
  ]);
  expect(report).toMatch(/too early, on a message that s1 sent.*has passed every server/);
  expect(report).not.toMatch(/later than usual/);
});

test('C12 does not call an answer early that waited for a timer', async () => {
  const report = await reportOf('C12', [
    ['chain-client.ts', 'this.chain = message.chain;', '$& if (this.number > 1) return;'],
  ]);
  expect(report).toMatch(/later than usual/);
  expect(report).not.toMatch(/too early/);
});

const COUNTS_THE_SAME_NUMBER: Edit[] = [
  [
    'register-client.ts',
    "this.ask({ kind: 'keep', key: command.key, held });",
    `const [same] = [...this.answers].filter(([, one]) => one?.version.number === held.version.number);
    this.question = { kind: 'keep', key: command.key, held };
    this.number += 1;
    this.answers = new Map(same === undefined ? [] : [same]);
    this.sendQuestion();`,
  ],
];

test('D13 names a reader that counts a server with the same number as having the value', async () => {
  const report = await reportOf('D13', COUNTS_THE_SAME_NUMBER);
  expect(report).toMatch(/when only s\d had confirmed the writing back/);
  expect(report).not.toMatch(/do not agree/);
});

test('D13 blames the order of writes if a majority has confirmed each writing back', async () => {
  const report = await reportOf('D13', [
    [
      'register-client.ts',
      '(isLater(one.version, other.version) ? -1 : 1)',
      'other.version.number - one.version.number',
    ],
  ]);
  expect(report).toMatch(/do not agree on the later write/);
  expect(report).not.toMatch(/had confirmed/);
});

test('D5 lets a reader leave the writing back out only for the same number and writer', async () => {
  const report = await reportOf('D5', [
    [
      'register-client.ts',
      'if (latest === undefined) return;',
      "$& if (command.kind === 'get') return this.finish(latest);",
    ],
  ]);
  expect(report).toMatch(/with the same number and the same writer/);
});
