// Each shortcut fails a fixed scene, and the report names it.

import { expect, test } from 'vitest';
import { type Edit, failuresWith } from './edited-reference.ts';

const withoutTheLog = (kind: string): Edit => [
  'groups.ts',
  'this.append(message);',
  `if (message.kind === '${kind}') this.onEntry(message); else $&`,
];

test.each<[id: string, mistake: string, said: RegExp, edits: Edit[]]>([
  [
    'B1',
    'a helper that stops replying after its own question',
    /never replied/,
    [
      [
        'two-phase.ts',
        "if (state === 'prepared') return;",
        "if (state === 'prepared' || state === 'aborted') return;",
      ],
      [
        'two-phase.ts',
        'override onStart(): void {\n    for (const name',
        "override onStart(): void { for (const to of this.peers) if (to !== COORDINATOR) this.send(to, { kind: 'yes', transaction: 't1' }); for (const name",
      ],
    ],
  ],
  [
    'C17',
    'locks that are freed before the appends are applied',
    /applies its appends before/,
    [
      [
        'locks.ts',
        'for (const key of this.written(transaction)) this.lists.set(key, this.view(transaction, key));',
        'const lists = this.written(transaction).map((key) => [key, this.view(transaction, key)]); this.release(transaction); for (const [key, list] of lists) this.lists.set(key, list);',
      ],
    ],
  ],
  [
    'C17',
    'waiters that all get the lock',
    /one by one/,
    [
      [
        'locks.ts',
        'of this.waiting.values()) {\n      if (this.blockersOf(lock).length === 0)',
        'of [...this.waiting.values()].filter((one) => this.blockersOf(one).length === 0)) {',
      ],
    ],
  ],
  [
    'D3',
    'a reader that uses an old timestamp',
    /no timestamp from o1/,
    [
      ['percolator.ts', 'own.start = timestamp;', '$& this.last = timestamp;'],
      [
        'percolator.ts',
        'this.running.set(id, own);',
        '$& if (written.length === 0 && this.last) { own.start = this.last; tasks.shift(); }',
      ],
      [
        'percolator.ts',
        'const call = callOf(own);',
        "if (task.kind === 'commit-timestamp' && own.written.length === 0) return this.end(own, 1); $&",
      ],
    ],
  ],
  [
    'D16',
    'a reader that gives up',
    /no limit on the tries/,
    [['percolator.ts', 'own.mayCleanUp = true;', 'return this.end(own, null);']],
  ],
  [
    'D26',
    'a client that replaces only one secondary lock',
    /has not changed since its prewrite/,
    [['percolator.ts', 'own.tasks = own.written', '$&.slice(0, 2)']],
  ],
  [
    'F15',
    'a version that is stored at its proposal',
    /not at its own proposal/,
    [['spanner.ts', 'push({ timestamp, list })', 'push({ timestamp: cell.lock.timestamp, list })']],
  ],
  [
    'G36',
    'a shard that is appended only once',
    /An append may be lost/,
    [
      [
        'groups.ts',
        'this.append(message);',
        "if (message.kind === 'handover') { this.got ??= []; if (this.got.includes(message.move)) return; this.got.push(message.move); } $&",
      ],
    ],
  ],
  [
    'G14',
    'keys of a shard that are locked in the order of the steps',
    /within a shard too/,
    [
      [
        'shard.ts',
        'if (holder?.id !== transaction.id) return [];',
        `$&
      const first = ({ steps }) => steps.find(({ key }) => shardOf(key) === shard.number).key;
      const isCrossed = (other) => first(other) !== first(transaction) && String(keysOf(other.steps)) === String(keys);
      if (Object.values(shard.coordinated).some((own) => own.unprepared.length > 0 && isCrossed(own.transaction))) return [];`,
      ],
    ],
  ],
  [
    'G35',
    'answers that stay behind in a move',
    /answers of finished transactions move/,
    [
      [
        'groups.ts',
        'this.shards.set(entry.shard.number, entry.shard);',
        'this.shards.set(entry.shard.number, { ...entry.shard, coordinated: Object.fromEntries(Object.entries(entry.shard.coordinated).filter(([, own]) => own.unacknowledged.length > 0)) });',
      ],
    ],
  ],
  [
    'G41',
    'a reader that waits for locks and holds none',
    /only reads keeps/,
    [
      [
        'shard.ts',
        'shard.queue.find(({ steps }) => ',
        "shard.queue.find(({ id, steps }) => (id === transaction.id || steps.some(({ kind }) => kind === 'append')) && ",
      ],
    ],
  ],
  ['G44', 'a vote that skips the log', /a vote too/, [withoutTheLog('vote')]],
  [
    'G44',
    'a configuration that skips the log',
    /each configuration/,
    [withoutTheLog('configuration')],
  ],
  ['G44', 'a shard that skips the log', /each shard that arrives/, [withoutTheLog('handover')]],
])('%s names %s', async (id, _mistake, said, edits) => {
  const [failure] = await failuresWith('transactions', edits, id);
  expect(`${failure?.violation.sentence} ${failure?.text.replaceAll(/\s+/g, ' ')}`).toMatch(said);
});
