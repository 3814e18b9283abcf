// The nodes of a test share one evaluation of the code, and the code cannot notice it.
import { expect, test } from 'vitest';
import { labTest, runTests, subjectFor } from '../../src/index.ts';
import { load, newNode, recordingContext, serverWith } from './lab-folder.ts';

/** What three nodes put out at their start, in each of two tests. */
async function outputsInTests(start: string, top: string, given: string) {
  const code = await load(serverWith(`onStart(): void { ${start} }`, top), { 'given.ts': given });
  const outputs: Record<string, unknown[]> = {};
  const tests = ['A1', 'A2'].map((id) =>
    labTest({
      id,
      title: 'three nodes start',
      reading: { work: 'ongaro-2014', section: '5' },
      guide: '',
      run: async (subject) => {
        const cluster = subject.cluster({ nodes: { n1: 'server', n2: 'server', n3: 'server' } });
        await cluster.runFor(10);
        outputs[id] = cluster.outputs().map(({ data }) => data);
      },
    }),
  );
  const results = await runTests({ tests, subject: subjectFor(code) });
  expect(results.map(({ failure }) => failure?.text)).toEqual([undefined, undefined]);
  return outputs;
}

const countOn = (place: string) =>
  `const on = ${place} as any; this.output('n', on.n = (on.n ?? 0) + 1);`;

test.each([
  ['a function', countOn('helper'), 'function helper() {}'],
  ['its class', countOn('this.constructor'), ''],
  ['an enum', countOn('Role'), 'enum Role { Leader }'],
  ['a method', countOn('this.onStart'), ''],
  ['the class Node', countOn('Node'), ''],
  ['its random numbers', countOn('this.random'), ''],
  ['a member of a list at the top', countOn('box'), 'const box = [{}][0];'],
  [
    'the variable of a closure',
    "this.output('n', next());",
    'const next = [(() => { let n = 0; return () => ++n; })()][0];',
  ],
  [
    'a Set at the top',
    "this.output('n', ids.add(this.id).size);",
    'const ids = [new Set<string>()][0];',
  ],
  [
    'a variable of the given code',
    "this.output('n', next());",
    "import { next } from '../given.ts';",
    'let n = 0; export const next = () => ++n;',
  ],
])('a node that counts on %s counts alone', async (_place, start, top, given = '') => {
  expect(await outputsInTests(start, top, given)).toEqual({ A1: [1, 1, 1], A2: [1, 1, 1] });
});

test('a node that counts on a constant list is told to keep a copy in a field', async () => {
  await expect(
    outputsInTests(countOn('LIST'), 'const LIST = [1] as const;', ''),
  ).rejects.toMatchObject({
    actual: expect.arrayContaining([expect.stringMatching(/this\s+object\s+is\s+frozen/)]),
  });
});

test('a node that counts on a constant object is told so, too', async () => {
  const start = 'const all: { n: number } = ALL; all.n += 1;';
  await expect(outputsInTests(start, 'const ALL = { n: 0 } as const;', '')).rejects.toMatchObject({
    actual: expect.arrayContaining([expect.stringMatching(/this\s+object\s+is\s+frozen/)]),
  });
});

test('nodes of code without such state have one class during a test, and only then', async () => {
  const code = await load(serverWith('', 'const LIMITS = Object.freeze([Math.max(1, 2)]);'));
  const classes = async () => new Set([1, 2].map(() => newNode(code).fields['constructor'])).size;
  expect(await code.sharing?.(classes)).toBe(1);
  expect(await classes()).toBe(2);
});

test('each node prints to its own log', async () => {
  const members = "made = console.log('made'); onStart(): void { console.log('started'); }";
  const code = await load(serverWith(members));
  const contexts = [recordingContext(), recordingContext()];
  await code.sharing?.(async () => {
    for (const node of contexts.map(code.factory('server'))) node.start();
  });
  for (const { logs } of contexts) expect(logs).toEqual(['made', 'started']);
});
