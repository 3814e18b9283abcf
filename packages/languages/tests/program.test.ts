import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  defineContract,
  invariant,
  logSearch,
  runTests,
  type Subject,
  type TestResult,
} from '@netsplit/harness';
import { openProgram } from '../src/index.ts';

const contract = defineContract({ lab: 'echo', roles: { client: 'Client', server: 'Server' } });

/** Answers each line with what `answer` makes of it. */
const program = (answer: string): string => `
import { createInterface } from 'node:readline';
for await (const text of createInterface({ input: process.stdin })) {
  const line = JSON.parse(text);
  const answer = ${answer};
  console.log(typeof answer === 'string' ? answer : JSON.stringify(answer));
}
`;

function open(source: string, limitMs?: number) {
  const cwd = mkdtempSync(join(tmpdir(), 'netsplit-language-'));
  writeFileSync(join(cwd, 'node.mjs'), source);
  const command = `'${process.execPath}' node.mjs`;
  const subject = openProgram({
    command,
    cwd,
    contract,
    ...(limitMs !== undefined && { limitMs }),
  });
  onTestFinished(() => {
    subject.close();
    rmSync(cwd, { recursive: true });
  });
  return subject;
}

const HELLO = "line.type === 'hello' ? { protocol: 1 } : ";
const nodes = { c1: 'client', s1: 'server' };

test('a program sends, answers, and shows its state', async () => {
  const subject = open(
    program(`${HELLO} line.type === 'state' ? { state: { seen: line.node } }
      : line.type === 'request' ? { effects: [{ do: 'send', to: 's1', message: { id: line.id } }] }
      : line.type === 'message' && line.from === 'c1' ? { effects: [{ do: 'send', to: 'c1', message: line.message }] }
      : line.type === 'message' ? { effects: [{ do: 'respond', id: line.message.id, response: line.nowMs }] }
      : {}`),
  );
  expect(subject.copies).toBe(false);
  const cluster = subject.cluster({ nodes, network: { delayMs: 5 } });
  const asked = cluster.request('c1', 'hello');
  await cluster.runFor(100);
  expect(asked.response).toBe(10);
});

test('a node that starts again has an empty memory, and what it synced on its disk', async () => {
  const subject = open(
    program(`${HELLO} line.type === 'request'
      ? { effects: [{ do: 'write', key: 'said', value: line.request }, { do: 'sync' }] }
      : line.type === 'start' ? { effects: [{ do: 'output', kind: 'began', data: [line.node, line.disk] }] } : {}`),
  );
  const began: unknown[] = [];
  const cluster = subject.cluster({
    nodes: { c1: 'client' },
    faults: [{ kind: 'crash', atMs: 10, node: 'c1', forMs: 10 }],
    invariants: [
      invariant('outputs are seen', () => (act) => {
        if (act.kind === 'output') began.push(act.data);
      }),
    ],
  });
  cluster.request('c1', 'hello');
  await cluster.runFor(100);
  expect(began).toEqual([
    [1, {}],
    [2, { said: 'hello' }],
  ]);
});

test('a node starts with a torn write on its disk, and is told the key', async () => {
  const subject = open(
    program(`${HELLO} line.damaged ? { effects: [{ do: 'output', kind: 'torn', data: line.damaged }] }
      : { effects: [{ do: 'write', key: 'k' + line.node, value: { text: 'not synced' } }] }`),
  );
  const cluster = subject.cluster({
    nodes: { c1: 'client' },
    faults: [1, 3, 5, 7, 9].map((atMs) => ({
      kind: 'crash',
      atMs,
      node: 'c1',
      forMs: 1,
      disk: 'torn',
    })),
  });
  await cluster.runFor(20);
  expect(cluster.outputs('torn').at(-1)?.data).toEqual([expect.stringMatching(/^k\d$/)]);
});

test.each([
  [
    'says what does not fit',
    "{ effects: [{ do: 'send', to: 's1' }] }",
    /answered .*"type":"start".*at effects\.0\.message/s,
  ],
  [
    'says what is no JSON',
    "'hello'",
    /with hello\nwhich the protocol does not allow: it is no JSON/,
  ],
  [
    'says why it ended',
    "process.exit(console.error('out of luck') ?? 3)",
    /ended instead of answering .*out of luck/s,
  ],
  [
    'refuses an answer that is nested too deep',
    `'{"effects":' + '['.repeat(9999) + ']'.repeat(9999) + '}'`,
    /nested more than 500/,
  ],
  [
    'passes on an error',
    "{ error: { message: 'KeyError: 7', trace: 'node.py:3' } }",
    /KeyError: 7/,
  ],
])('%s', async (_, answer, expected) => {
  const cluster = open(program(HELLO + answer)).cluster({ nodes });
  await expect(cluster.runFor(10)).rejects.toThrow(expected);
});

test('ends a program that does not answer, and starts it again for the next cluster', async () => {
  const subject = open(
    program(`${HELLO} line.id === 's1' && (() => { while (line.role === 'server') {} })() || {}`),
    500,
  );
  await expect(subject.cluster({ nodes }).runFor(10)).rejects.toThrow(/never returned/);
  await subject.cluster({ nodes: { c1: 'client' } }).runFor(10);
});

test('refuses a program that is none, with what it said', () => {
  expect(() => open("throw new Error('no such thing')")).toThrow(/no such thing/);
});

test('ends a program that a launcher has started', async () => {
  const subject = openProgram({
    command: `sh -c 'read l; echo {\\"protocol\\":1}; sleep 1000; true'`,
    cwd: tmpdir(),
    contract,
    limitMs: 200,
  });
  await expect(subject.cluster({ nodes }).runFor(10)).rejects.toThrow(/never returned/);
});

test('a search without random numbers can start a program’s nodes', () => {
  const subject = open(
    program('({ hello: { protocol: 1, copies: true }, state: { state: {} } })[line.type] ?? {}'),
  );
  expect(subject.search({ nodes, properties: [] }, {}).advance()).toBe(false);
});

/** The result of a search on a replicated log, in which c1 has to answer 1 to each of its requests. */
async function logSearchOf(subject: Subject, requests = 1): Promise<TestResult | undefined> {
  const search = logSearch({
    id: 'A1',
    title: 'the answer is 1',
    reading: { work: 'schneider-1990', section: '1' },
    guide: 'Answer 1.',
    violates: 'the answer is 1',
    scene: {
      nodes: { c1: 'client' },
      log: 'l1',
      changes: [],
      commands: Array.from({ length: requests }, () => ({ node: 'c1', request: null })),
      stages: [{ changes: 0, answers: 0, states: 100 }],
      wrong: (answers) =>
        answers.every(({ response }) => response === 1) ? undefined : 'c1 did not answer 1',
    },
  });
  return (await runTests({ tests: [search], subject }))[0];
}

test('a search on a replicated log finds the wrong answer of a program', async () => {
  const subject = open(
    program(`line.type === 'hello' ? { protocol: 1, copies: true }
      : line.type === 'state' ? { state: {} }
      : line.type === 'request' ? { effects: [{ do: 'respond', id: line.id, response: 2 }] } : {}`),
  );
  expect((await logSearchOf(subject))?.failure?.violation.sentence).toBe('c1 did not answer 1');
});

test('a search on a replicated log gives a program the random number that it gives a class', async () => {
  const subject = open(
    program(`line.type === 'hello' ? { protocol: 1, copies: true, asksDraws: true }
      : line.type === 'state' ? { state: {} }
      : line.type === 'request' ? { ask: 'draw' }
      : line.type === 'drawn' ? { effects: [{ do: 'respond', id: 'r1', response: line.value / 2 ** 31 }] } : {}`),
  );
  expect((await logSearchOf(subject))?.status).toBe('passed');
});

/** A client that answers at once. Its timer counts to two, and it outputs the count. `state` is an expression of `node`. */
const counting = (state: string): string => `
const nodes = {};
function answerTo({ type, node: number, of, id }) {
  if (type === 'hello') return { protocol: 1, copies: true };
  const node = (nodes[number] ??= { count: 0, ...nodes[of] });
  if (type === 'copy') return {};
  if (type === 'state') return { state: ${state} };
  if (type === 'request') return { effects: [{ do: 'respond', id, response: 1 }] };
  if (type === 'timer') node.count = Math.min(node.count + 1, 2);
  return { effects: [{ do: 'timer', name: 'count', delayMs: 1 }, { do: 'output', kind: 'count', data: node.count }] };
}
${program('answerTo(line)')}`;

function searched(source: string, holds: () => true | string) {
  const properties = [{ kind: 'always', name: 'it holds', holds }] as const;
  const search = open(source).search({ nodes: { c1: 'client' }, timers: 3, properties }, {});
  search.advance();
  return search.result();
}

test('a search claims all states only of a program whose state leaves nothing out', () => {
  expect(searched(counting('node'), () => true).complete).toBe(true);
  expect(searched(counting('{}'), () => true)).toMatchObject({
    complete: false,
    hasHiddenState: true,
  });
});

test('a failure of a search says that the program’s state leaves out data', () => {
  const whyOf = (state: string): string | undefined => {
    let states = 0;
    return searched(counting(state), () => ++states < 3 || 'it broke').properties[0]?.why;
  };
  expect(whyOf('node')).toBe('it broke');
  expect(whyOf('{}')).toMatch(/^it broke\. .*c1 .*`state` leaves out data/);
});

test('a wrong answer fails with the same words, however many lines came before it', async () => {
  const subject = open(program(`${HELLO} line.request === 'last' ? 'wrong' : {}`));
  const failureAfter = async (...requests: string[]): Promise<string> => {
    const cluster = subject.cluster({ nodes });
    for (const request of requests) cluster.request('c1', request);
    return String(await cluster.runFor(1).catch(String)).replace(/"r\d"/, '');
  };
  const first = await failureAfter('last');
  expect(first).toContain('does not allow');
  await failureAfter('in an earlier cluster');
  expect(await failureAfter('first', 'last')).toBe(first);
});
