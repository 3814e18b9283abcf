// Projects that began with the first release install the simulator alone, from `simulator/dist`.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { Newcomer } from '../course/newcomer.ts';

test('the simulator builds as a package of its own, which plain Node imports', async () => {
  const clone = new Newcomer();
  onTestFinished(() => clone.leave());
  const built = await clone.npm('run', 'pack:check', '-w', '@netsplit/simulator');
  expect(built.text).toContain('All good!');
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['-e', `import('@netsplit/simulator').then((all) => console.log(all.Simulation.name))`],
    { cwd: join(clone.folder, 'simulator/dist') },
  );
  expect(stdout).toBe('Simulation\n');
});
