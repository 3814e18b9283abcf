import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { loadService } from '../src/index.ts';

test('a service is loaded from a URL as from its path', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit service é-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'service.ts');
  writeFileSync(file, 'setTimeout(() => {}, 5);');
  const { codeHash } = await loadService(file);
  expect(await loadService(pathToFileURL(file))).toMatchObject({ codeHash });
  expect(await loadService(pathToFileURL(file).href)).toMatchObject({ codeHash });
});
