import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const MORE = `import { labTest } from '@netsplit/harness';
import { tests as two } from './two.ts';

const words = (id, count) => labTest({
  id, part: 'B', title: count + ' words come back', reading: { work: 'waldo-1994', section: '4.3' },
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: { c1: 'client', s1: 'server' } });
    for (let word = 1; word <= count; word++) {
      const asked = cluster.request('c1', 'word ' + word);
      await cluster.runUntil(() => asked.answered, { withinMs: 500, what: 'the word comes back' });
    }
  },
});

/** The same mistake in five more scenes. */
const lost = (id, forMs) => labTest({
  id, part: 'B', title: 'a word that was lost for ' + forMs + ' ms comes back', reading: { work: 'waldo-1994', section: '4.3' },
  run: async (subject) => {
    const cluster = subject.cluster({
      nodes: { c1: 'client', s1: 'server' },
      faults: [{ kind: 'partition', atMs: 0, groups: [['c1'], ['s1']], forMs }],
    });
    const asked = cluster.request('c1', 'hello');
    await cluster.runFor(500);
    cluster.expect(asked.answered, forMs < 300 ? 'the word was lost for good' : 'no answer came');
  },
});

export const tests = [...two, words('B2', 2), lost('B3', 100), lost('B4', 200), lost('B5', 300), lost('B6', 350), lost('B7', 400)];
`;

/** The lone lab with as many tests as a diagnosis needs, and its mistake in the student's code. */
async function mistaken(): Promise<LoneLab> {
  const lab = new LoneLab();
  lab.write('tests/two.ts', lab.read('tests/index.ts'));
  lab.write('tests/index.ts', MORE);
  const manifest = JSON.parse(lab.read('lab.json')) as { tests: object[] };
  for (const id of ['B2', 'B3', 'B4', 'B5', 'B6', 'B7']) {
    manifest.tests.push({
      id,
      part: 'B',
      kind: 'example',
      points: 1,
      property: 'Words come back.',
    });
  }
  lab.write('lab.json', JSON.stringify(manifest));
  await typed(lab, 'verify', '.', '--record');
  lab.write('src/index.ts', lab.read('solution/index.ts').replace('this.setTimer(word, 30);', ''));
  return lab;
}

beforeEach(() => void vi.stubEnv('NETSPLIT_DIAGNOSIS', ''));
afterEach(() => void vi.unstubAllEnvs());

describe('netsplit test', () => {
  test('names no mistake whose mutant a variant has left out', async () => {
    const lab = await mistaken();
    lab.remove('mutants/never-asks-again.diff');
    const { stdout, exitCode } = await typed(lab, 'test');
    expect([exitCode, stdout.includes('classic mistake')]).toEqual([1, false]);
  });

  test('says which classic mistake a failure looks like, how alike, and where to read of it', async () => {
    const lab = await mistaken();
    const { stdout } = await typed(lab, 'test');
    expect(stdout).toContain(
      'This looks like a classic mistake (6 of 6 tests fail the same way with it)',
    );
    expect(stdout).toContain('· what was lost is not sent again');
    expect(stdout).toMatch(/read A Note on Distributed Computing \(1994\), 4\.3/);
    expect(await asked(lab, 'test')).toMatchObject({
      diagnosis: {
        likeness: 1,
        suspects: [
          {
            mutant: 'never-asks-again',
            mistake: 'what was lost is not sent again',
            reading: { work: 'waldo-1994', section: '4.3' },
            alike: ['B1', 'B3', 'B4', 'B5', 'B6', 'B7'],
            otherwise: [],
            apart: [],
          },
        ],
      },
    });
  });

  function labThatRetriesOnce(): LoneLab {
    const lab = new LoneLab();
    const once = lab
      .read('solution/index.ts')
      .replace('this.setTimer(word, 30);', '')
      .replace('this.onTimer(word);', 'this.onTimer(word); this.setTimer(word, 30);');
    lab.write('src/index.ts', once);
    return lab;
  }

  test('names the example of the part that a repair does not mend', async () => {
    const lab = labThatRetriesOnce();
    const manifest = JSON.parse(lab.read('lab.json'));
    manifest.tests.push({ ...manifest.tests.at(-1), id: 'B2' });
    lab.write('lab.json', JSON.stringify(manifest));
    lab.write(
      'tests/index.ts',
      `${lab.read('tests/index.ts')}
      tests.push(labTest({
        id: 'B2', part: 'B', title: 'a word comes back in no time', reading,
        run: async (subject) => {
          const cluster = subject.cluster({ nodes, network: { delayMs: 1000 } });
          const asked = cluster.request('c1', 'hello');
          await cluster.runUntil(() => asked.answered, { withinMs: 1500, what: 'the word comes back' });
        },
      }));`,
    );
    const { stdout } = await typed(lab, 'test');
    expect(stdout).toContain('B1 passes if');
    expect(stdout).toContain('But this change does not mend B2.');
  });

  test.each([
    ['Tell the server of the word.', true],
    ['Set the timer again.', false],
  ])('doubts the repair of a timer beside the advice "%s": %s', async (advice, isDoubted) => {
    const lab = labThatRetriesOnce();
    const cause = `cause: () => ({ sentence: 'it waits', advice: '${advice}' })`;
    lab.write('tests/index.ts', lab.read('tests/index.ts').replaceAll('withinMs', `${cause}, $&`));
    const { stdout } = await typed(lab, 'test');
    expect(stdout).toContain('B1 passes if');
    expect(stdout.includes('But the advice of the report names no timer')).toBe(isDoubted);
  });

  test('names a repair with which the shown test passes, unless diagnoses are off', async () => {
    const lab = labThatRetriesOnce();
    const { stdout, exitCode } = await typed(lab, 'test');
    expect(stdout).toContain("B1 passes if Client sets its timer 'hello' again whenever it fires");
    expect(stdout).not.toContain('does not mend');
    expect(exitCode).toBe(1);
    expect(await asked(lab, 'test')).toMatchObject({ failed: 1, repair: { test: 'B1' } });
    vi.stubEnv('NETSPLIT_DIAGNOSIS', 'off');
    expect(await asked(lab, 'test')).not.toHaveProperty('repair');
  });

  test('names a suspicious line after a failure, and fails no code for it', async () => {
    const lab = new LoneLab();
    const slip = 'export const last = (list: number[]) => list[-1];\n';
    lab.write('src/index.ts', slip + lab.read('starter/index.ts'));
    expect((await typed(lab, 'test')).stdout).toMatch(/index\.ts:1:46\n.*use \.at\(-1\)/);
    lab.write('src/index.ts', slip + lab.read('solution/index.ts'));
    expect(await typed(lab, 'test')).toMatchObject({
      exitCode: 0,
      stdout: expect.not.stringContaining('.at(-1)'),
    });
  });

  test('keeps it to itself with --no-diagnosis, and where a grader switched it off', async () => {
    const lab = await mistaken();
    expect((await typed(lab, 'test', '--no-diagnosis')).stdout).not.toContain('classic mistake');
    expect(await asked(lab, 'test', '--no-diagnosis')).toMatchObject({ diagnosis: null });
    vi.stubEnv('NETSPLIT_DIAGNOSIS', 'off');
    expect(await asked(lab, 'test')).toMatchObject({ diagnosis: null });
  });

  test('says nothing of the starter, of the reference, nor of a lab without a table', async () => {
    const lab = await mistaken();
    expect(await asked(lab, 'test', '--solution')).toMatchObject({ diagnosis: null, failed: 0 });
    lab.remove('src');
    expect(await asked(lab, 'test')).toMatchObject({ diagnosis: null, passed: 0 });
    const fresh = await mistaken();
    fresh.remove('mutants');
    expect(await asked(fresh, 'test')).toMatchObject({ diagnosis: null, failed: 6 });
  });
});

test('verify --sample takes other mutants from a fresh record, and runs those that it lacks', async () => {
  const lab = await mistaken();
  const mutant = lab.read('mutants/never-asks-again.diff');
  lab.write('mutants/the-same-again.diff', mutant);
  await typed(lab, 'verify', '.', '--record');
  const sample = ['verify', '.', '--runs', '10', '--sample', '1'];
  expect((await typed(lab, ...sample)).stdout).toContain(
    '2 of 2 mutants are caught, 1 of them by their record',
  );
  // The record is of one seed, and says nothing of a second.
  expect((await typed(lab, ...sample, '--seeds', '2')).stdout).toContain(
    '2 of 2 mutants are caught\n',
  );
  const harmless =
    "--- a/index.ts\n+++ b/index.ts\n@@ -1,1 +1,2 @@\n import { Node } from '@netsplit/simulator/node';\n+export const more = 1;\n";
  lab.write('mutants/the-same-again.diff', mutant.replace(/--- [^]*/, harmless));
  expect((await typed(lab, ...sample)).stdout).toContain('1 of 2 mutants are caught\n');
});

describe('netsplit verify --diagnose', () => {
  test('prints the table of said against true, for mutants and for mistakes made in the reference', async () => {
    const lab = await mistaken();
    const { stdout, exitCode } = await typed(lab, 'verify', '.', '--diagnose', '--mistakes', '6');
    expect(stdout).toMatch(/handed in +failing +named +rightly +in common +silent/);
    expect(stdout).toMatch(/mutants +1 +1 +1 +0 +0\n/);
    expect(stdout).toMatch(/mutants that the table lacks +1 +0 +0 +0 +1\n/);
    expect(stdout).toMatch(/small mistakes +\d/);
    expect(exitCode).toBe(0);
  });

  test('fails where a name is wrong too often', async () => {
    const lab = await mistaken();
    // The same row under the name of a mistake in another place.
    const other = lab.read('mutants/never-asks-again.diff').replace(/--- [^]*/, ANSWERS_NOBODY);
    lab.write('mutants/answers-nobody.diff', other);
    const { mutants, ...table } = JSON.parse(lab.read('mutants/failures.json')) as {
      mutants: Record<string, object>;
    };
    const wrong = { 'answers-nobody': mutants['never-asks-again'] };
    lab.write('mutants/failures.json', JSON.stringify({ ...table, mutants: wrong }));
    const { stdout, exitCode } = await typed(
      lab,
      'verify',
      '.',
      '--diagnose',
      '--seeds',
      '1',
      '--mistakes',
      '0',
    );
    expect(stdout).toContain('never-asks-again: taken for answers-nobody');
    expect(exitCode).toBe(1);
  });
});

const ANSWERS_NOBODY = `--- a/index.ts
+++ b/index.ts
@@ -23,6 +23,5 @@
 
 export class Server extends Node<string> {
   override onMessage(from: string, word: string): void {
-    this.send(from, word);
   }
 }
`;
