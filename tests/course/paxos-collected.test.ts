// A leader that collects commands and proposes them on a timer: right designs pass the scenes by hand, and their mistakes fail.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';
import { collectsCommands } from './paxos-edits.ts';

const REPLICA = 'replica.ts';
const ACCEPTOR = 'log-acceptor.ts';

const COLLECTS = collectsCommands('if (ballot !== this.ballot) continue;');

/** A request to accept says how far the log is chosen. */
const VOUCHES: Edit[] = [
  ...COLLECTS,
  [
    ACCEPTOR,
    'else this.send(to, message);',
    "else this.send(to, message.kind === 'accept' ? { ...message, upTo: this.applied } : message);",
  ],
  [
    REPLICA,
    'return this.accept(from, message.ballot, message.slot, message.entry);',
    `this.accept(from, message.ballot, message.slot, message.entry);
    for (const [slot, { ballot, entry }] of this.log)
      if (slot <= message.upTo && ballot === message.ballot) this.learn(slot, entry);
    return;`,
  ],
];

/** A leader gives up when it learns a value, and `condition` holds. */
const givesUp = (condition: string): Edit => [
  REPLICA,
  'protected mayAnswer(): boolean {',
  `learn(slot, entry) {
    const own = this.proposals.get(slot)?.entry;
    const differs = own !== undefined && JSON.stringify(own) !== JSON.stringify(entry);
    const isUnused = slot >= this.next;
    const isCollected = this.collected.some(([, one]) => one === slot);
    if (this.leader === this.id && this.isOpen(slot) && (${condition})) this.giveUp(this.promised);
    super.learn(slot, entry);
  } $&`,
];

/** The requests or the votes of one event travel in one message. `check` sees that message first. */
const inOneMessage = (check: string): Edit[] => [
  ...COLLECTS,
  [ACCEPTOR, 'promised: Ballot = 0;', '$& outbox = [];'],
  [
    ACCEPTOR,
    'else this.send(to, message);',
    "else if (message.kind.startsWith('accept')) this.outbox.push([to, message]); $&",
  ],
  [
    REPLICA,
    'override onTimer(timer: TimerName): void {',
    `flush() {
      for (const [to, some] of Map.groupBy(this.outbox.splice(0), ([one]) => one))
        this.send(to, { kind: 'batch', all: some.map(([, message]) => message) });
    }
    $& this.fire(timer); this.flush(); }
    fire(timer) {`,
  ],
  [
    REPLICA,
    'override onMessage(from: NodeId, message: Message): void {',
    `$&
      const all = message.kind === 'batch' ? message.all : [message];
      for (const one of all) { ${check} this.handle(from, one); }
      if (from !== this.id) this.flush();
    }
    handle(from, message) {`,
  ],
];

test.each<[string, string, Edit[]]>([
  ['B50 B64 B65 B67 B86 B89 B90 B91 B97 B99 B100 B101 D26 D29 D37', 'collects commands', COLLECTS],
  ['B99', 'vouches and gives up', [...VOUCHES, givesUp('differs || isUnused || isCollected')]],
  ['B99 B100 B101 D37', 'sends several slots in one message', inOneMessage('')],
])('%s accept a leader that %s', async (ids, _, edits) => {
  expect(sentencesOf(await failuresWith('paxos', edits, ids))).toEqual([]);
});

test.each([
  ['any value', 'false'],
  ['a value for the slot of a collected command', 'differs || isUnused'],
  ['a value for an unused slot', 'differs || isCollected'],
])('B99 names a leader that vouches and goes on after %s', async (_, condition) => {
  const { sentence, advice } = await findingWith('paxos', [...VOUCHES, givesUp(condition)], 'B99');
  expect(sentence).toMatch(/r1 had learned at #\d+ that slot 1 holds x ← x \+ b\. It went on/);
  expect(advice).toContain('a leader gives up when it learns a value that it has not proposed');
});

test.each<[string, string, Edit[], string]>([
  [
    'B99',
    'an answer to the client that waits for the slot',
    [
      ...COLLECTS,
      [
        REPLICA,
        'onApplied({ client, number }: Request, result: string): void {',
        'onApplied(request, result) { const { client, number } = this.proposals.get(this.applied)?.entry ?? request;',
      ],
    ],
    'Answer the client that the chosen command names',
  ],
  [
    'B100',
    'a voter that takes a batch for a copy',
    inOneMessage(`if (one.kind === 'accept' && !this.isOpen(all[0].slot) && one.ballot >= this.promised) {
      this.tell(from, { kind: 'accepted', ballot: one.ballot, slot: one.slot });
      continue;
    }`),
    'a chosen slot does not make the message a copy',
  ],
  [
    'B100',
    'a batch that is chosen with its first slot',
    inOneMessage(`if (one.kind === 'accepted' && one.ballot === this.ballot && !this.isOpen(all[0].slot))
      for (const replica of this.replicas()) this.onAccepted(replica, one.slot);`),
    'Count the votes of each slot by itself',
  ],
  [
    'B101',
    'a log that is loaded up to its first hole',
    [
      ...COLLECTS,
      [
        'log-learner.ts',
        'this.readLog();',
        `$& for (const slot of [...this.log.keys()].sort((one, other) => one - other))
          if (slot > this.applied + 1 && !this.log.has(slot - 1)) this.log.delete(slot);`,
      ],
    ],
    'load every slot that is on the disk',
  ],
  [
    'D37',
    'a batch that goes on behind its change',
    collectsCommands(`if (ballot !== this.ballot) continue;
      if (this.mayPropose(slot)) this.openAtMs = this.now();
      else if (this.openAtMs === this.now()) {
        this.propose(slot, request);
        this.tellAll({ kind: 'accept', ballot, slot, entry: request });
        continue;
      }`),
    'the change may be in the same one',
  ],
  [
    'D37',
    'a collected command that keeps its slot in the next ballot',
    collectsCommands('if (this.leader !== this.id) continue;'),
    'A slot that you gave out in the last ballot is not valid',
  ],
])('%s finds %s', async (id, _, edits, advice) => {
  expect((await findingWith('paxos', edits, id)).advice).toContain(advice);
});

test.each<[string, string, Edit]>([
  [
    'B64',
    'a vote for a get that is not saved',
    [
      ACCEPTOR,
      'save(this.disk, `slot/',
      "if (accepted.isChosen || accepted.entry.command?.kind !== 'get') $&",
    ],
  ],
  [
    'B89',
    'a refusal that lowers the promise',
    [REPLICA, "case 'refused':", '$& this.promised = message.promised;'],
  ],
  [
    'D26',
    'ballots that come from the members',
    [REPLICA, 'const replicas = this.replicas();', 'const replicas = this.members;'],
  ],
])('%s fires the timer of a batch, and finds %s', async (id, _, mistake) => {
  expect(await failuresWith('paxos', [...COLLECTS, mistake], id)).toHaveLength(1);
});
