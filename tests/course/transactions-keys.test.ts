// Every object inherits a `constructor`. The reference and the given code take that key like any other; students' code need not.

import { loadSubject } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const labDir = join(import.meta.dirname, '../../labs/transactions');
const { PATIENCE_MS } = await import(join(labDir, 'given.ts'));
const { groups, nodesOf, PERCOLATOR, SPANNER, transact } = await import(
  join(labDir, 'scenarios/clusters.ts')
);

test.each([
  ['Percolator', PERCOLATOR],
  ['Spanner', SPANNER],
  ['replicated groups', groups(1)],
  ['highly available copies', nodesOf({ copy: 2 })],
])('%s: the key "constructor" holds a list', async (_design, nodes) => {
  const subject = await loadSubject({ labDir, source: 'solution' });
  const cluster = subject.cluster({ nodes });
  for (const [client, text, reads] of [
    ['c1', 'read constructor, append x', [[]]],
    ['c1', 'append constructor, read constructor', [['r2']]],
    ['c2', 'read constructor, read toString', [['r2'], []]],
  ] as const) {
    const asked = cluster.request(client, transact(text));
    await cluster.runFor(2 * PATIENCE_MS);
    expect(asked.response).toMatchObject({ kind: 'committed', reads });
  }
});
