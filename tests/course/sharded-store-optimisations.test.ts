import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith } from './edited-reference.ts';

// Each case gives the reference an optimisation or a limit with one mistake, and reads the finding of one test.

const inServer = (was: string, now: string): Edit => ['shard-server.ts', was, now];
const inMaster = (was: string, now: string): Edit => ['shard-master.ts', was, now];
const inClient = (was: string, now: string): Edit => ['client.ts', was, now];
const field = (code: string): Edit => inServer('ticks = 0;', `$& ${code}`);

/** A shard moves in pieces of a hundred keys. The new group serves it when `isWhole` holds. */
function inPieces(isWhole: string): Edit[] {
  return [
    field('pieces = new Map();'),
    inServer(
      "if (data !== undefined) this.send(from, { ...message, kind: 'given', data });",
      `const count = data ? Math.ceil(data.store.length / 100) || 1 : 0;
      for (let at = 0; at < count; at++) {
        const store = data.store.slice(100 * at, 100 * at + 100);
        this.send(from, { ...message, kind: 'given', at, count, data: { ...data, store } });
      }`,
    ),
    inServer(
      'this.awaited.delete(entry.shard);',
      `const got = this.pieces.get(entry.shard) ?? new Map();
      this.pieces.set(entry.shard, got.set(entry.at, entry.data.store));
      if (!(${isWhole})) return;
      this.pieces.delete(entry.shard); $&`,
    ),
    inServer(
      'entry.shard, entry.data)',
      'entry.shard, { ...entry.data, store: [...got.values()].flat() })',
    ),
  ];
}

const MISTAKES = {
  'a table of 128 changes': [
    inMaster('this.done.add(id);', '$& this.done = new Set([...this.done].slice(-128));'),
  ],
  'a table of 128 clients': [
    inServer(
      'shard.answered.set(client, { number, result });',
      `shard.answered.delete(client); $&
      for (const old of [...shard.answered.keys()].slice(0, -128)) shard.answered.delete(old);`,
    ),
  ],
  'a pause that grows and never shrinks': [
    inClient(
      "'retry', RETRY_AFTER_MS",
      "'retry', Math.min(RETRY_AFTER_MS * 8 ** this.attempts, 5000)",
    ),
  ],
  'a number that wraps at 256': [
    inClient('this.number += 1;', 'this.number = (this.number + 1) % 256;'),
  ],
  'a shard that is served at its last piece': inPieces('entry.at === entry.count - 1'),
  'a copy that is performed again': [
    inServer('before.number < number', 'before.number !== number'),
  ],
  'a kept command that is not compared': [
    field('kept = [];'),
    inServer('!this.shards.has(shardOf(command.key))', 'false'),
    inServer(
      'const before = shard?.answered.get(client);',
      'if (!shard && number > 1) return void (this.kept = [[client, number, command]]); $&',
    ),
    inServer(
      "this.output('serves', { shard, number: this.configuration.number });",
      `$& for (const [client, number, command] of this.kept.splice(0))
        this.send(client, { kind: 'answer', number, result: perform(this.shards.get(shard).store, command) });`,
    ),
  ],
  'a batch that stores its answers at its end': [
    inServer(
      "this.append({ kind: 'command', client, number, command });",
      "this.append({ kind: 'command', client, number, command, more: command.key === 'a' ? [] : [{ ...command }] });",
    ),
    inServer(
      'private perform({ client, number, command }',
      'private perform({ client, number, command, more }',
    ),
    inServer(
      'result = perform(shard.store, command);',
      'for (const one of [command, ...more]) result = perform(shard.store, one);',
    ),
  ],
  'a client with a command under way for each key': [
    inClient(
      'if (this.waiting.length === 1) this.ask();',
      `$&
      else if (command.key !== this.waiting[0].command.key)
        this.sendTo('g1', { kind: 'command', number: this.number + this.waiting.length - 1, command });`,
    ),
    inClient(
      "if (message.kind !== 'answer' ||",
      `const later = this.waiting[message.number - this.number];
      if (later && message.number > this.number && !later.isDone) {
        later.isDone = true;
        this.respond(later.id, { kind: 'done', result: message.result });
      } $&`,
    ),
    inClient('this.respond(first.id', 'if (!first.isDone) $&'),
    inServer(
      'if (this.asked.get(client) !== number) return;',
      'if (number < before?.number) return;',
    ),
  ],
  'masters that tell only the latest sixteen configurations': [
    inMaster(
      "if (message.kind !== 'which') return;",
      '$& if ((message.number ?? Infinity) < this.configurations.length - 16) return;',
    ),
  ],
  'a group in which only the first server asks for shards': [
    inServer(
      'of this.awaited) this.sendTo',
      'of this.awaited) if (this.id.slice(1) % 2) this.sendTo',
    ),
  ],
  'a list of known keys that is filled outside the log': [
    inClient(
      'this.attempts % servers.length',
      "message.command?.kind === 'get' ? 1 : group === MASTERS ? $& : 0",
    ),
    field('known = new Set();'),
    inServer(
      'this.asked.set(client, number);',
      "if (command.kind !== 'get') this.known.add(command.key); $&",
    ),
    inServer(
      'result = perform(shard.store, command);',
      "if (command.kind === 'append' && !this.known.has(command.key)) shard.store.delete(command.key); $&",
    ),
  ],
  'a confirmation that is sent once': [
    inServer(
      "this.sendTo(to, { kind: 'have-you', number: left, shard });",
      'void [left, shard, to];',
    ),
    field('owed = [];'),
    inServer(
      'this.ticks += 1;',
      '$& for (const [to, message] of this.owed.splice(0)) this.sendTo(to, message);',
    ),
    inServer(
      'this.awaited.delete(entry.shard);',
      "this.owed.push([this.awaited.get(entry.shard), { kind: 'has-it', number: entry.number, shard: entry.shard }]); $&",
    ),
  ],
} satisfies Record<string, Edit[]>;

test.each<[string, keyof typeof MISTAKES, RegExp, RegExp]>([
  ['A16', 'a table of 128 changes', /after up to 520 later ones/, /ids of all changes/],
  ['B15', 'a table of 128 clients', /130 other clients/, /no number of commands, clients/],
  ['C31', 'a number that wraps at 256', /its command number 256/, /without a limit/],
  ['C31', 'a shard that is served at its last piece', /The key should hold/, /all pieces/],
  ['B6', 'a pause that grows and never shrinks', /gets answers, but slowly/, /^Retry sooner/],
  ['B8', 'a copy that is performed again', /first message that has '2' twice/, /is higher/],
  [
    'C4',
    'a kept command that is not compared',
    /when it began to serve/,
    /^A command that has waited/,
  ],
  [
    'B16',
    'a batch that stores its answers at its end',
    /more than once/,
    /^If an entry has several/,
  ],
  ['B16', 'a client with a command under way for each key', /after its later command/, /overtaken/],
  [
    'C32',
    'masters that tell only the latest sixteen configurations',
    /No master has sent g2/,
    /however old/,
  ],
  [
    'C11',
    'a group in which only the first server asks for shards',
    /g2 has sent g1 nothing since/,
    /each server/,
  ],
  ['C3', 'a list of known keys that is filled outside the log', /have different data/, /not in it/],
  [
    'D7',
    'a confirmation that is sent once',
    /last message of g2 at #\d+, and it was lost/,
    /until it confirms/,
  ],
  [
    'D15',
    'a confirmation that is sent once',
    /appended an entry, which was lost/,
    /Append it again/,
  ],
])('%s names %s', async (id, mistake, sentence, advice) => {
  const found = await findingWith('sharded-store', MISTAKES[mistake], id);
  expect(found.sentence).toMatch(sentence);
  expect(found.advice).toMatch(advice);
});

test('a shard may move in pieces of a hundred keys', async () => {
  const edits = inPieces('got.size === entry.count');
  expect(await failuresWith('sharded-store', edits, 'C31')).toEqual([]);
});
