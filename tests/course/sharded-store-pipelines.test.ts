// Designs of sharded-store with several messages under way: commands of one client, and pieces of one shard.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const SERVER = 'shard-server.ts';
const client = readFileSync(
  new URL('../../labs/sharded-store/solution/client.ts', import.meta.url),
  'utf8',
);

/** The client has one command under way for each value of `lane`. */
const lanesBy = (lane: string): Edit[] => [
  [SERVER, 'if (this.asked.get(client) !== number) return;', ''],
  [
    'client.ts',
    client.slice(
      client.indexOf('  override onRequest'),
      client.indexOf('  private askForConfiguration'),
    ),
    `onStart() { this.onTimer(); }
    onRequest(id, command) { this.waiting.push({ id, command, lane: ${lane}, number: this.number++ }); }
    onTimer() {
      this.attempts += 1;
      this.askForConfiguration();
      this.setTimer('retry', RETRY_AFTER_MS);
      for (const { lane, number, command } of this.waiting) {
        const group = this.configuration.shards[shardOf(command.key)];
        const isFirst = this.waiting.find((one) => one.lane === lane).number === number;
        if (group && isFirst) this.sendTo(group, { kind: 'command', number, command });
      }
    }
    onMessage(_from, { configuration, number, result }) {
      if (configuration?.number > this.configuration.number) this.configuration = configuration;
      const at = this.waiting.findIndex((one) => one.number === number);
      if (at !== -1 && result !== null) this.respond(this.waiting.splice(at, 1)[0].id, { kind: 'done', result });
    }`,
  ],
];

const PIECES: Edit[] = [
  [SERVER, '  ticks = 0;', '  ticks = 0; pieces = {};'],
  [
    SERVER,
    "if (data !== undefined) this.send(from, { ...message, kind: 'given', data });",
    `const count = data === undefined ? 0 : Math.max(1, Math.ceil(data.store.length / 10));
    for (let at = 0; at < count; at++)
      this.send(from, { ...message, kind: 'given', at, count, data: { ...data, store: data.store.slice(10 * at, 10 * at + 10) } });`,
  ],
  [
    SERVER,
    'this.awaited.delete(entry.shard);',
    `const pieces = (this.pieces[entry.shard] ??= []);
    if (pieces.some(({ at }) => at === entry.at)) return;
    pieces.push(entry);
    if (pieces.length < entry.count) return;
    entry = { ...entry, data: { ...entry.data, store: pieces.flatMap(({ data }) => data.store) } };
    delete this.pieces[entry.shard];
    this.awaited.delete(entry.shard);`,
  ],
];

test('B16 and C31 accept one command under way for each shard, and a shard in pieces', async () => {
  const edits = [...lanesBy('shardOf(command.key)'), ...PIECES];
  expect(sentencesOf(await failuresWith('sharded-store', edits, 'B16 C31'))).toEqual([]);
});

test('B16 rejects one command under way for each key', async () => {
  const failures = await failuresWith('sharded-store', lanesBy('command.key'), 'B16');
  expect(sentencesOf(failures).join()).toContain('for each of 40 keys');
});

test.each([
  ['counts a piece twice', 'pieces.some(({ at }) => at === entry.at)', 'false'],
  [
    'serves a shard with its last piece',
    'pieces.length < entry.count',
    'entry.at < entry.count - 1',
  ],
])('C31 rejects a group that %s', async (_, was, now) => {
  const failures = await failuresWith('sharded-store', [...PIECES, [SERVER, was, now]], 'C31');
  expect(sentencesOf(failures).join()).toContain('lost, repeated and reordered');
});
