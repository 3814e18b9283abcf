// A student who writes in Python names the folder to `test`. The other commands must speak of that code.
import { spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const hasPython =
  process.env['NETSPLIT_PYTHON_REQUIRED'] !== undefined ||
  spawnSync('python3', ['-V']).status === 0;

const RETRY = 'self.set_timer(word, 30)';
const SOLUTION = `from netsplit import Node, run
SENT = 0
class Client(Node):
    def on_request(self, id, word):
        self.asked = id
        self.on_timer(word)
    def on_timer(self, word):
        self.send("s1", word)
        ${RETRY}
    def on_message(self, sender, word):
        self.cancel_timer(word)
        self.respond(self.asked, word)
class Server(Node):
    def on_message(self, sender, word):
        self.send(sender, word)
run({"client": Client, "server": Server})
`;

async function tested(program: string) {
  const lab = new LoneLab();
  await typed(lab, 'new', 'python', '.', '--dir', 'mine');
  lab.write('mine/node.py', program);
  return { lab, ...(await typed(lab, 'test', '.', '--bin', 'mine', '--jobs', '1')) };
}

describe.runIf(hasPython)('after a test of a folder in Python', () => {
  test('the bare command shows the failure of that program, and hints have its names', async () => {
    const { lab } = await tested(SOLUTION.replace(RETRY, 'pass'));
    const { stdout } = await typed(lab);
    expect(stdout).toMatch(/Your code: \S*mine\./);
    expect(stdout).toContain('--watch --bin mine');
    expect(stdout).toContain('hint echo B1');
    expect(lab.has('src')).toBe(false);
    lab.write('lab.json', lab.read('lab.json').replace('Send it.', 'Call this.setTimer.'));
    expect((await typed(lab, 'hint', '.', 'A1')).stdout).toContain('self.set_timer');
    lab.remove('mine');
    expect((await typed(lab)).stdout).toMatch(/Your code: \S*src\./);
  });

  test('a reset keeps its results, and a change puts them in doubt', async () => {
    const { lab, exitCode } = await tested(SOLUTION);
    expect(exitCode).toBe(0);
    await typed(lab, 'reset', '.', '--yes');
    expect((await typed(lab, 'submit', '.', '--bin', 'mine')).stdout).toContain(
      '2 of 2 tests passed',
    );
    expect((await typed(lab, 'course')).stdout).not.toContain('has changed');
    lab.write('mine/node.py', SOLUTION.replace(RETRY, 'pass'));
    expect((await typed(lab, 'course')).stdout).toMatch(/has changed since .* --bin mine/);
  });

  test('submit does not pack the starter in its place, and names files of data', async () => {
    const { lab } = await tested(SOLUTION);
    await typed(lab, 'reset', '.', '--yes');
    symlinkSync('nowhere', `${lab.dir}/src/.#index.ts`);
    expect((await typed(lab, 'submit', '.')).trouble?.hint).toContain('--bin mine');
    lab.write('mine/config.json', '{}');
    expect((await typed(lab, 'submit', '.', '--bin', 'mine')).stdout).toContain(
      'Not packed: config.json.',
    );
    lab.write('mine/node.py', `import logging; logging.basicConfig(filename="x.log")\n${SOLUTION}`);
    expect((await typed(lab, 'submit', '.', '--bin', 'mine')).stdout).toContain(
      'node.py:1 opens a file',
    );
    lab.write('mine/node.py', `import sys; sys.path.append("../common")\n${SOLUTION}`);
    expect((await typed(lab, 'submit', '.', '--bin', 'mine')).stdout).toContain(
      'node.py:1 may load code from another folder',
    );
    const ownFolder = 'import os, sys; sys.path.insert(0, os.path.dirname(__file__))';
    lab.write('mine/node.py', `${ownFolder}\n${SOLUTION}`);
    expect((await typed(lab, 'submit', '.', '--bin', 'mine')).stdout).not.toContain('may load');
    lab.solve();
    const { exitCode, stdout } = await typed(lab, 'submit', '.');
    expect(exitCode).toBe(0);
    expect(stdout).toContain('holds your TypeScript, but you last tested mine');
  });

  test('a global variable is no success', async () => {
    vi.stubEnv('CI', '');
    onTestFinished(() => void vi.unstubAllEnvs());
    const counting = `global SENT; SENT += 1; self.output("sent", SENT); ${RETRY}`;
    const { stdout } = await tested(SOLUTION.replace(RETRY, counting));
    expect(stdout).toContain('behaves differently when run twice');
  });
});
