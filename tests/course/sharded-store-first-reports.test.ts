import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// Each case makes a mistake in the reference that no mutant has, and reads the report of one test.

const inServer = (was: string, now: string): Edit => ['shard-server.ts', was, now];

const MISTAKES = {
  'an empty shard while it waits': [
    inServer(
      'else this.awaited.set(shard, last);',
      '$& if (last !== null) this.shards.set(shard, { store: new Map(), answered: new Map() });',
    ),
  ],
  'an empty copy if it has none': [
    inServer('isSame(one, message))?.data', '$& ?? { store: [], answered: [] }'),
  ],
  'numbers that move without their results': [
    inServer('[...answered]', "[...answered].map(([id, last]) => [id, { ...last, result: '' }])"),
  ],
  'a refusal that looks like a result': [inServer('result: null', "result: ''")],
  'one shard that ends the wait for all': [
    inServer('this.awaited.delete(entry.shard);', 'this.awaited.clear();'),
  ],
  'a deletion of the shard that is back': [
    inServer("case 'delete':", '$& this.shards.delete(entry.shard);'),
  ],
  'no reply to a copy': [inServer('let result =', 'if (before?.number === number) return; $&')],
} satisfies Record<string, Edit[]>;

test.each<[string, keyof typeof MISTAKES, RegExp]>([
  ['B3', 'no reply to a copy', /Its copies come out of the log/],
  ['C1', 'one shard that ends the wait for all', /has taken no other shard/],
  ['C3', 'an empty copy if it has none', /had not output 'stops' for it/],
  ['C4', 'an empty shard while it waits', /had not output 'serves' for that move/],
  ['C18', 'numbers that move without their results', /It answered the retry/],
  ['C18', 'a refusal that looks like a result', /when it did not serve the shard/],
  ['D5', 'a deletion of the shard that is back', /in which its group gave that shard away/],
])('%s names %s', async (id, mistake, said) => {
  const { sentence } = await findingWith('sharded-store', MISTAKES[mistake], id);
  expect(sentence).toMatch(said);
});

test.each<[id: string, mistake: string, edit: Edit, advice: RegExp]>([
  [
    'A4',
    'a join of a known group that evens the shards out',
    ['shard-master.ts', ' || members.length === groups.length', ''],
    /before you call assign/,
  ],
  [
    'D19',
    'a limit on the copies',
    inServer("this.output('stops'", 'if (this.leaving.length > 16) this.leaving.shift(); $&'),
    /more copies than shards/,
  ],
  [
    'C29',
    'a value that is cut off',
    inServer('[...store]', '$&.map(([key, value]) => [key, value.slice(0, 4096)])'),
    /^A value may have any length/,
  ],
  [
    'C29',
    'a key that is cut off',
    inServer('[...store]', '$&.map(([key, value]) => [key.slice(0, 255), value])'),
    /^A key may have any length/,
  ],
])('%s has a short report with advice on %s', async (id, _mistake, edit, advice) => {
  const found = await findingWith('sharded-store', [edit], id);
  expect(found.advice).toMatch(advice);
  expect(found.sentence.length).toBeLessThan(600);
});
