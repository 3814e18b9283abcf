import { runTests } from '@netsplit/harness';
import { expect, test } from 'vitest';
import { type Edit, editedReference, findingWith, testsOf } from './edited-reference.ts';

// Several mistakes fail the same test. The advice has to fit the one that the run shows.

const VIEW_SERVICE = 'view-service.ts';
const FROM_THE_PRIMARY = 'isSame(this.view.primary, { server: from, life }) && ';

const NO_PINGS: Edit = ['server.ts', '    this.onTimer();', ''];
const TAKES_NO_REQUEST = ['this.waiting.push({ id, command });', 'return;'] as const;

test.each<[string, string, Edit[], RegExp]>([
  [
    'A5',
    'a ping of any server that acknowledges the view',
    [[VIEW_SERVICE, FROM_THE_PRIMARY, '']],
    /Only s2 has pinged with knowledge of one.*Compare the sender/,
  ],
  [
    'A5',
    'a view service that begins views on its timer, and waits for no acknowledgement',
    [
      [VIEW_SERVICE, 'if (!this.isAcknowledged) return;', ''],
      [
        VIEW_SERVICE,
        '      this.changeView();\n    }',
        'if (this.view.number === 0) this.changeView(); }',
      ],
    ],
    /no server hears of the first view\. The view service does not wait/,
  ],
  [
    'B49',
    'a client that gives a put a new number for a new primary',
    [
      [
        'client.ts',
        'this.view = message.view.number;',
        "$& if (this.waiting[0]?.command.kind === 'put') this.number += 1;",
      ],
    ],
    /reads 'first' from x.*repeats a put with the same number/,
  ],
  [
    'C11',
    'a lease that is a little too long',
    [['chain-server.ts', 'message.heardOfMs + DEAD_AFTER_MS', '$& + 25']],
    /with no late message and no new chain.*Add no margin/,
  ],
  [
    'D9',
    'a server that confirms no value if it has a later one',
    [
      [
        'register-server.ts',
        "this.send(from, { kind: 'kept', question });",
        'if (!isLater(before.version, held.version)) $&',
      ],
    ],
    /has not replied since.*also if it keeps its own value/,
  ],
  [
    'D17',
    'a writer that stops when it hears its own value',
    [
      [
        'register-client.ts',
        'if (latest === undefined) return;',
        "$& if (command.kind === 'put' && command.value === latest.value) return this.finish(latest);",
      ],
    ],
    /hears its own value at the first question is not done/,
  ],
])('%s explains %s', async (id, _mistake, edits, said) => {
  const { sentence, advice } = await findingWith('primary-backup', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});

test.each<[string, string, string, Edit]>([
  ['B28', 'A1', 'no server pings', NO_PINGS],
  ['B11', 'A1', 'no server pings', NO_PINGS],
  ['B28', 'B1', 'no client asks', ['client.ts', ...TAKES_NO_REQUEST]],
  ['C27', 'C1', 'no server pings', ['chain-server.ts', '    this.onTimer();', '']],
  ['C27', 'C1', 'no client asks', ['chain-client.ts', ...TAKES_NO_REQUEST]],
  ['D7', 'D1', 'no client asks', ['register-client.ts', ...TAKES_NO_REQUEST]],
  ['D33', 'D1', 'no client asks', ['register-client.ts', ...TAKES_NO_REQUEST]],
  ['D27', 'D1', 'no server replies', ['register-server.ts', 'this.send(', 'void (']],
])('%s sends the student to %s if %s', async (id, first, _mistake, edit) => {
  const subject = await editedReference('primary-backup', [edit], 'replaceAll');
  const tests = (await testsOf('primary-backup')).filter((one) => [id, first].includes(one.id));
  const results = await runTests({ tests, subject, runs: 20, twice: false });
  const [ofTheFirst, ofTheLater] = results.map(({ failure }) => failure?.advice);
  expect(ofTheFirst).not.toContain('First make');
  expect(ofTheLater).toMatch(new RegExp(`^First make ${first} pass\\.`));
  expect(ofTheLater).not.toContain('General advice');
});

test.each<[string, Edit]>([
  ['B38', ['server.ts', 'if (this.copiedIn !== view) {', 'if (store.length > 100) return; $&']],
  [
    'C39',
    [
      'chain-server.ts',
      'const since = this.own()?.since;',
      'if (message.store.length > 100) return; $&',
    ],
  ],
])(
  '%s speaks of the copy if a large state never arrives whole',
  { timeout: 60_000 },
  async (id, edit) => {
    const { advice } = await findingWith('primary-backup', [edit], id);
    expect(advice).toMatch(/sends each piece again/);
    expect(advice).not.toMatch(/queue/);
  },
);
