import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';

// Most of these mistakes show only if a second fault or change comes while the first one lasts.

const inMaster = (was: string, now: string): Edit => ['shard-master.ts', was, now];
const inServer = (was: string, now: string): Edit => ['shard-server.ts', was, now];
const inClient = (was: string, now: string): Edit => ['client.ts', was, now];

const QUESTION = "this.sendTo(to, { kind: 'have-you'";

/** The new group repeats a confirmation unasked. `place` is the line at which it begins. */
const confirmsUnasked = (place: string, move: string): Edit[] => [
  inServer('ticks = 0;', '$& owed = [];'),
  inServer(QUESTION, 'if (false) $&'),
  inServer(
    place,
    `this.owed.push({ shard: ${move}.shard, number: ${move}.number, to: this.awaited.get(${move}.shard) }); $&`,
  ),
  inServer(
    'this.ticks += 1;',
    "$& for (const { to, shard, number } of this.owed) if (to && !this.isAwaited({ shard, number })) this.sendTo(to, { kind: 'has-it', shard, number });",
  ),
];

test.each<[id: string, slip: string, edits: Edit[], said: RegExp]>([
  [
    'A10',
    'a query that is answered from the entry of a change',
    [
      inMaster(
        "this.output('configuration', configuration);",
        `$& for (const { id, request: open } of this.waiting) if (open.kind === 'query' && open.number === null) {
          this.waiting = this.waiting.filter((entry) => entry.id !== id);
          this.respond(id, configuration);
        }`,
      ),
    ],
    /had not output configuration \d+ yet.*entry with its own id/,
  ],
  [
    'B15',
    'a put that removes the answers of other clients',
    [
      inServer(
        'result = perform(shard.store, command);',
        "if (command.kind === 'put') shard.answered.clear(); $&",
      ),
    ],
    /^(?!.*c11).*A later write of another client must not remove it/,
  ],
  [
    'C5',
    'a group that goes on if the next configuration leaves its awaited shards alone',
    [
      inServer('if (this.awaited.size === 0) ', ''),
      inServer(
        '|| this.awaited.size > 0',
        '|| [...this.awaited.keys()].some((one) => next.shards[one] !== this.configuration.shards[one])',
      ),
    ],
    /has gone on without that shard.*only when all shards of the present one have come/,
  ],
  [
    'C16',
    'a client that goes back to an old configuration',
    [
      inClient('if (message.configuration.number <= this.configuration.number) return;', ''),
      inClient('message.configuration;\n      this.ask();', 'message.configuration;'),
    ],
    /cut off from the log, and s\d is down.*Keep the configuration with the higher number/,
  ],
  [
    'C16',
    'a client that keeps to the server that waits for the shard',
    [
      inServer('number, result: null', '$&, isAwaited: this.awaited.has(shardOf(command.key))'),
      inClient('attempts = 0;', '$& refuser = null;'),
      inClient('if (message.result === null)', 'if (message.isAwaited) this.refuser = _from; $&'),
      inClient(
        'const server = servers[',
        'const server = servers.find((one) => one === this.refuser) ?? servers[',
      ),
    ],
    /c1 sends to s\d, which it does not reach, and not to s\d.*may crash after it has refused/,
  ],
  [
    'D1',
    'a group that refuses writes while it waits for another shard',
    [
      inServer(
        'if (!this.shards.has(shardOf(command.key))',
        "$& || (command.kind === 'put' && this.awaited.size > 0)",
      ),
    ],
    /Find the condition that holds this write up/,
  ],
  [
    'D7',
    'a server that asks for a confirmation only after it has sent the data',
    [
      inServer('ticks = 0;', '$& hasSent = false;'),
      inServer("case 'give': {", '$& this.hasSent = true;'),
      inServer(QUESTION, 'if (this.hasSent) $&'),
    ],
    /g1 restarted.*has only its log/,
  ],
  [
    'D7',
    'a server that confirms only the data of a message',
    confirmsUnasked('if (this.isAwaited(message)) this.append(message);', 'message'),
    /g2 restarted.*has only its log/,
  ],
  [
    'D19',
    'a group that asks the present owner for the confirmation',
    [
      inServer(
        QUESTION,
        "this.sendTo(this.configuration.shards[shard] === groupOf(this.id) ? to : this.configuration.shards[shard], { kind: 'have-you'",
      ),
    ],
    /and on to g3.*only g2 can confirm this move/,
  ],
])('%s explains %s', async (id, _slip, edits, said) => {
  const { sentence, advice } = await findingWith('sharded-store', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});

test.each<[ids: string, design: string, edits: Edit[]]>([
  [
    'D7 D19',
    'the new group confirms unasked, from the entry with the data',
    confirmsUnasked('this.awaited.delete(entry.shard);', 'entry'),
  ],
  [
    'D7 D19',
    'a group waits for its confirmations before it goes on',
    [inServer('|| this.awaited.size > 0', '$& || this.leaving.length > 0')],
  ],
  ['C16', 'a client retries twice a second', [inClient('3 * ROUND_TRIP_MS', '500')]],
])('%s pass if %s', { timeout: 60_000 }, async (ids, _design, edits) => {
  expect(sentencesOf(await failuresWith('sharded-store', edits, ids))).toEqual([]);
});
