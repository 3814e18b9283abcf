import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openProgram, PYTHON_LIBRARY } from '../src/index.ts';
import { isInstalled } from './programs.ts';

/** Returns the value of an expression in a handler. `top` runs before the nodes start. */
async function responseOf(top: string, expression: string, isOneProcess = false): Promise<unknown> {
  const cwd = mkdtempSync(join(tmpdir(), 'netsplit-python-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  copyFileSync(PYTHON_LIBRARY, join(cwd, 'netsplit.py'));
  writeFileSync(
    join(cwd, 'node.py'),
    `import sys
from netsplit import Node, run
${top}
class Server(Node):
    def on_request(self, id, request):
        self.respond(id, ${expression})
run({"server": Server})`,
  );
  const contract = { lab: 'any', roles: { server: 'Server' } };
  const subject = openProgram({ command: '.', cwd, contract, isOneProcess });
  onTestFinished(() => subject.close());
  const cluster = subject.cluster({ nodes: { s1: 'server' } });
  const asked = cluster.request('s1', 1);
  await cluster.runFor(1);
  return asked.response;
}

describe.skipIf(!isInstalled('python'))('a folder in Python', () => {
  test('has installed packages only for a debugger, because the grader has none', async () => {
    expect(await responseOf('', 'sys.flags.no_site')).toBe(1);
    expect(await responseOf('', 'sys.flags.no_site', true)).toBe(0);
    await expect(responseOf('import pip', '1')).rejects.toThrow('only the standard library');
  });

  test('may wrap its output to choose the encoding', async () => {
    const top = 'import io; sys.stdout = io.TextIOWrapper(sys.stdout.buffer, encoding="utf-8")';
    expect(await responseOf(top, 'print("é") or 1')).toBe(1);
  });

  test('is told to call run if it ends without a word', async () => {
    await expect(responseOf('sys.exit()', '1')).rejects.toThrow('call its function run');
  });

  test('may ask about its standard output, and replace it', async () => {
    const top =
      'sys.stdout.isatty(); sys.stdout.reconfigure(line_buffering=True); sys.stdout = sys.stderr';
    expect(await responseOf(top, 'print(1) or 2')).toBe(2);
  });
});
