import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// Several mistakes fail the same test. The advice has to fit the one that the run shows.

const VIEW_SERVICE = 'view-service.ts';
const FROM_THE_PRIMARY = 'isSame(this.view.primary, { server: from, life }) && ';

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
    'D33',
    'a client that does nothing with a request',
    [['register-client.ts', 'this.waiting.push({ id, command });', '']],
    /First make D1 pass: c1 has asked no server/,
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
