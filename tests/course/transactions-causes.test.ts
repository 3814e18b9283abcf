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
])('%s names %s', async (id, _mistake, sentence, advice, edits) => {
  const finding = await findingWith('transactions', edits, id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
