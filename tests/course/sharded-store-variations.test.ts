import { describe, expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

// Each case edits the reference a little, and runs only the tests that look at the edited behaviour.

const SERVER = 'shard-server.ts';
const SLOW = { timeout: 60_000 };

/** A group has one table of answers. An answer that comes with a shard replaces `own` if the condition holds. */
function oneTable(condition: string): readonly Edit[] {
  return [
    [SERVER, 'leaving: Leaving[] = [];', '$& answered = new Map<NodeId, Answered>();'],
    [SERVER, 'shard?.answered.get(', 'this.answered.get('],
    [SERVER, 'shard.answered.set(', 'this.answered.set('],
    [SERVER, 'answered: [...answered]', 'answered: [...this.answered]'],
    [
      SERVER,
      'answered: new Map(answered) });',
      `$& for (const [client, answer] of answered) { const own = this.answered.get(client); if (${condition}) this.answered.set(client, answer); }`,
    ],
  ];
}

const WAITS_FOR_CONFIRMATIONS: readonly Edit[] = [
  [SERVER, '|| this.awaited.size > 0', '$& || this.leaving.length > 0'],
];

const AS_AN_OBJECT: readonly Edit[] = [
  [SERVER, 'store: [...store]', 'store: Object.fromEntries(store)'],
  [SERVER, 'new Map(store)', 'new Map(Object.entries(store))'],
];

/** A server passes a command for another group on, and relays the answer. */
const FORWARDS: readonly Edit[] = [
  [
    SERVER,
    'return this.take(from, message);',
    `{
      const owner = this.configuration.shards[shardOf(message.command.key)];
      if (message.client) return this.append({ ...message, via: from });
      if (owner && owner !== groupOf(this.id)) this.sendTo(owner, { ...message, client: from });
      $&
    }
    case 'answer': return this.send(message.client, message);`,
  ],
  [SERVER, 'perform({ client,', 'perform({ via, client,'],
  [
    SERVER,
    'if (this.asked.get(client) !==',
    "if (via) this.send(via, { kind: 'answer', client, number, result }); $&",
  ],
];

test.each<[string, string, readonly Edit[]]>([
  ['C6', 'the old group passes a command on to the new one', FORWARDS],
  ['C1 C29', 'a shard travels as an object, as a dict of Python does', AS_AN_OBJECT],
  [
    'C4 C37 C38',
    'one table keeps the newer answers',
    oneTable('!own || own.number < answer.number'),
  ],
  [
    'C16 C39 D1 D17 D18',
    'a group waits for its confirmations before it goes on',
    WAITS_FOR_CONFIRMATIONS,
  ],
  [
    'D15 D18',
    'a group confirms the shards of a change when all of them have come',
    [
      [
        SERVER,
        '|| this.isAwaited(message)',
        '|| (message.number === this.configuration.number && this.awaited.size > 0)',
      ],
    ],
  ],
])('%s pass if %s', SLOW, async (ids, _how, edits) => {
  expect(sentencesOf(await failuresWith('sharded-store', edits, ids))).toEqual([]);
});

interface Mistake {
  readonly mistake: string;
  readonly id: string;
  readonly edits: readonly Edit[];
  readonly sentence: RegExp;
  readonly advice: RegExp;
}

const MISTAKES: readonly Mistake[] = [
  {
    mistake: 'a group takes the answers of a shard over without its log',
    id: 'C4',
    edits: [
      ...oneTable('false'),
      [
        SERVER,
        "case 'given':",
        '$& for (const [client, answer] of message.data.answered) this.answered.set(client, answer);',
      ],
    ],
    sentence: /g2 restarted/,
    advice: /Put the answers into the entry/,
  },
  {
    mistake: 'a move changes the shards of the old configuration',
    id: 'A5',
    edits: [
      [
        'shard-master.ts',
        'shards.map((present, at) => (at === shard ? group : present))',
        'Object.assign(shards, { [shard]: group })',
      ],
    ],
    sentence: /says that configuration 2 was/,
    advice: /share an array/,
  },
  {
    mistake: 'a query for 0 gets the latest configuration',
    id: 'A5',
    edits: [['shard-master.ts', 'number ?? Infinity', 'number || Infinity']],
    sentence: /says that configuration 0 was/,
    advice: /0 is a number/,
  },
  {
    mistake: 'a server takes a configuration over without its log',
    id: 'B2',
    edits: [[SERVER, "this.append({ kind: 'configure'", "this.onEntry({ kind: 'configure'"]],
    sentence: /on a message of m\d, and not on an entry/,
    advice: /in onEntry only/,
  },
  {
    mistake: 'a server takes the data of the present move twice',
    id: 'C17',
    edits: [[SERVER, '!this.isAwaited(entry)', 'entry.number !== this.configuration.number']],
    sentence: /output 'serves' for shard \d .* and again/,
    advice: /still waits for the shard/,
  },
  {
    mistake: 'a move drops a group without shards',
    id: 'A18',
    edits: [
      [
        'shard-master.ts',
        'return { groups, shards: shards.map',
        'return { groups: groups.filter((one) => shards.with(shard, group).includes(one)), shards: shards.map',
      ],
    ],
    sentence: /has not left/,
    advice: /stays in `groups`/,
  },
  {
    mistake: 'a client sends its command once',
    id: 'B1',
    edits: [['client.ts', "this.setTimer('retry', RETRY_AFTER_MS);", '']],
    sentence: /g1 began to serve shard 0 only at #\d+/,
    advice: /send its command again/,
  },
  {
    mistake: 'a client asks one master',
    id: 'C11',
    edits: [['client.ts', 'this.attempts % servers.length', 'group === MASTERS ? 0 : $&']],
    sentence: /sends to m1, which it does not reach, and never to m2/,
    advice: /Ask the masters in turn/,
  },
  {
    mistake: 'a group keeps its own older answer',
    id: 'C37',
    edits: oneTable('!own'),
    sentence: /came back to g1/,
    advice: /higher number/,
  },
  {
    mistake: 'a write is performed twice',
    id: 'C14',
    edits: oneTable('false'),
    sentence: /No order of the commands/,
    advice: /has 'c\d' more often than it was written/,
  },
  {
    mistake: 'a group hands out its oldest copy of a shard',
    id: 'C39',
    edits: [
      [
        SERVER,
        'find((one) => isSame(one, message))',
        'find((one) => one.shard === message.shard && message.number <= this.configuration.number)',
      ],
    ],
    sentence: /moved to g3, to g1 and to g2/,
    advice: /by the shard and the number/,
  },
  {
    mistake: 'a confirmation deletes all copies for the same group',
    id: 'D17',
    edits: [
      [
        SERVER,
        '!isSame(one, entry)',
        'one.to !== this.leaving.find((other) => isSame(other, entry))?.to',
      ],
    ],
    sentence: /five shards from g1 to g2/,
    advice: /both its shard and its configuration/,
  },
  {
    mistake: 'a late confirmation deletes a newer copy',
    id: 'D14',
    edits: [[SERVER, '!isSame(one, entry)', 'one.shard !== entry.shard']],
    sentence: /came out of the log only at #\d+/,
    advice: /compare it in onEntry/,
  },
  {
    mistake: 'an output has the number of the configuration before',
    id: 'C33',
    edits: [[SERVER, 'number: this.configuration.number }', 'number: 1 }']],
    sentence: /'serves' for shard 7 with number 1, but configuration 1 does not give/,
    advice: /number of that configuration/,
  },
  {
    mistake: 'a server goes back to an old configuration',
    id: 'C17',
    edits: [[SERVER, 'next.number !== this.configuration.number + 1 || ', '']],
    sentence: /does not take that shard from g\d\. s\d had come to configuration \d/,
    advice: /check in onEntry that a configuration is the next one/,
  },
  {
    mistake: 'a client keeps to a server that is cut off from the log',
    id: 'C23',
    edits: [['client.ts', 'this.attempts % servers.length', '0']],
    sentence: /c1 sends to s3, which is cut off from the log, and not to s4/,
    advice: /Ask the servers of g2 in turn/,
  },
  {
    mistake: 'a group asks one server for its confirmations',
    id: 'D12',
    edits: [
      [SERVER, 'this.ticks % servers', "(message.kind === 'have-you' ? 0 : this.ticks) % servers"],
    ],
    sentence: /s2 sends to s3, which it does not reach, and not to s4/,
    advice: /Ask the servers of g2 in turn/,
  },
  {
    mistake: 'a retry is answered with the present value',
    id: 'B8',
    edits: [[SERVER, "(before?.result ?? '')", "(shard.store.get(command.key) ?? '')"]],
    sentence: /^c1 was asked .* a \+ 4, and answered '12345'/,
    advice: /ends with its own value/,
  },
  {
    mistake: 'a server answers an old entry with the number of the next command',
    id: 'B6',
    edits: [
      [SERVER, 'this.asked.get(client) !== number) return;', '!this.asked.has(client)) return;'],
      [SERVER, 'this.asked.delete(client);', 'number = this.asked.get(client) ?? 0; $&'],
    ],
    sentence: /No order of the commands/,
    advice: /answers with the number in the entry/,
  },
  {
    mistake: 'a group without shards asks for no configuration, in a random run',
    id: 'C9',
    edits: [[SERVER, 'if (this.awaited.size === 0', '$& && (number < 2 || this.shards.size > 0)']],
    sentence: /g\d does not know that configuration/,
    advice: /its group has left/,
  },
  {
    mistake: 'the shard of a group that has left begins empty',
    id: 'C2',
    edits: [[SERVER, 'if (last === null)', 'if (last === null || !next.groups.includes(last))']],
    sentence: /before any later message of g1 had reached g2/,
    advice: /begins empty only/,
  },
  {
    mistake: 'a group that has left asks for no configuration',
    id: 'C2',
    edits: [[SERVER, 'if (this.awaited.size === 0', '$& && (number < 2 || this.shards.size > 0)']],
    sentence: /g1 does not know that configuration/,
    advice: /its group has left/,
  },
  {
    mistake: 'a group sends shards unasked, but not while it waits for one',
    id: 'C5',
    edits: [
      [SERVER, "this.sendTo(group, { kind: 'give', number, shard });", 'void [shard, group];'],
      [
        SERVER,
        'shard, to } of this.leaving) {',
        "shard, to, data } of this.leaving) { if (this.awaited.size === 0) this.sendTo(to, { kind: 'given', number: left, shard, data });",
      ],
    ],
    sentence: /and (g\d) has not output 'serves'.*(still sends|has sent nothing) to \1/,
    advice: /waits for a shard itself/,
  },
  {
    mistake: 'a group deletes no copy',
    id: 'D3',
    edits: [[SERVER, '!isSame(one, entry)', 'one !== undefined']],
    sentence: /field 'leaving' of s\d .* does not serve any more/,
    advice: /the line in onEntry that deletes the copy/,
  },
];

describe('a report names the cause', () => {
  test.each(MISTAKES)('if $mistake', SLOW, async ({ id, edits, sentence, advice }) => {
    const [failure] = await failuresWith('sharded-store', edits, id);
    expect(failure?.violation.sentence).toMatch(sentence);
    expect(failure?.advice).toMatch(advice);
  });
});

test.each([
  ["case 'give': {", /got give\(/, /send the data that it has kept/],
  ["case 'given':", /got given\(/, /append them to the log of g2/],
  ['if (!this.isAwaited(entry)) return;', /got given\(/, /onEntry has to take them/],
  ['this.awaited.delete(entry.shard);', /got given\(/, /to output 'serves'/],
])('C1 shows the last step of a move whose code ends at %s', SLOW, async (place, event, advice) => {
  const [failure] = await failuresWith('sharded-store', [[SERVER, place, '$& return;']], 'C1');
  expect(failure?.events.at(-1)?.sentence).toMatch(event);
  expect(failure?.advice).toMatch(advice);
  expect(failure?.conclusion ?? '').not.toContain('have-you');
});
