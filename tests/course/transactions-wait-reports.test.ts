// Parts C, D and F. Several mistakes fail the same scene, and its advice has to fit these too.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const GRANT = 'if (this.blockersOf(lock).length === 0) this.grant(lock);\n    }';

test.each<[id: string, mistake: string, said: RegExp, edits: Edit[]]>([
  [
    'C20',
    'an upgrade that stays behind a blocked writer',
    /lock on x that conflicts with the statement of r1.*r1 already holds a lock on x/,
    [
      [
        'locks.ts',
        GRANT,
        'if (this.blockersOf(lock).length === 0) this.grant(lock); else break; }',
      ],
    ],
  ],
  [
    'C5',
    'a victim that wakes only one waiter',
    /Do not stop at the first one/,
    [
      [
        'locks.ts',
        'this.closesCycle(lock)) this.onRollback(lock.transaction);',
        'this.closesCycle(lock)) { this.once = true; this.onRollback(lock.transaction); this.once = false; }',
      ],
      [
        'locks.ts',
        GRANT,
        'if (this.blockersOf(lock).length === 0) { this.grant(lock); if (this.once) break; } }',
      ],
    ],
  ],
  [
    'C3',
    'a search that takes two paths to one transaction for a cycle',
    /on two paths/,
    [
      [
        'locks.ts',
        'of this.blockersOf(wanted)) reached.add(next);',
        'of this.blockersOf(wanted)) { if (reached.has(next)) return true; reached.add(next); }',
      ],
    ],
  ],
  [
    'C3',
    'waiters that have edges to each other',
    /no edge to a later waiter/,
    [
      [
        'locks.ts',
        'return reached.has(lock.transaction)',
        '$& || [...this.waiting.values()].filter(({ key }) => key === lock.key).length > 1',
      ],
    ],
  ],
  [
    'C11',
    'a mark of a conflict that stays on its keys',
    /Only a version after its snapshot is a conflict/,
    [
      ['snapshots.ts', 'commit: this.clock,', '$& isMarked: writes.size > 1,'],
      ['snapshots.ts', '?? 0) > start', '$& || this.versions.get(key)?.at(-1)?.isMarked'],
    ],
  ],
  [
    'D8',
    'a prewrite that checks for newer writes only once',
    /check that row again/,
    [
      [
        'percolator.ts',
        'if (writes.some(({ commit }) => commit > own.start))',
        'const isFirst = own.checked !== key; own.checked = key; if (isFirst && writes.some(({ commit }) => commit > own.start))',
      ],
    ],
  ],
  [
    'D22',
    'a clean-up that puts its write before the earlier ones',
    /in the order of their commit timestamps/,
    [
      [
        'percolator.ts',
        "case 'unlock':",
        '$& if (row.lock?.start === task.start && task.start !== own.start && task.commit !== null) return { lock: null, writes: [...unlocked({ ...row, writes: [] }, task.commit).writes, ...row.writes] };',
      ],
    ],
  ],
  [
    'F11',
    'a writer that reads at its first timestamp',
    /A writer reads the newest version/,
    [
      [
        'spanner.ts',
        'prepare(client: NodeId, { transaction, key }',
        'prepare(client: NodeId, { transaction, key, timestamp }',
      ],
      [
        'spanner.ts',
        'cell.versions.at(-1)',
        'cell.versions.findLast((one) => one.timestamp <= timestamp)',
      ],
    ],
  ],
])('%s names %s', { timeout: 60_000 }, async (id, _mistake, said, edits) => {
  const { sentence, advice } = await findingWith('transactions', edits, id);
  expect(`${sentence} ${advice}`).toMatch(said);
});
