import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// Each case makes a beginner's slip in the reference, and reads the report of the first test that it fails.

const inServer = (was: string, now: string): Edit => ['shard-server.ts', was, now];
const inMaster = (was: string, now: string): Edit => ['shard-master.ts', was, now];
const inClient = (was: string, now: string): Edit => ['client.ts', was, now];

const NO_MOVES: Edit = inMaster(
  'shards: assign(shards, members)',
  'shards: shards.every((one) => members.includes(one)) ? shards : assign(shards, members)',
);

test.each<[id: string, slip: string, edits: Edit[], sentence: RegExp, advice: RegExp]>([
  [
    'A3',
    'an output that only the asked master makes',
    [inMaster("this.output('configuration'", 'if (this.waiting.length > 0) $&')],
    /m2 has output none/,
    /also if the other one was asked/,
  ],
  [
    'A6',
    'a master with an onStart of its own',
    [inMaster('override onTick()', 'override onStart() {} $&')],
    /m1 started at #\d+, and has never asked its log/,
    /super\.onStart\(\)/,
  ],
  [
    'B1',
    'a server with an onTimer of its own',
    [inServer('override onTick()', 'override onTimer() { this.onTick(); } $&')],
    /s1 started at #\d+, and has never asked its log/,
    /onTick instead of onTimer/,
  ],
  [
    'B1',
    'a server with an onMessage of its own',
    [inServer('override onMessageFrom(', 'override onMessage(')],
    /s1 got its first entries at #\d+, and still asks/,
    /rename it to onMessageFrom/,
  ],
  [
    'B1',
    'a server that takes its own name for its group',
    [inServer('groupOf(this.id)', 'this.id')],
    /got that configuration from its log at #\d+, and has output 'serves' for no shard/,
    /groupOf\(this\.id\)/,
  ],
  [
    'B1',
    'a loop that skips shard 0',
    [inServer('group === last', '$& || !shard')],
    /but not with \{"shard":0,"number":1\}/,
    /take 0 for false/,
  ],
  [
    'B1',
    'a question for the present configuration',
    [inServer('number: number + 1 }', 'number }')],
    /only configuration 0/,
    /the number after its own/,
  ],
  [
    'B1',
    'a bare result as the answer',
    [inClient("{ kind: 'done', result: message.result }", 'message.result')],
    /c1 answers "d1" to get d\. That answer has no field 'result'/,
    /this\.respond\(id, \{ kind: 'done', result \}\)/,
  ],
  [
    'B1',
    'one number for all commands',
    [inClient('this.number += 1;', '')],
    /the same result as for its earlier command/,
    /each new command a greater number/,
  ],
  [
    'B1',
    'a server that forgets that it was asked',
    [inServer('this.asked.set(client, number);', '')],
    /The command comes out of the log, as at #\d+, but s\d sends c1 nothing/,
    /has to remember that it was/,
  ],
  [
    'B1',
    'an entry that names the server instead of the client',
    [inServer("kind: 'command', client, number", "kind: 'command', client: this.id, number")],
    /The command comes out of the log/,
    /does not name c1/,
  ],
  [
    'B6',
    'a pause that doubles without a limit',
    [
      inClient('attempts = 0;', '$& pauseMs = 100;'),
      inClient('this.attempts += 1;', '$& this.pauseMs *= 8;'),
      inClient("'retry', RETRY_AFTER_MS", "'retry', this.pauseMs"),
      inClient('this.number += 1;', '$& this.pauseMs = 100;'),
    ],
    /retries ever more seldom/,
    /a limit of a second/,
  ],
  [
    'B9',
    'a client that answers its newest request',
    [inClient('this.waiting.shift()', 'this.waiting.pop()')],
    /but it answered the later request/,
    /not with pop/,
  ],
  ['C1', 'a join that moves no shard', [NO_MOVES], /gives g2 no shard/, /part A/],
  ['C2', 'a join that moves no shard', [NO_MOVES], /gives g1 no shard/, /part A/],
  [
    'C1',
    'a group that skips the configurations without it',
    [
      inServer(
        "return this.append({ kind: 'configure'",
        'if (!message.configuration.groups.includes(groupOf(this.id))) return; $&',
      ),
    ],
    /keeps sending configuration 1 to s\d .* never appended/,
    /not among the groups of configuration 1/,
  ],
  [
    'C1',
    'a group that asks itself for a shard',
    [inServer('this.awaited.set(shard, last)', 'this.awaited.set(shard, group)')],
    /which is of its own group/,
    /The data are with g1/,
  ],
  [
    'C1',
    'Object.entries of a Map',
    [inServer('store: [...store]', 'store: Object.entries(store)')],
    /No message of g1 to g2 has the key/,
    /find a Map empty/,
  ],
  [
    'C1',
    'a group that goes on waiting for a shard that it has',
    [inServer('this.awaited.delete(entry.shard);', '')],
    /for all shards of configuration 2, but has sent nothing to a master/,
    /stop waiting for that shard/,
  ],
  [
    'C2',
    'an old group that asks itself for the confirmation',
    [
      inServer('this.give(shard, group)', 'this.give(shard, last)'),
      // The new group asks late, so the copy is gone by then.
      inServer('of this.awaited) ', '$& if (this.ticks % 9 === 0) '),
    ],
    /nothing comes back.* which is of its own group/,
    /it has to go to g\d/,
  ],
  [
    'C11',
    'a second server that never asks the masters',
    [inServer('if (this.awaited.size === 0', '$& && Number(this.id.slice(1)) % 2 === 1')],
    /has never sent anything to a master/,
    /each server has to do the work/,
  ],
])('%s names %s', async (id, _slip, edits, sentence, advice) => {
  const found = await findingWith('sharded-store', edits, id);
  expect(found.sentence).toMatch(sentence);
  expect(found.advice).toMatch(advice);
});
