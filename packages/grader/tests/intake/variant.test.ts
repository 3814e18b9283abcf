import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MARKER } from '@netsplit/course';
import { expect, onTestFinished, test } from 'vitest';
import { takeIn, variantProblem } from '../../src/index.ts';

test('a handout without a variant does not fit a variant, and loose files fit any', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-variant-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const src = join(folder, 'labs/raft/src');
  mkdirSync(src, { recursive: true });
  writeFileSync(join(src, 'index.ts'), '');
  writeFileSync(join(folder, MARKER), JSON.stringify({ netsplitHandout: 1, staff: false }));
  expect(variantProblem(await takeIn(folder, 'raft'), 'spring')).toMatch(
    /made for the lab without a variant/,
  );
  expect(variantProblem(await takeIn(src, 'raft'), 'spring')).toBeUndefined();
});
