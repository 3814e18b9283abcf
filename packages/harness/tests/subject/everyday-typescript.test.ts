// Right code must not fail because of a common way to write it.
import { join } from 'node:path';
import { encodeFields } from '@netsplit/simulator';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Realm, realmScript, typeCheck } from '../../src/subject/index.ts';
import { labFolder, load, newNode, outputsOf, recordingContext, serverWith } from './lab-folder.ts';

test.each([
  [
    "enum Role { Leader = 'leader', None = -1, Next }",
    '',
    '[Role.Leader, Role.Next]',
    ['leader', 0],
  ],
  ['enum Role { Follower, Leader }', 'role = Role.Leader;', 'Role[this.role]', 'Leader'],
  ['const enum Role { Follower }', '', 'Role.Follower', 0],
  ['', 'log = [7]; get last() { return this.log.at(-1); }', 'this.last', 7],
  ['', 'log = [7]; set last(to: number) { this.log[0] = to; }', '(this.last = 8, this.log)', [8]],
  ['', 'private static readonly RETRY_MS = 2 * 25;', 'Server.RETRY_MS', 50],
  ['const RANGES = [[150, 300]] as const;', '', 'RANGES', [[150, 300]]],
  ["const Role = { Leader: 'leader' } as const;", '', 'Role.Leader', 'leader'],
  [
    'const ROWS = [{ ms: [5] }] as const;',
    '',
    '[ROWS[0], ROWS[0].ms].map(Object.isFrozen)',
    [true, true],
  ],
  ['', 'static readonly MS = { retry: 5 } as const;', 'Object.isFrozen(Server.MS)', true],
  ['const NONE = [[]] as const;', '', 'Object.isFrozen(NONE[0])', true],
  ['', 'static readonly NONE = [] as const;', 'Object.isFrozen(Server.NONE)', true],
  ["const KINDS = ['a'] as const satisfies readonly string[];", '', 'KINDS', ['a']],
  ['const LIMITS = Object.freeze({ ms: 5 }); const MS = LIMITS?.ms;', '', 'MS', 5],
  [
    "import own from './index.ts'; export default { limits: { ms: 5 } };",
    '',
    '[own.limits.ms, Object.isFrozen(own.limits)]',
    [5, true],
  ],
  [
    '',
    'n = 0; use() { using _ = { [Symbol.dispose]: () => (this.n = 1) }; }',
    '(this.use(), this.n)',
    1,
  ],
  [
    '',
    'failed: number[] = []; use(n: number) { for (const at of [1, 2]) try { using _ = null; if (at === n) throw at; } catch { this.failed.push(at); } }',
    '(this.use(1), this.failed)',
    [1],
  ],
  ['const ALL = Object.freeze({ none: [] as const });', '', 'Object.isFrozen(ALL.none)', true],
  ['class Object {} const NONE = [] as const;', '', 'NONE', []],
  [
    'export default Object.freeze({ retry: { ms: ms() } }); function ms() { return 5; }',
    '',
    '1',
    1,
  ],
  ['export default ms() as number; function ms() { return 5; }', '', '1', 1],
  ['const SERVER = /^s\\d+$/i;', '', "SERVER.test('s1')", true],
  [
    '',
    '',
    '[Math.pow(2, 10), Math.pow(10, -2), Math.pow(0, 0), Math.pow(-1.5, 3)]',
    [1024, 0.01, 1, -3.375],
  ],
  ['', '', 'Math.min(Math.pow(2, 5000), 9)', 9],
  ['', '', '[...new Set([1, 2]).intersection(new Set([2]))]', [2]],
  ['', '', 'Iterator.concat([1], [2]).map((n) => 2 * n).toArray()', [2, 4]],
  ['', '', "Object.groupBy([1, 2], (n) => (n > 1 ? 'b' : 'a'))", { a: [1], b: [2] }],
  [
    '',
    'votes = new Map<number, string[]>();',
    "(this.votes.getOrInsert(1, []).push('s1'), [...this.votes])",
    [[1, ['s1']]],
  ],
  ['', '', "['z', 'B', 'ä'].sort((a, b) => a.localeCompare(b, 'sv'))", ['ä', 'B', 'z']],
  ['', '', "'s9'.localeCompare('s10', undefined, { numeric: true })", -1],
  [
    '',
    'map = new Map([[1, [2]]]);',
    '(structuredClone(this.map).get(1)!.pop(), [...this.map])',
    [[1, [2]]],
  ],
])('%s %s %s', async (top, members, expression, value) => {
  const start = `onStart(): void { this.output('value', ${expression}); }`;
  const code = await load(serverWith(`${members} ${start}`, top));
  expect(code.warnings).toEqual([]);
  expect(outputsOf(code)).toEqual([value]);
});

test('an enum and constants still let nodes share their code', async () => {
  const members = 'static readonly LIMIT = 3; role = Role.Leader;';
  const top =
    'enum Role { Leader } const SIZES = [[1], { a: 1 }] as const; export default { ms: 5 };';
  const code = await load(serverWith(members, top));
  const classes = async () => new Set([1, 2].map(() => newNode(code).fields['constructor'])).size;
  expect(await code.sharing?.(classes)).toBe(1);
});

test.each([
  'new Map()',
  '{ seen: new Set() }',
  'new Map().set(1, 2)',
  '{ seen: new Set().add(1) }',
  'Math.PI > 3 ? new Map() : null',
])('`export default %s` is refused', async (value) => {
  await expect(load(serverWith('', `export default ${value};`))).rejects.toThrow(
    '`export default` stands outside the class',
  );
});

test('the refusal of a call as default export has a remedy that works', async () => {
  const code = (value: string) =>
    load(serverWith('', `export default ${value}; function ms() { return 5; }`));
  await expect(code('ms()')).rejects.toThrow('write `as number`');
  await expect(code('ms() as number')).resolves.toBeDefined();
});

test('a long name with many lists does not inflate the bundle', async () => {
  const lists = `export default { ${'a'.repeat(10_000)}: [${'[],'.repeat(2000)}] };`;
  expect((await load(serverWith('', lists))).bundle.code.length).toBeLessThan(200_000);
});

test('the type check knows the methods of Node.js 26, and advises no library beyond them', async () => {
  const options = join(import.meta.dirname, '../../../../labs/raft/tsconfig.json');
  const labDir = await labFolder({
    'package.json': '{ "type": "module" }',
    'tsconfig.json': JSON.stringify({ extends: options }),
    'src/index.ts': `export const both = (one: Set<1>) => one.union(one).values().toArray();
      export const known = (map: Map<1, 2>) => map.getOrInsert(1, 2);
      export const sum = () => Math.sumPrecise([1]);`,
  });
  expect(await typeCheck(labDir, 'src')).toMatchObject({
    problems: [{ line: 3, message: expect.stringContaining('Node.js 26 lacks it') }],
  });
});

test('the options of a lab let the type check accept an enum', async () => {
  const options = join(import.meta.dirname, '../../../../labs/raft/tsconfig.json');
  const labDir = await labFolder({
    'package.json': '{ "type": "module" }',
    'tsconfig.json': JSON.stringify({ extends: options }),
    'src/index.ts': 'export enum Role { Leader }',
  });
  expect(await typeCheck(labDir, 'src')).toEqual({ kind: 'checked', problems: [] });
});

test('structuredClone copies plain data as that of Node.js does', async () => {
  const realm = new Realm(await realmScript());
  const data = fc.anything({
    withMap: true,
    withSet: true,
    withTypedArray: true,
    withBigInt: true,
    withSparseArray: true,
  });
  const isAlike = fc.property(data, (value) => {
    const copy = realm.compile(`structuredClone(${fc.stringify(value)})`);
    expect(structuredClone(copy)).toEqual(structuredClone(value));
  });
  fc.assert(isAlike, { seed: 1 });
  expect(
    realm.compile('{ const a = {}; a.a = a; const b = structuredClone(a); b.a === b && b !== a }'),
  ).toBe(true);
  expect(() => realm.compile('structuredClone([() => 1])')).toThrow('only plain data');
});

test('no method of console makes a node fail', async () => {
  const names = Object.keys(console).filter(
    (name) => !/^(_|Console|context|createTask)/.test(name),
  );
  const calls = names.map((name) => `console.${name}('${name}');`).join('');
  const code = await load(serverWith(`onStart(): void { ${calls} console.assert(1 > 2, 'odd'); }`));
  const context = recordingContext();
  code.factory('server')(context).start();
  expect(context.logs).toEqual(expect.arrayContaining(['table', 'dir', 'Assertion failed: odd']));
  expect(context.logs.join()).not.toContain('assert');
});

test.each(['log', 'log2', 'log10'] as const)(
  'Math.%s rounds to the same whole numbers as that of Node.js',
  async (name) => {
    const realm = new Realm(await realmScript());
    const own = realm.compile(`Math.${name}`) as (x: number) => number;
    const powers = Array.from({ length: 40 }, (_, at) => [2 ** at, 10 ** (at % 13)]).flat();
    for (const x of [
      -1,
      0.5,
      0.001,
      Infinity,
      ...powers.flatMap((one) => [one - 1, one, one + 1]),
    ]) {
      const [got, wanted] = [own(x), Math[name](x)];
      expect([Math.floor(got), Math.ceil(got)], String(x)).toEqual([
        Math.floor(wanted),
        Math.ceil(wanted),
      ]);
      if (Number.isFinite(wanted)) expect(got).toBeCloseTo(wanted, 12);
    }
  },
);

test('a class that refers to itself keeps its name in a trace', async () => {
  const code = await load(
    serverWith('log = Log.empty();', 'class Log { static empty() { return new Log(); } }'),
  );
  const { fields } = code.factory('server')(recordingContext());
  expect(encodeFields(fields)).toEqual({ log: { '@class': 'Log' } });
});
