import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { ended, LoneLab } from './lone-lab.ts';

/** A session on the lone lab: the word is lost on its way, and the client's timer fires. */
const session = (choices: readonly object[]): string =>
  JSON.stringify({
    netsplitSession: 1,
    title: 'the word is lost',
    lab: 'echo',
    codeHash: 'of another day',
    seed: '1',
    nodes: [
      { id: 'c1', role: 'client' },
      { id: 's1', role: 'server' },
    ],
    faults: [],
    choices: [
      { do: 'run', forMs: 0 },
      { do: 'request', node: 'c1', request: 'hello' },
      { do: 'run', forMs: 0 },
      ...choices,
    ],
    events: 5,
    fingerprint: '0123456789abcdef',
  });

const LOST = {
  do: 'drop',
  event: { name: [3, 0], kind: 'message', node: 's1', from: 'c1' },
};
const FIRES = { do: 'take', event: { name: [3, 1], kind: 'timer', node: 'c1', of: 'hello' } };

/** A1 always fails, and every answer breaks the rule of B1. */
const WITH_A_RULE = `import { clusterProperty, invariant, labTest, requests, scene } from '@netsplit/harness';
import fc from 'fast-check';
const reading = { work: 'waldo-1994', section: '4.3' };
const silence = invariant('no word comes back', (report) => (act) => {
  if (act.kind === 'responded') report('it came back');
});
export const tests = [
  labTest({ id: 'A1', title: 'fails', reading, run: async (subject) => subject.cluster({ nodes: { c1: 'client' } }).expect(false, 'no') }),
  clusterProperty({
    id: 'B1', title: 'silence', reading, violates: 'silence', invariants: [silence],
    scene: scene({ nodes: { client: 1, server: 1 }, workload: requests({ to: 'client', request: fc.constant('hello') }) }),
  }),
];`;

/** A lab whose server throws if a word took longer than usual, which the session's own seed does not cause. */
function labWithSlowFailure(): LoneLab {
  const lab = new LoneLab();
  lab.solve();
  const slow = "if (word === 'slow' && this.now() >= 9) throw new Error('too slow'); $&";
  lab.write('src/index.ts', lab.read('src/index.ts').replace('this.send(from, word);', slow));
  lab.write('sessions/slow.json', session([{ do: 'run', forMs: 20 }]).replace('"hello"', '"slow"'));
  return lab;
}

interface Verdicts {
  readonly sessions: readonly { readonly status: string; readonly why?: string }[];
}

describe('sessions that a student saved', () => {
  test('run with the lab’s tests', async () => {
    const lab = new LoneLab();
    lab.solve();
    lab.write('sessions/lost.json', session([LOST, FIRES]));
    const { stdout, exitCode } = await typed(lab, 'test');
    expect(stdout).toMatch(/Your sessions\n +✓ the word is lost/);
    expect(stdout).toContain('No rule of the lab applies');
    expect(exitCode).toBe(0);
    // Who asks for a part wants that part only.
    expect((await typed(lab, 'test', 'A')).stdout).not.toContain('Your sessions');
  });

  test('are told when they fit the code no more, and fail nothing by that', async () => {
    const lab = new LoneLab();
    lab.solve();
    lab.write('src/index.ts', lab.read('src/index.ts').replace('this.setTimer(word, 30);', ''));
    lab.write('sessions/lost.json', session([LOST, FIRES]));
    const { sessions } = (await asked(lab, 'test')) as unknown as Verdicts;
    expect(sessions).toMatchObject([{ status: 'unfit' }]);
    expect(sessions[0]?.why).toContain("was c1's timer hello");
    expect(sessions[0]?.why).toContain('(choice 5 of 5). It checks nothing now');
  });

  test('guard the rule that they broke while an earlier part fails', async () => {
    const lab = new LoneLab();
    lab.solve();
    lab.write('tests/index.ts', WITH_A_RULE);
    const saved = JSON.parse(session([{ do: 'run', forMs: 100 }])) as object;
    lab.write('sessions/echo.json', JSON.stringify({ ...saved, broke: 'no word comes back' }));
    await typed(lab, 'test');
    expect(await asked(lab, 'test', '--session', 'sessions/echo.json')).toMatchObject({
      sessions: [{ status: 'failed', rule: 'no word comes back' }],
    });
  });

  test('show the rule that they broke in the viewer’s run, too', async () => {
    const lab = new LoneLab();
    lab.solve();
    lab.write('tests/index.ts', WITH_A_RULE);
    const saved = JSON.parse(session([{ do: 'run', forMs: 100 }])) as object;
    lab.write('sessions/echo.json', JSON.stringify({ ...saved, broke: 'no word comes back' }));
    await typed(lab, 'test');
    const { stdout } = await typed(lab, 'step', join(lab.dir, 'sessions/echo.json'));
    expect(stdout).toContain('it came back');
  });

  test('that fail only with another seed say how to see that run', async () => {
    const lab = labWithSlowFailure();
    expect((await typed(lab, 'test', '--session')).exitCode).toBe(0);
    const { stdout } = await typed(lab, 'test', '--session', '--repeat', '100');
    const [, file = '', seed = ''] = /npx netsplit view (\S+) --seed (\d+)/.exec(stdout) ?? [];
    const shown = await typed(lab, 'step', join(lab.dir, file), '--seed', seed);
    expect(shown.stdout).toContain('too slow');
  });

  test('that failed are named by course and submit, until they pass', async () => {
    const lab = labWithSlowFailure();
    await typed(lab, 'test', '--skip', 'slow');
    await typed(lab, 'test', '--session', '--repeat', '100');
    // One seed does not undo the failure of another.
    await typed(lab, 'test', '--session');
    const doubt = /saved session slow failed[^]*--session\s+slow\s+--repeat\s+100/;
    expect((await typed(lab, 'course', 'echo')).stdout).toMatch(doubt);
    expect((await typed(lab, 'course')).stdout).toContain('a saved session fails');
    expect((await typed(lab, 'submit', 'echo')).stdout).toMatch(doubt);
    lab.solve();
    expect((await typed(lab, 'test')).stdout).toContain('Echo is solved');
    expect((await typed(lab, 'submit', 'echo')).stdout).not.toContain('saved session');
  });

  test('that failed are named although no test has passed', async () => {
    const lab = labWithSlowFailure();
    await typed(lab, 'test', '--session', '--repeat', '100');
    for (const command of ['course', 'submit'])
      expect((await typed(lab, command, 'echo')).stdout).toContain('saved session slow failed');
  });

  test('that failed stay failed if their file is damaged', async () => {
    const lab = labWithSlowFailure();
    await typed(lab, 'test', '--repeat', '100');
    lab.write('sessions/slow.json', '{}');
    await typed(lab, 'test', '--session', '--repeat', '100');
    expect((await typed(lab, 'submit', 'echo')).stdout).toContain('saved session slow failed');
  });

  test('that failed are forgotten with their file', async () => {
    const lab = labWithSlowFailure();
    await typed(lab, 'test', '--repeat', '100');
    rmSync(join(lab.dir, 'sessions/slow.json'));
    expect((await typed(lab, 'submit', 'echo')).stdout).not.toContain('saved session');
  });

  test('cannot pass if there are none', async () => {
    const { trouble, exitCode } = await typed(new LoneLab(), 'test', '--session');
    expect(trouble?.message).toContain('has no saved session to run');
    expect(exitCode).toBe(2);
  });

  test('are not the files that editors keep beside them', async () => {
    const lab = new LoneLab();
    lab.write('sessions/._lost.json', '');
    lab.write('sessions/folder.json/lost.json', '');
    lab.write('sessions/null.json', session([]).replace('{', '{"network":null,'));
    expect(await asked(lab, 'test', '--session')).toMatchObject({
      sessions: [{ title: 'null', status: 'unreadable' }],
    });
  });

  test('that fail say how to see the run, also with a byte order mark', async () => {
    const lab = new LoneLab();
    lab.solve();
    lab.write(
      'src/index.ts',
      lab.read('src/index.ts').replace('this.send(from, word);', "throw new Error('full');"),
    );
    lab.write('sessions/full.json', `\uFEFF${session([{ ...LOST, do: 'take' }])}`);
    const { stdout } = await typed(lab, 'test', '--session');
    const [, file = ''] = /Look at it: npx netsplit view (\S+)/.exec(stdout) ?? [];
    expect((await typed(lab, 'step', join(lab.dir, file), '--at', '4')).stdout).toContain('full');
  });

  test('fail when the code fails in them, and when they cannot be read', async () => {
    const lab = new LoneLab();
    lab.solve();
    lab.write(
      'src/index.ts',
      lab.read('src/index.ts').replace('this.send(from, word);', "throw new Error('full');"),
    );
    const arrives = { ...LOST, do: 'take' };
    lab.write('sessions/a-full.json', session([arrives]));
    lab.write('sessions/b-damaged.json', '{"netsplitSession":1,"seed":7}');
    lab.write('sessions/c-other.json', session([]).replace('"echo"', '"raft"'));
    const { stdout, exitCode } = await typed(lab, 'test', '--json');
    expect((JSON.parse(stdout) as Verdicts).sessions).toMatchObject([
      { status: 'failed', why: expect.stringContaining('full') as unknown },
      { status: 'unreadable', why: expect.stringContaining('damaged') as unknown },
      { status: 'unreadable', why: 'it is a session of raft, not of echo' },
    ]);
    expect(exitCode).toBe(1);
  });
});

describe('a live session', () => {
  test.skipIf(process.platform === 'win32')(
    'opens on a lab, and ends with its command',
    async () => {
      const lab = new LoneLab();
      lab.solve();
      const child = lab.start(['view', '--nodes', '2', '--class', '--no-open', '--json']);
      const end = ended(child);
      const out = await new Promise<string>((resolve) => {
        let text = '';
        child.stdout?.on('data', (chunk: string) => {
          text += chunk;
          if (text.includes('}')) resolve(text);
        });
      });
      const { url, title, classUrls } = JSON.parse(out) as {
        url: string;
        title: string;
        classUrls: string[];
      };
      expect(title).toBe('Echo, by hand');
      expect((await fetch(url)).status).toBe(200);
      expect((await fetch(classUrls[0] ?? '')).status).toBe(200);
      child.kill('SIGTERM');
      expect((await end).exitCode).toBe(0);
      await expect(fetch(url)).rejects.toThrow();
    },
  );

  test('is bound to another address for a class only', async () => {
    const lab = new LoneLab();
    const { trouble, exitCode } = await typed(lab, 'view', '--host', '0.0.0.0');
    expect(trouble?.message).toContain('--host needs --class');
    expect(exitCode).toBe(2);
  });
});
