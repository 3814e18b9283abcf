import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// A node has lost track of one request or move, and goes on with its other work.

const inMaster = (was: string, now: string): Edit => ['shard-master.ts', was, now];
const inServer = (was: string, now: string): Edit => ['shard-server.ts', was, now];

/** The old group sends each shard unasked, to the group that `to` computes. */
const sendsUnasked = (to: string): Edit =>
  inServer(
    "for (const [shard, group] of this.awaited) this.sendTo(group, { kind: 'give', number, shard });",
    `for (const { to, ...move } of this.leaving) this.sendTo(${to}, { kind: 'given', ...move });`,
  );

test.each<[id: string, slip: string, edits: Edit[], said: RegExp]>([
  [
    'A10',
    'a join that counts only if it moves a shard',
    [inMaster('next === undefined', '$& || String(next.shards) === String(shards)')],
    /ten groups had one shard each.*also if it moves no shard/,
  ],
  [
    'A10',
    'an entry that closes all earlier requests',
    [
      inMaster(
        'this.waiting.filter((entry) => entry.id !== id)',
        'this.waiting.slice(this.waiting.findIndex((entry) => entry.id === id) + 1)',
      ),
    ],
    /which it got after r\d+.*says nothing about an earlier one/,
  ],
  [
    'C1',
    'a refusal that ends the retries',
    [['client.ts', 'if (message.result === null)', "$& this.cancelTimer('retry'); $&"]],
    /It has no timer.*keep the timer of the retry after a refusal/,
  ],
  [
    'C5',
    'a shard that is sent to its latest group',
    [
      sendsUnasked('this.configuration.shards[move.shard]'),
      inServer(
        "this.sendTo(to, { kind: 'have-you'",
        'if (this.configuration.shards[shard] === to) $&',
      ),
    ],
    /gets the shard only in configuration \d+.*Store that group with the copy/,
  ],
  [
    'C5',
    'a group that asks no master after it has left',
    [
      inServer(
        'if (this.awaited.size === 0',
        'const isIn = this.configuration.groups.includes(groupOf(this.id)); this.wasIn ||= isIn; $& && (isIn || !this.wasIn)',
      ),
    ],
    /does not have that group.*may join again/,
  ],
  [
    'D3',
    'the copy of a confirmation that removes another shard',
    [
      sendsUnasked('to'),
      inServer(
        'this.leaving = this.leaving.filter((one) => !isSame(one, entry));',
        'this.leaving.splice(this.leaving.findIndex((one) => isSame(one, entry)), 1);',
      ),
    ],
    /confirmation of another move, or a copy of that entry/,
  ],
  [
    'A10',
    'a join that takes the present groups from the shards',
    [inMaster('[...groups, ...named]', '[...shards.filter((one) => one !== null), ...named]')],
    /first in which a group has no shard.*use `groups`/,
  ],
  [
    'D3',
    'a confirmation that counts only in its own configuration',
    [inServer("case 'delete':", '$& if (entry.number !== this.configuration.number) return;')],
    /got the confirmation of shard \d.*has gone on to a later configuration/,
  ],
  [
    'D3',
    'two copies under one key',
    [
      sendsUnasked('to'),
      inServer(
        'this.leaving.push(',
        'this.leaving = this.leaving.filter((one) => one.to !== to); $&',
      ),
    ],
    /stored under the same key/,
  ],
  [
    'D18',
    'a group that sends five shards at a time',
    [sendsUnasked('to'), inServer('...move } of this.leaving', '$&.slice(0, 5)')],
    /keeps 5 shards for g\d, which is down.*a limit of its own/,
  ],
])('%s explains %s', async (id, _slip, edits, said) => {
  const { sentence, advice } = await findingWith('sharded-store', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});
