import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Edit, failuresWith, testsOf } from './edited-reference.ts';

// Each case makes one mistake in the reference, and reads the report of one test.

const inServer = (was: string, now: string): Edit => ['shard-server.ts', was, now];
const inMaster = (was: string, now: string): Edit => ['shard-master.ts', was, now];
const before = (place: string, code: string): Edit => inServer(place, `${code} ${place}`);

/** One table of clients for all shards. It takes `merged` when a shard brings a later answer. */
function oneTable(merged: string): Edit[] {
  return [
    before('ticks = 0;', 'last = new Map();'),
    inServer('shard?.answered.get', 'this.last.get'),
    inServer('shard.answered.set', 'this.last.set'),
    inServer('[...answered]', '[...this.last]'),
    before(
      "this.output('serves'",
      `for (const [client, answer] of answered)
        if (answer.number > (this.last.get(client)?.number ?? 0)) this.last.set(client, ${merged});`,
    ),
  ];
}

/** The old group sends its shards unasked, and the new one confirms each copy that it does not wait for. */
const UNASKED = [
  inServer("this.sendTo(group, { kind: 'give', number, shard });", 'void [shard, group];'),
  inServer('shard, to } of this.leaving', 'shard, to, data } of this.leaving'),
  inServer("kind: 'have-you', number: left, shard", "kind: 'given', number: left, shard, data"),
  inServer(
    'if (this.isAwaited(message)) this.append(message);',
    `$& else if (message.number <= this.configuration.number)
      this.send(from, { kind: 'has-it', number: message.number, shard: message.shard });`,
  ),
];

/** A server keeps the shards that come before their configuration. `use` is what it does with each at a new configuration. */
function keptEarly(use: string): Edit[] {
  return [
    ...UNASKED,
    before('ticks = 0;', 'early = new Map();'),
    inServer(
      "case 'given':",
      '$& if (message.number > this.configuration.number) this.early.set(message.shard, message);',
    ),
    inServer(
      'return this.configure(entry.configuration);',
      `this.configure(entry.configuration);
      for (const given of this.early.values()) if (this.isAwaited(given)) { ${use} }
      return;`,
    ),
  ];
}

/** The new group repeats each confirmation unasked, until the old one replies that it has no copy. */
function confirmsUnasked({
  sent = 'this.owed',
  keptOnArrival = 'true',
  keptOnReply = '!isSame(one, message)',
}): Edit[] {
  return [
    before('ticks = 0;', 'owed = [];'),
    inServer('of this.leaving) {', `of ${sent}) {`),
    inServer("kind: 'have-you', number: left", "kind: 'has-it', number: left"),
    before(
      'this.awaited.delete(entry.shard);',
      `const to = this.awaited.get(entry.shard);
      this.owed = [...this.owed.filter((one) => ${keptOnArrival}), { number: entry.number, shard: entry.shard, to }];`,
    ),
    inServer(
      "case 'has-it':",
      `case 'no-copy': this.owed = this.owed.filter((one) => ${keptOnReply}); return;
      $& if (message.number <= this.configuration.number && !this.leaving.some((one) => isSame(one, message)))
        this.send(from, { ...message, kind: 'no-copy' });`,
    ),
  ];
}

const MISTAKES = {
  'an extra shard for the first groups': [['assign.ts', 'otherSize - size || ', '']],
  'a refusal that is repeated for every try': [
    before('ticks = 0;', 'refused = new Map();'),
    inServer('!this.shards.has(shardOf(command.key))', 'false'),
    inServer(
      'const shard = this.shards.get(',
      `if (!this.shards.has(shardOf(command.key))) this.refused.set(client, number);
      const shard = this.refused.get(client) === number ? undefined : this.shards.get(`,
    ),
  ],
  'a copy from the time when the configuration arrived': [
    before('ticks = 0;', 'early = new Map(); told = 0;'),
    inServer(
      "return this.append({ kind: 'configure', configuration: message.configuration });",
      `if (this.told < message.configuration.number) this.early = structuredClone(this.shards);
      this.told = message.configuration.number;
      if (this.ticks % 4 === 0) $&
      return;`,
    ),
    inServer(
      'this.shards.get(shard) ?? {}',
      '(this.told === this.configuration.number && this.early.get(shard)) || this.shards.get(shard)',
    ),
  ],
  'confirmations that queue up': confirmsUnasked({ sent: 'this.owed.slice(0, 1)' }),
  'one confirmation for each group': confirmsUnasked({ keptOnArrival: 'one.to !== to' }),
  'a reply that ends all confirmations of its shard': confirmsUnasked({
    keptOnReply: 'one.shard !== message.shard',
  }),
  'shard 0 without a reply': [inServer("case 'have-you':", '$& if (!message.shard) return;')],
  'a question to the present owner': [
    inServer('this.sendTo(to, {', 'this.sendTo(this.configuration.shards[shard], {'),
  ],
  'the deletion of the answers of a live shard': [
    before(
      'this.leaving = this.leaving.filter',
      'if (this.leaving.some((one) => isSame(one, entry))) this.shards.get(entry.shard)?.answered.clear();',
    ),
  ],
  'an early shard that is served without the log': keptEarly(
    'this.append(given); this.early.delete(given.shard); this.onEntry(given);',
  ),
  'an early shard that is kept for ever': keptEarly('this.append(given);'),
  'a confirmation by the old owner of a shard': [
    ...UNASKED,
    inServer('message.number <= this.configuration.number', '$& || this.shards.has(message.shard)'),
  ],
  'a late confirmation of a shard that is sent unasked': [
    ...UNASKED,
    inServer('!isSame(one, entry)', 'one.shard !== entry.shard'),
  ],
  'a client that stays with the last master': [
    [
      'client.ts',
      'this.attempts % servers.length',
      'group === MASTERS ? Math.min(this.attempts, 1) : $&',
    ],
  ],
  'a put that gets a new number at the next group': [
    [
      'client.ts',
      'this.configuration = message.configuration;',
      "if (this.waiting[0]?.command.kind === 'put') this.number += 1; $&",
    ],
  ],
  'a stored refusal': [
    ...oneTable('answer'),
    inServer('!this.shards.has(shardOf(command.key))', 'false'),
    before(
      'if (this.asked.get(client) !==',
      "if (!shard && number > (before?.number ?? 0)) this.last.set(client, { number, result: '' });",
    ),
  ],
  'a refusal that the client takes for a result': [
    ['client.ts', 'message.result === null', 'false'],
    ['client.ts', 'result: message.result', "result: message.result ?? ''"],
  ],
  'an old configuration': [
    inServer(
      'next.number !== this.configuration.number + 1',
      'next.number === this.configuration.number',
    ),
  ],
  'a number without its result': oneTable(
    '{ ...answer, ...this.last.get(client), number: answer.number }',
  ),
  'the deletion of a live shard': [
    before('this.leaving = this.leaving.filter', 'this.shards.get(entry.shard)?.store.clear();'),
  ],
  'a shard without its keys': [inServer('store: [...store]', 'store: []')],
  'a shard without its answers': [inServer('[...answered]', '[]')],
  'a retry that reads the key again': [
    inServer("before?.result ?? ''", "shard.store.get(command.key) ?? ''"),
  ],
  'a shard that bypasses the log': [
    inServer('if (this.isAwaited(message)) this.append(message)', 'this.onEntry(message)'),
  ],
  'a group that waits for a deletion for ever': [
    inServer('this.awaited.size === 0', 'this.awaited.size + this.leaving.length === 0'),
    inServer("case 'delete':", "case 'delete': return;"),
  ],
  'a client that drops the answer to an empty put': [
    [
      'client.ts',
      'message.result === null',
      "!message.result && this.waiting[0]?.command.value === ''",
    ],
  ],
  'a latest configuration that misses moves': [
    ['shard-master.ts', 'done = new', 'shown = NO_GROUPS; done = new'],
    [
      'shard-master.ts',
      'return configuration;',
      "if (request.kind !== 'move') this.shown = configuration; return configuration;",
    ],
    [
      'shard-master.ts',
      'this.find(request.number)',
      'this.find(request.number ?? this.shown.number)',
    ],
  ],
  'a group that can leave only once': [
    ['shard-master.ts', 'done = new', 'left = new Set(); done = new'],
    [
      'shard-master.ts',
      'const next = changed(',
      `if (request.kind === 'leave' && this.left.size === this.left.add(String(request.groups)).size) return this.latest();
      const next = changed(`,
    ],
  ],
  'an id that is a part of another': [
    inMaster('this.done.has(id)', 'false'),
    inMaster(
      'this.done.add(id);',
      'const isCopy = [...this.done].join().includes(id); this.done.add(id);',
    ),
    inMaster('this.change(request);', 'isCopy ? this.latest() : this.change(request);'),
  ],
  'numbers that are sorted as texts': [
    inMaster('number ?? Infinity', 'number ?? [...this.configurations.keys()].sort().at(-1)'),
  ],
  'a group that can join only once': [
    inMaster(
      'const next = changed(',
      `if (request.kind === 'join' && this.configurations.some((one) => request.groups.every((group) => one.groups.includes(group)))) return this.latest();
      const next = changed(`,
    ),
  ],
  'a move that skips the last shard': [inMaster('shards[shard] === group', '$& || shard === 9')],
  'a client that takes configuration 0 for the last word': [
    ['client.ts', 'attempts = 0;', '$& isEmpty = false;'],
    [
      'client.ts',
      'this.attempts += 1;',
      "if (this.isEmpty) return this.setTimer('retry', 100); $&",
    ],
    [
      'client.ts',
      "if (message.kind === 'configuration') {",
      '$& this.isEmpty = message.configuration.number === 0;',
    ],
  ],
  'an output before the data': [
    inServer(
      'else this.awaited.set(shard, last);',
      "else { this.awaited.set(shard, last); this.output('serves', { shard, number: next.number }); }",
    ),
  ],
  'an error on a shard that has not come': [
    inServer(' || this.awaited.size > 0', ''),
    inServer('if (this.awaited.size === 0) ', ''),
    inServer('this.shards.get(shard) ?? {}', 'this.shards.get(shard)'),
  ],
  'a confirmation by a server that is behind its log': [
    inServer(
      'message.number > this.configuration.number || this.isAwaited(message)',
      'this.awaited.has(message.shard)',
    ),
  ],
  'a confirmation on the configuration alone': [inServer(' || this.isAwaited(message)', '')],
  'a confirmation of a shard that comes before its configuration': [
    ...UNASKED,
    inServer('message.number <= this.configuration.number', 'message.number > 0'),
  ],
  'a shard that is handed out while it is served': [
    before(
      'if (data !== undefined) this.send',
      `const live = this.shards.get(message.shard);
      if (live && message.number === this.configuration.number + 1)
        this.send(from, { ...message, kind: 'given', data: { store: [...live.store], answered: [...live.answered] } });`,
    ),
    // g1 hears of each configuration late. The new group appends the first data when g1 has stopped.
    inServer(
      'if (this.awaited.size === 0',
      "$& && (groupOf(this.id) !== 'g1' || this.ticks % 5 === 0)",
    ),
    before('ticks = 0;', 'first = new Map();'),
    inServer(
      'if (this.isAwaited(message)) this.append(message);',
      `const name = message.shard + ' ' + message.number;
      if (!this.first.has(name)) this.first.set(name, [this.ticks, message]);
      const [since, given] = this.first.get(name);
      if (this.isAwaited(given) && this.ticks >= since + 7) this.append(given);`,
    ),
  ],
  'a copy that is handed out in its own configuration only': [
    inServer('data !== undefined', '$& && message.number === this.configuration.number'),
  ],
  'a group that refuses logged commands while it waits': [
    inServer(
      'const shard = this.shards.get(',
      'const shard = this.awaited.size > 0 ? undefined : this.shards.get(',
    ),
    inServer('!this.shards.has(shardOf(command.key))', 'false'),
  ],
  'an answer that only the asked server stores': [
    before('shard.answered.set(', 'if (this.asked.get(client) === number)'),
  ],
  'shard 0 without a confirmation': [inServer('of this.leaving) {', '$& if (!shard) continue;')],
  'a copy for members only': [
    inServer('data !== undefined', '$& && this.configuration.groups.includes(groupOf(from))'),
  ],
} satisfies Record<string, Edit[]>;

type Mistake = keyof typeof MISTAKES;

test.each<[string, Mistake, RegExp, RegExp]>([
  [
    'A4',
    'a latest configuration that misses moves',
    /a move made configuration 2/,
    /after every change/,
  ],
  ['A18', 'a group that can leave only once', /still among the groups/, /any number of times/],
  [
    'B10',
    'a client that drops the answer to an empty put',
    /c1 answers a ← ''\./,
    /an empty result/,
  ],
  ['C1', 'a stored refusal', /answered '' to d ← d1 .* did not serve/, /Store nothing/],
  ['D5', 'a stored refusal', /did not serve/, /a refusal is not stored/],
  [
    'C1',
    'a refusal that the client takes for a result',
    /did not serve/,
    /^A refusal is no result/,
  ],
  [
    'C10',
    'an old configuration',
    /configuration 1 again .* behind configuration 2/,
    /the next one/,
  ],
  ['C14', 'a number without its result', /Then the shard moved/, /number and its result together/],
  ['D5', 'the deletion of a live shard', /reached the log of g2/, /only the old copy/],
  ['A10', 'an id that is a part of another', /that change is not made/, /r1 is a part of r10/],
  ['A10', 'numbers that are sorted as texts', /configuration 9 is the latest/, /as numbers/],
  ['A11', 'a group that can join only once', /g1 has left and joins again/, /any number of times/],
  ['A18', 'a move that skips the last shard', /After move shard 9/, /refuses this move/],
  ['B1', 'a refusal that the client takes for a result', /did not serve/, /^A refusal is no/],
  ['B6', 'a client that takes configuration 0 for the last word', /no group yet/, /masters again/],
  ['C1', 'an output before the data', /before any later message/, /^Output 'serves' only when/],
  ['C5', 'an error on a shard that has not come', /TypeError/, /still waits for that shard/],
  ['D3', 'shard 0 without a confirmation', /'leaving' .* value of shard 0,/, /Each shard/],
  ['D19', 'a copy for members only', /given back to g1\. (?!When)/, /A group that has left/],
  ['C45', 'an early shard that is served without the log', /s3 restarted/, /out of the log/],
  ['D23', 'an early shard that is kept for ever', /still keeps/, /drop that copy/],
  ['D8', 'a confirmation by the old owner of a shard', /s1 replied to such/, /confirms nothing/],
  ['D14', 'a late confirmation of a shard that is sent unasked', /got entries/, /removes the copy/],
  ['C11', 'a client that stays with the last master', /sends to m2, which/, /first one again/],
  ['C26', 'a put that gets a new number at the next group', /with number/, /also for a put/],
  [
    'D4',
    'a confirmation by a server that is behind its log',
    /s\d sent that message at #\d+, when it had not read configuration 3/,
    /has not come to a configuration confirms none/,
  ],
  [
    'D4',
    'a confirmation on the configuration alone',
    /had read configuration 3 from its log, but had not output 'serves'/,
    /Neither the configuration nor a message/,
  ],
  [
    'D5',
    'a confirmation on the configuration alone',
    /had read configuration 3 from its log, but had not output 'serves'/,
    /Neither the configuration nor a message/,
  ],
  [
    'D4',
    'a confirmation of a shard that comes before its configuration',
    /replied to such a message/,
    /behind its log confirms nothing/,
  ],
  [
    'C3',
    'a shard that is handed out while it is served',
    /had sent the key to s\d at #\d+, when it still served the shard/,
    /^Hand a shard out only after/,
  ],
  [
    'C5',
    'a copy that is handed out in its own configuration only',
    /has a key of that shard/,
    /hands out every copy, however old/,
  ],
  ['D1', 'a group that refuses logged commands while it waits', /g1 is down/, /of each shard/],
  [
    'B3',
    'an answer that only the asked server stores',
    /first message that has 'b' twice/,
    /every server/,
  ],
  [
    'A2',
    'an extra shard for the first groups',
    /g\d+ could have kept shard \d/,
    /those that have the most shards now/,
  ],
  [
    'C1',
    'a refusal that is repeated for every try',
    /serves shard 0 and refuses the command.* the same reply at #\d+/,
    /^A refusal holds for one try only/,
  ],
  [
    'D1',
    'a group that refuses logged commands while it waits',
    /refuses the command.* still on its way from g1 to g3/,
    /^Look whether that move keeps g3/,
  ],
  [
    'C3',
    'a copy from the time when the configuration arrived',
    /which stopped at #\d+, sent s\d the key with/,
    /not when a master sends it/,
  ],
  [
    'C5',
    'a copy that is handed out in its own configuration only',
    /has since read configuration \d/,
    /whoever has the shard now/,
  ],
  ['D3', 'confirmations that queue up', /never confirmed .* still busy/, /not only for the oldest/],
  ['D3', 'one confirmation for each group', /never confirmed .* But s\d/, /must not replace it/],
  ['D3', 'shard 0 without a reply', /never confirmed .* although/, /each time it is asked/],
  [
    'D14',
    'the deletion of the answers of a live shard',
    /'122'.* At #\d+, an entry/,
    /answers alone/,
  ],
  ['D19', 'a question to the present owner', /which is of its own group g1/, /only g2 can confirm/],
  [
    'D22',
    'a reply that ends all confirmations of its shard',
    /got a reply of s\d about another move: shard 7/,
    /so compare both/,
  ],
])('%s names %s', async (id, mistake, sentence, advice) => {
  const [failure] = await failuresWith('sharded-store', MISTAKES[mistake], id);
  expect(failure?.violation.sentence).toMatch(sentence);
  expect(failure?.advice).toMatch(advice);
});

test.each<[string, Mistake]>([
  ['C1', 'a shard without its keys'],
  ['C10', 'a shard that bypasses the log'],
  ['C10', 'a group that waits for a deletion for ever'],
  ['C14', 'a shard without its answers'],
  ['C14', 'a retry that reads the key again'],
  ['D5', 'a shard without its keys'],
])('%s names none of these causes for %s', async (id, mistake) => {
  const [failure] = await failuresWith('sharded-store', MISTAKES[mistake], id);
  expect(failure?.violation.sentence).not.toMatch(
    /did not serve|behind configuration|Then the shard moved|reached the log/,
  );
});

test.each([
  ['A3', 'one-group-has-the-rest', /differ by one shard at most/],
  ['A4', 'the-last-group-leaves', /The rule .* every shard to one of its groups/],
  ['A10', 'finds-a-group-by-a-part-of-its-name', /lack g1, g2, which no leave has named/],
  ['B14', 'skips-an-empty-put', /The key should hold ''/],
  ['C2', 'marks-of-gets-begin-anew', /^(?!.*Hand a shard out only after)/s],
  ['C3', 'asks-the-first-owner-again', /still sends to g3 .* had the shard earlier/s],
  ['C5', 'gives-nothing-while-it-waits', /also\s+while\s+it\s+waits\s+for\s+a\s+shard/],
  ['C6', 'reads-from-the-kept-copy', /as soon as the command arrived/],
  ['C6', 'a-new-number-for-the-next-group', /keeps\s+the\s+number\s+of\s+its\s+command/],
  ['C7', 'deletes-what-it-has-sent', /was moved to g2, and the network has healed/],
  ['C8', 'the-answers-stay-behind', /another one at (#\d+).*gave shard \d away.*\n +\1 /s],
  ['C9', 'a-late-get-lowers-the-number', /at (#\d+), came a different entry.*\n +\1 /s],
  ['C9', 'checks-the-shard-on-arrival-only', /\n +(#\d+) .*stopped serving the shard at \1\./s],
  ['C18', 'the-answers-stay-behind', /came out of the log at (#\d+) \(s1\).*\n +\1 /s],
  ['C18', 'a-new-number-for-the-next-group', /with number 4 at #\d+, and with number 5/],
  ['C18', 'gives-away-and-still-serves', /after it had stopped serving/],
  ['C18', 'serves-before-the-data-came', /before any later message of g1/],
  ['C27', 'gives-nothing-while-it-waits', /At (#\d+), .* neither replied.*\n +\1 [^\n]*got give/s],
  ['D10', 'confirms-no-past-move', /At (#\d+), .* neither replied.*\n +\1 [^\n]*got have-you/s],
  ['D11', 'deletes-in-order-only', /At (#\d+), an entry .*\n +\1 [^\n]*delete/s],
  ['D11', 'gives-up-on-old-confirmations', /Neither group has sent the other anything/],
  ['D15', 'one-reply-ends-all-confirmations', /ends\s+only\s+the\s+confirmation/],
  ['D19', 'asks-an-earlier-owner-to-confirm', /which is of g2.*only\s+g3\s+can\s+confirm/s],
  ['D19', 'a-new-join-clears-the-copies', /no field of g1 had the value.*confirmed\s+nothing/s],
  ['D19', 'does-not-wait-for-its-shards', /give away only data that it has/],
  ['D19', 'skips-configurations', /never got that configuration/],
])('%s leads to the mistake of %s', async (id, mutant, said) => {
  const labDir = join(import.meta.dirname, '../../labs/sharded-store');
  const [result] = await runTests({
    tests: (await testsOf('sharded-store')).filter((one) => one.id === id),
    subject: await loadSubject({ labDir, source: { mutant } }),
  });
  expect(result?.failure?.text).toMatch(said);
});

test('a server may keep a shard that comes before its configuration', async () => {
  const edits = keptEarly('this.append(given); this.early.delete(given.shard);');
  expect(await failuresWith('sharded-store', edits, 'C45 D23')).toEqual([]);
});

test('a shard that has come back may wait for the confirmation of its old copy', async () => {
  const isKept = 'this.leaving.some((one) => one.shard === shardOf(command.key))';
  const edits = [inServer('!this.shards.has(shardOf(command.key))', `$& || ${isKept}`)];
  expect(await failuresWith('sharded-store', edits, 'D14')).toEqual([]);
});

test('D3 names no missing confirmation if another field keeps the values', async () => {
  const edits = [
    before('ticks = 0;', 'seen = [];'),
    before('this.awaited.delete(', 'this.seen.push(entry);'),
  ];
  const [failure] = await failuresWith('sharded-store', edits, 'D3');
  expect(failure?.violation.sentence).toMatch(/The field 'seen' (?!.*confirm)/);
});

test('B4 tells a wrong answer after a restart from a lost value', async () => {
  const tooEarly = "result: command.kind === 'get' ? '' : null";
  const [failure] = await failuresWith(
    'sharded-store',
    [['shard-server.ts', 'result: null', tooEarly]],
    'B4',
  );
  expect(failure?.violation.sentence).toContain('so it is not lost');
});
