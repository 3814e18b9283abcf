import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

type Make = (folder: string) => Promise<string[]>;

const { cachedBundle } = (await import(
  new URL('../bin/bundle-cache.mjs', import.meta.url).href
)) as { cachedBundle: (cache: string, version: string, make: Make) => Promise<string> };
const { bundleCommand } = (await import(
  new URL('../bin/bundle-command.mjs', import.meta.url).href
)) as { bundleCommand: (entries: URL[], libraries: string[], folder: string) => Promise<string[]> };

test('a bundle is kept, unless a file was saved while it was made', async () => {
  const home = mkdtempSync(join(tmpdir(), 'netsplit-cache-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const file = join(home, 'source.ts');
  let made = 0;
  const make: Make = async () => {
    made += 1;
    // The clock of a file system is coarse.
    await setTimeout(30);
    if (made === 1) writeFileSync(file, 'saved meanwhile');
    await setTimeout(30);
    return [file];
  };
  for (let start = 0; start < 3; start++) await cachedBundle(join(home, 'cache'), 'one', make);
  expect(made).toBe(2);
});

test('a bundle from between a pull and its install is made again when the new package is there', async () => {
  const home = mkdtempSync(join(tmpdir(), 'netsplit-cache-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const entry = join(home, 'main.ts');
  writeFileSync(entry, "import '@netsplit/added/part.ts';");
  await setTimeout(30);
  const make: Make = (folder) => bundleCommand([pathToFileURL(entry)], [], folder);
  const start = (): Promise<string> => cachedBundle(join(home, 'cache'), 'one', make);
  const before = await start();
  expect(await start()).toBe(before);

  const added = join(home, 'node_modules/@netsplit/added');
  mkdirSync(added, { recursive: true });
  writeFileSync(join(added, 'package.json'), '{}');
  writeFileSync(join(added, 'part.ts'), '');
  expect(await start()).not.toBe(before);
});
