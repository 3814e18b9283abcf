import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { labAt } from '@netsplit/course';
import { expect, onTestFinished, test } from 'vitest';
import { liveLab } from '../src/commands/view/live-lab.ts';
import { Terminal } from '../src/terminal/terminal.ts';
import { Desk } from '../src/workspace/desk.ts';
import { streams } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

async function opened() {
  const lab = new LoneLab();
  lab.solve();
  const desk = new Desk(lab.dir, new Terminal(streams(), { json: false }));
  return { lab, live: await liveLab(labAt(lab.dir), 'src', desk) };
}

test('a saved session does not replace another of the same name', async () => {
  const { lab, live } = await opened();
  await live.save('main 1', 'of Monday');
  await live.save('main 1', 'of Tuesday');
  expect(lab.read('sessions/main-1.json')).toBe('of Monday');
  expect(await live.save('main 1', 'of Tuesday')).toContain('main-1-2.json');
});

test('a live session sees each save by renaming', async () => {
  const { lab, live } = await opened();
  let hasChanged = false;
  onTestFinished(live.watch(() => (hasChanged = true)));
  for (const text of ['// one', '// two', '// three']) {
    hasChanged = false;
    lab.write('saved', text);
    renameSync(join(lab.dir, 'saved'), join(lab.dir, 'src/index.ts'));
    await expect.poll(() => hasChanged, { timeout: 5000 }).toBe(true);
  }
});
