// Editors save in two ways: into the file, or by renaming a new file into its place.
import { mkdirSync, mkdtempSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ended, LoneLab } from './lone-lab.ts';

test.skipIf(process.platform === 'win32')(
  '--watch sees each save by renaming, and leaves no temporary folder after Ctrl-C',
  async () => {
    const lab = new LoneLab();
    const temporary = mkdtempSync(join(lab.dir, 'tmp-'));
    const child = lab.start(['test', '--watch'], { env: { TMPDIR: temporary } });
    const end = ended(child);
    const seen = (text: string): Promise<void> =>
      new Promise((resolve) => {
        child.stdout?.on('data', (chunk: string) => {
          if (chunk.includes(text)) resolve();
        });
      });
    const save = (path: string, text: string): void => {
      lab.write('saved', text);
      renameSync(join(lab.dir, 'saved'), join(lab.dir, path));
    };
    await seen('Watching');

    const passed = seen('2 of 2 tests pass.');
    save('src/index.ts', lab.read('solution/index.ts'));
    await passed;
    const failed = seen('0 of 2 tests pass.');
    save('src/index.ts', lab.read('starter/index.ts'));
    await failed;

    // A folder that is new, with a file that is saved in the same way.
    const inFolder = seen('2 of 2 tests pass.');
    mkdirSync(join(lab.dir, 'src/more'));
    save('src/more/all.ts', lab.read('solution/index.ts'));
    save('src/index.ts', "export * from './more/all.ts';\n");
    await inFolder;
    const again = seen('0 of 2 tests pass.');
    save('src/more/all.ts', lab.read('starter/index.ts'));
    await again;

    // As git does at a checkout. The new folder may get the inode of the old one.
    const replaced = seen('2 of 2 tests pass.');
    lab.remove('src');
    lab.solve();
    await replaced;
    const afterwards = seen('0 of 2 tests pass.');
    save('src/index.ts', lab.read('starter/index.ts'));
    await afterwards;

    child.kill('SIGINT');
    expect((await end).signal).toBe('SIGINT');
    // What tsx keeps there is its cache.
    const left = readdirSync(temporary).filter((name) => name.startsWith('netsplit'));
    expect(left).toEqual([]);
  },
);

test.skipIf(process.platform === 'win32')(
  '--watch runs a program again when it changes, and not because of its log or its traces',
  async () => {
    const lab = new LoneLab();
    const program = (response: string): string => `
      import { createInterface } from 'node:readline';
      for (const file of ['debug.log', 'Debug.TXT', 'events.jsonl']) (await import('node:fs')).appendFileSync(file, 'started');
      for await (const text of createInterface({ input: process.stdin })) {
        const { type, id } = JSON.parse(text);
        const effects = type === 'request' ? [{ do: 'respond', id, response: ${response} }] : [];
        console.log(JSON.stringify(type === 'hello' ? { protocol: 1 } : type === 'state' ? { state: {} } : { effects }));
      }`;
    lab.write('node.mjs', program('missing'));
    const child = lab.start(['test', 'A1', '--watch', '--bin', `'${process.execPath}' node.mjs`]);
    const end = ended(child);
    let runs = 0;
    const run = (): Promise<void> =>
      new Promise((resolve) => {
        child.stdout?.on('data', (chunk: string) => {
          if (chunk.includes('Watching')) resolve();
        });
      });
    child.stdout?.on('data', (chunk: string) => (runs += chunk.split('Watching').length - 1));
    await run();
    // The run has written a trace below the watched folder.
    expect(lab.has('.netsplit/failures')).toBe(true);
    await setTimeout(1000);
    expect(runs).toBe(1);

    const again = run();
    lab.write('node.mjs', program("'hello'"));
    await again;
    child.kill('SIGINT');
    expect((await end).stdout).toContain('1 of 1 tests pass.');
  },
);

test.skipIf(process.platform === 'win32')(
  '--watch leaves no process behind when it is killed',
  async () => {
    const child = new LoneLab().start(['test', '--watch']);
    const end = ended(child);
    await new Promise<void>((resolve) => {
      child.stdout?.on('data', (chunk: string) => {
        if (chunk.includes('Watching')) resolve();
      });
    });
    child.kill('SIGKILL');
    // The output closes only when each process that has it has ended.
    expect((await end).signal).toBe('SIGKILL');
  },
);
