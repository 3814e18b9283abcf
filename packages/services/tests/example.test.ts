// The example of the guide finds its bug, and the guide shows the example.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '../../..');
const SHOP = 'packages/netsplit/examples/shop';
const guide = readFileSync(join(ROOT, 'docs/guides/engineer/services.md'), 'utf8');

test.each(['warehouse.ts', 'shop.ts', 'orders.ts'])('the guide shows %s as it is', (file) => {
  expect(guide).toContain(`\`\`\`ts\n${readFileSync(join(ROOT, SHOP, file), 'utf8')}\`\`\``);
});

test('the example finds its bug, and shrinks it to an order and a pause', () => {
  const program = [`${SHOP}/orders.ts`];
  const { stdout: said } = spawnSync(process.execPath, program, { cwd: ROOT, encoding: 'utf8' });
  expect(said).toContain('2 items were taken for 1 orders');
  expect(said).toContain('requests: 1 (');
  expect(said).toContain('faults: 1 (');
  // Both of the shop's requests to the warehouse, and no acknowledgements between them.
  expect(said.match(/w1 got POST \/stock from s1/g)).toHaveLength(2);
  expect(said).not.toContain('got received');
});
