import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const read = (path: string): string => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');

test('the README shows the example and its real output', async () => {
  const readme = read('README.md');
  // The README has the names that the package is installed under.
  const example = read('examples/counter.ts').replace("'@netsplit/", "'netsplit/");
  expect(readme).toContain(`\`\`\`ts\n${example}\`\`\`\n`);
  const path = fileURLToPath(new URL('../examples/counter.ts', import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [path]);
  expect(readme).toContain(`It prints\n\n\`\`\`\n${stdout}\`\`\`\n`);
});
