// The report names the event in which the mistake happened, and gives advice on that mistake.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

test.each<[id: string, mistake: string, sentence: RegExp, advice: RegExp, edits: Edit[]]>([
  [
    'D11',
    'a clean-up that always rolls back',
    /removed the append of r1 from the row \w in #\d+/,
    /if it has the commit, roll the other lock forward/,
    [['percolator.ts', 'commit: commitOf(row, start),', 'commit: null,']],
  ],
  [
    'E4',
    'a restart that turns back from the step before the open one',
    /s1 performed its step of r1 in #\d+, and c1 crashed in #\d+ without its reply/,
    /may be in effect, although the journal has no reply/,
    [
      [
        'saga.ts',
        'this.advance(saga, this.disk.read(saga) as Progress);',
        "{ const was = this.disk.read(saga); this.advance(saga, was.command === 'perform' ? { ...was, at: was.at - 1, command: 'compensate' } : was); }",
      ],
      ['saga.ts', '{ steps }: Saga): void {', '$& this.isAsked = true;'],
      ['saga.ts', 'this.respond(', 'if (this.isAsked) $&'],
    ],
  ],
  [
    'G2',
    'a decision that is acknowledged before it is in the log',
    /may still hold a lock\. The messages from s2 to l1 were lost/,
    /only when it has come out of the log/,
    [
      [
        'groups.ts',
        'this.append(message);',
        "$& if (message.kind === 'commit') this.post([toCoordinator('acknowledge', message.transaction, message.to)]);",
      ],
    ],
  ],
  [
    'A10',
    'a restart that brings back only the commits',
    /c1 had written and synced its journal when it told that abort/,
    /onStart brings back every record/,
    [
      [
        'two-phase.ts',
        'this.disk.write(transaction, outcome);',
        '$& this.known = { ...this.known, [transaction]: outcome };',
      ],
      [
        'two-phase.ts',
        'return this.disk.read(transaction) as Outcome | undefined;',
        "return this.disk.read(transaction) === 'committed' ? 'committed' : this.known?.[transaction];",
      ],
    ],
  ],
  [
    'B2',
    'participants that commit when all are in doubt',
    /committed t1, although all participants were in doubt/,
    /^blockingCrash is right/,
    [
      [
        'two-phase.ts',
        "if (state === 'prepared') return;",
        "if (state === 'prepared') return this.send(asker, { kind: 'committed', transaction });",
      ],
    ],
  ],
  [
    'C2',
    'a read that looks for no cycle',
    /This is a deadlock: r1 waits for the lock of r2 on y; r2 waits for the lock of r1 on x/,
    /a read too/,
    [['locks.ts', 'this.closesCycle(lock)', "lock.mode === 'exclusive' && $&"]],
  ],
  [
    'C8',
    'a commit that adds versions before it has checked all keys',
    /d1 aborted r1 at its commit in #\d+, but x had its append/,
    /checks all its keys for a conflict first/,
    [
      [
        'snapshots.ts',
        'if ([...writes.keys()].some(hasChanged)) return this.onRollback(transaction);',
        '',
      ],
      [
        'snapshots.ts',
        'of writes) {',
        '$& if (hasChanged(key)) return this.onRollback(transaction);',
      ],
    ],
  ],
  [
    'C8',
    'a read above the snapshot',
    /r2 committed only in #\d+\. Yet d1 showed r1 that append/,
    /read only from it/,
    [['snapshots.ts', 'version?.list ??', '$& this.versions.get(key)?.[0]?.list ??']],
  ],
  [
    'C8',
    'a commit without a check for conflicts',
    /committed an append to x in #\d+\. Yet d1 committed r\d/,
    /first committer wins/,
    [['snapshots.ts', '.some(hasChanged)', '.some(() => false)']],
  ],
  [
    'F5',
    'an abort that frees only the keys with a reply',
    /still asks for \w+\. r\d+ ended in #\d+, but s\d got nothing/,
    /also those without a reply/,
    [
      [
        'spanner.ts',
        'own.missing = new Set(keysOf(own.steps));',
        'own.missing = new Set(Object.keys(own.lists));',
      ],
    ],
  ],
  [
    'A5',
    'an answer before the sync',
    /c1 had answered before any sync/,
    /only then answer/,
    [
      [
        'two-phase.ts',
        'this.disk.write(transaction, outcome);',
        'for (const id of this.votings.get(transaction)?.requests.splice(0) ?? []) this.respond(id, { kind: outcome }); $&',
      ],
    ],
  ],
  [
    'A9',
    'a restart that repeats an abort and forgets it',
    /p3 then voted yes in #\d+/,
    /onStart has to bring that record back/,
    [
      [
        'two-phase.ts',
        'this.enter(name, this.disk.read(name) as Share);',
        "{ $& if (this.stateOf(name) === 'aborted') this.shares.delete(name); }",
      ],
    ],
  ],
  [
    'A10',
    'a participant that asks only the other participants',
    /has sent c1 nothing in the last/,
    /Keep asking it too/,
    [
      [
        'two-phase.ts',
        "this.broadcast({ kind: 'which-outcome', transaction });",
        "for (const peer of participantsOf(this.peers)) this.send(peer, { kind: 'which-outcome', transaction });",
      ],
    ],
  ],
  [
    'C1',
    'a commit that stores nothing',
    /d1 got the statements of r2 in #\d+, #\d+, #\d+/,
    /adds the name of its transaction/,
    [
      [
        'locks.ts',
        'override onCommit(transaction: string): void {',
        '$& const lists = new Map(this.lists); this.commit(transaction); this.lists = lists; } commit(transaction) {',
      ],
    ],
  ],
  [
    'E6',
    'a compensation that resets the record of its step',
    /performed its step of r1 a second time/,
    /had compensated this step/,
    [
      [
        'saga.ts',
        'this.disk.write(saga, after);',
        "this.disk.write(saga, before === 'in-effect' ? 'new' : after);",
      ],
    ],
  ],
  [
    'F3',
    'a reader that answers with a new timestamp',
    /No message to or from c2 has the timestamp/,
    /answers with the same one/,
    [
      [
        'spanner.ts',
        "if (own.phase === 'read-at') this.commit",
        'own.timestamp = trueTime(this.now()).latest; $&',
      ],
    ],
  ],
  [
    'F6',
    'a request for a lock that its release has overtaken',
    /got 'prepare' for r\d+ and \w+ in #\d+, after 'release'/,
    /also one that had no lock there/,
    [
      ['spanner.ts', 'cell.released.add(transaction);', ''],
      ['spanner.ts', 'cell.lock = null;', '$& cell.released.add(transaction);'],
    ],
  ],
  [
    'F25',
    'a copy of a commit that stores its version again',
    /got 'release' for r1 in #\d+, and again in #\d+/,
    /only while its transaction holds the lock/,
    [
      [
        'spanner.ts',
        'if (cell.lock?.transaction === transaction) {',
        'if (cell.released.has(transaction) && list !== null) cell.versions.push({ timestamp, list }); $&',
      ],
    ],
  ],
  [
    'G8',
    'a lost shard, although the waiting group asks for the latest configuration',
    /g\d gets shard/,
    /may still wait for a shard/,
    [
      [
        'groups.ts',
        'number: this.configuration.number + 1 }',
        'number: this.awaited.size > 0 ? null : this.configuration.number + 1 }',
      ],
      ['groups.ts', 'if (shard !== undefined) this.send(from,', "if (message.move[0] !== '2') $&"],
    ],
  ],
  [
    'G14',
    'a lock on only one key of a shard',
    /^G0/,
    /Lock every key/,
    [
      [
        'shard.ts',
        'steps.some(({ key }) => keys.includes(key))',
        'keysOf(steps).find((key) => shardOf(key) === shard.number) === keys[0]',
      ],
    ],
  ],
])('%s names %s', async (id, _mistake, sentence, advice, edits) => {
  const finding = await findingWith('transactions', edits, id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
