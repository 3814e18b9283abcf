import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { ended, LoneLab } from './lone-lab.ts';

const PROPERTY = `import { clusterProperty, partitions, oneWayCuts, requests, scene } from '@netsplit/harness';
import fc from 'fast-check';
import { tests as examples } from './examples.ts';

export const tests = [
  ...examples,
  clusterProperty({
    id: 'B2', part: 'B', title: 'every word comes back in the end', reading: { work: 'waldo-1994', section: '4.3' },
    violates: 'a word that was lost is said again',
    scene: scene({
      nodes: { client: [1, 2], server: 1 },
      workload: requests({ to: 'client', request: fc.constantFrom('hello', "it's me") }),
      operations: [1, 1],
      withinMs: 200,
      faults: [partitions(), oneWayCuts()],
    }),
    liveness: {
      goal: ({ operations }) => operations.every(({ answered }) => answered),
      withinMs: 1000,
      what: 'every word comes back',
    },
    needs: [],
  }),
];
`;

const OF_LISTS = `import { functionProperty } from '@netsplit/harness';
import fc from 'fast-check';
import { tests as examples } from './examples.ts';

export const tests = [
  ...examples,
  functionProperty({
    id: 'B2', part: 'B', title: 'any list will do', reading: { work: 'waldo-1994', section: '4.3' },
    violates: 'a list will do', cases: fc.array(fc.nat(), { minLength: 1 }), needs: [], told: () => [], check: () => {},
  }),
];
`;

/** Threads would take longer to start from the sources than this small lab takes. */
const VERIFY = ['verify', '.', '--jobs', '1', '--runs', '10'];

/** The lone lab with a property that its mutant breaks, and the table of what fails. */
async function huntingGround(): Promise<LoneLab> {
  const lab = new LoneLab();
  lab.write('tests/examples.ts', lab.read('tests/index.ts'));
  lab.write('tests/index.ts', PROPERTY);
  const manifest = JSON.parse(lab.read('lab.json')) as { tests: object[] };
  manifest.tests.push({
    id: 'B2',
    part: 'B',
    kind: 'property',
    points: 1,
    property: 'All come back.',
  });
  lab.write('lab.json', JSON.stringify(manifest));
  if (recorded === undefined) {
    expect((await typed(lab, ...VERIFY, '--record')).exitCode).toBe(0);
    recorded = lab.read('mutants/failures.json');
  }
  lab.write('mutants/failures.json', recorded);
  return lab;
}

/** The table of a hunting ground. It is the same for all tests. */
let recorded: string | undefined;

const HUNTS = '.netsplit/hunts/echo';

interface List {
  readonly hunts: readonly { readonly name: string }[];
}

async function begun(): Promise<{ lab: LoneLab; name: string; plan: string }> {
  const lab = await huntingGround();
  const { hunts } = (await asked(lab, 'hunt')) as unknown as List;
  const [{ name } = { name: '' }] = hunts;
  await typed(lab, 'hunt', '.', '1');
  return { lab, name, plan: `${HUNTS}/${name}.ts` };
}

function planWith(faults: string): string {
  return `export const plan = {
  nodes: { c1: 'client', s1: 'server' },
  requests: [{ atMs: 0, node: 'c1', request: 'hello' }],
  faults: [${faults}],
};
`;
}

const CUT = `{ kind: 'cut', atMs: 0, links: [['c1', 's1']], forMs: 10 }`;

describe('netsplit hunt', () => {
  test('runs the plan on a program too', async () => {
    const { lab, plan } = await begun();
    lab.write(plan, planWith(CUT));
    lab.write(
      'silent.sh',
      `read l; echo '{"protocol":1}'
while read -r l; do case $l in *'"state"'*) echo '{"state":{}}';; *) echo {};; esac; done`,
    );
    const { exitCode, stdout } = await typed(lab, 'hunt', '.', '1', '--bin', 'sh silent.sh');
    expect(stdout).toMatch(/The mutant breaks.*Your program breaks.*view \S+-program\./s);
    expect(exitCode).toBe(1);
  });

  test('lists the hunts of a lab, and does not tell the mistakes', async () => {
    const lab = await huntingGround();
    const { exitCode, stdout } = await typed(lab, 'hunt');
    expect(stdout).toContain('Echo: bug hunts (0 of 1 caught)');
    expect(stdout).toContain('To break B2  every word comes back in the end');
    expect(stdout).toMatch(/^ {5}1 {2}[a-z ]+ {3}par: 1 fault, 1 request$/m);
    expect(stdout).toContain('Go hunting: npx netsplit hunt echo 1');
    expect(stdout).not.toContain('never-asks-again');
    expect(stdout).not.toContain('what was lost is not sent again');
    expect(exitCode).toBe(0);
    expect(await asked(lab, 'hunt')).toEqual({
      lab: 'echo',
      caught: 0,
      hunts: [
        {
          number: 1,
          name: expect.stringMatching(/^[a-z-]+$/) as unknown,
          part: 'B',
          test: 'B2',
          property: 'a word that was lost is said again',
          rules: ['within 1000 ms of healing: every word comes back'],
          reading: { work: 'waldo-1994', section: '4.3' },
          par: { faults: 1, requests: 1 },
          caught: false,
          best: null,
        },
      ],
    });
  });

  test('makes a plan the first time, which runs and catches nothing yet', async () => {
    const lab = await huntingGround();
    const first = await typed(lab, 'hunt', '.', '1');
    expect(first.stdout).toMatch(/Made \.netsplit\/hunts\/echo\/[a-z-]+\.ts: write the run there/);
    expect(first.exitCode).toBe(0);
    const second = await typed(lab, 'hunt', '.', '1');
    expect(second.stdout).toContain('· at 0 ms c1 is asked hello');
    expect(second.stdout).toContain(
      '✓ The reference stands: 1 of 1 request answered, no message lost',
    );
    expect(second.stdout).toContain('· The mutant stands, too');
    expect(second.stdout).toContain('It got away: the property holds on both.');
    expect(second.exitCode).toBe(1);
  });

  test('does not count a plan that catches the mistake as it was made', async () => {
    const lab = await huntingGround();
    // A mutant that answers nothing breaks in any run at all.
    const diff = lab.read('mutants/never-asks-again.diff').replace(/--- [^]*/, ANSWERS_NOBODY);
    lab.write('mutants/never-asks-again.diff', diff);
    await typed(lab, ...VERIFY, '--record');
    await typed(lab, 'hunt', '.', '1');
    const { stdout, exitCode } = await typed(lab, 'hunt', '.', '1');
    expect(stdout).toContain('this is the plan as it was made for you');
    expect(stdout).not.toContain('The mistake');
    expect(exitCode).toBe(1);
    const { plan } = (await asked(lab, 'hunt', '.', '1')) as { plan: string };
    // An editor may format the file on saving.
    const formatted = readFileSync(plan, 'utf8').replaceAll("'", '"').replaceAll('\n', '\r\n');
    writeFileSync(plan, `// My notes.\n${formatted}`);
    expect(await asked(lab, 'hunt', '.', '1')).toMatchObject({
      outcome: 'untouched',
      isRecord: false,
    });
    expect((await asked(lab, 'hunt')) as object).toMatchObject({ caught: 0 });
  });

  test('keeps a hunt’s name, number and plan when the lab gets another mutant', async () => {
    const { lab, name, plan } = await begun();
    expect.soft(lab.read(plan)).toContain(`npx netsplit hunt echo ${name}\n`);
    // This mutant's name has the same code name, and sorts first.
    lab.write('mutants/mistake-924.diff', lab.read('mutants/never-asks-again.diff'));
    await typed(lab, ...VERIFY, '--record');
    lab.write(plan, planWith(CUT));
    const { hunt } = (await asked(lab, 'hunt', '.', name)) as { hunt: { number: number } };
    expect.soft(hunt).toMatchObject({ number: 1, answer: { mutant: 'never-asks-again' } });

    // Plans of earlier versions name their hunt by its number.
    lab.write(plan, `//   npx netsplit hunt echo 2\n${planWith(CUT)}`);
    expect((await typed(lab, 'hunt', '.', '2')).stderr).toContain(`hunt echo ${name}`);

    lab.remove('mutants/never-asks-again.diff');
    await typed(lab, ...VERIFY, '--record');
    expect(await asked(lab, 'hunt', '.')).toMatchObject({ hunts: [{ number: 2 }] });
  });

  test('shows examples of what the part admits, and no other, in the plan', async () => {
    const { lab, plan } = await begun();
    const text = lab.read(plan);
    expect(text).toContain("nodes: { c1: 'client', s1: 'server' }");
    expect(text).toContain(
      "// { kind: 'partition', atMs: 20, groups: [['c1'], ['s1']], forMs: 100 },",
    );
    expect(text).toContain("// { kind: 'cut'");
    expect(text).not.toContain("kind: 'crash'");
  });

  test('tells the mistake when it is caught, and keeps the fewest faults', async () => {
    const { lab, name, plan } = await begun();
    lab.write(plan, planWith(`${CUT}, { kind: 'cut', atMs: 90, links: [['s1', 'c1']], forMs: 5 }`));
    const two = await typed(lab, 'hunt', '.', name);
    expect(two.stdout).toContain(
      '✗ The mutant breaks: this did not happen within 1000 ms: every word comes back.',
    );
    expect(two.stdout).toContain(
      'Caught, in 2 faults, 1 request. It can be done in 1 fault, 1 request.',
    );
    expect(two.stdout).toContain('The mistake  what was lost is not sent again');
    expect(two.stdout).toContain('mutants/never-asks-again.diff');
    expect(two.stdout).toContain('-    this.setTimer(word, 30);');
    expect(two.exitCode).toBe(0);

    lab.write(plan, planWith(CUT));
    const one = await typed(lab, 'hunt', '.', ...name.split('-'));
    expect(one.stdout).toContain('Before, it took you 2 faults, 1 request. That is par.');
    lab.write(plan, planWith(`${CUT}, ${CUT}`));
    const worse = await asked(lab, 'hunt', '.', '1');
    expect(worse).toEqual({
      lab: 'echo',
      hunt: expect.objectContaining({
        caught: true,
        best: { faults: 1, requests: 1, at: expect.any(String) as unknown },
        answer: {
          mutant: 'never-asks-again',
          mistake: 'what was lost is not sent again',
          reading: { work: 'waldo-1994', section: '4.3' },
          source: `${lab.dir}/mutants/never-asks-again.diff`,
        },
      }) as unknown,
      outcome: 'caught',
      plan: `${lab.dir}/${plan}`,
      faults: 2,
      requests: 1,
      isRecord: false,
      mutant: expect.objectContaining({
        violation: expect.objectContaining({ kind: 'stalled' }) as unknown,
        requests: { made: 1, wanting: 1, answered: 0 },
      }) as unknown,
      reference: {
        events: expect.any(Number) as unknown,
        virtualMs: expect.any(Number) as unknown,
        requests: { made: 1, wanting: 1, answered: 1 },
        lost: 1,
        story: [],
      },
      trace: expect.stringMatching(/\.trace\.ndjson$/) as unknown,
    });
    const list = await typed(lab, 'hunt');
    expect(list.stdout).toMatch(/✓ {2}1 {2}.* {3}1 fault, 1 request {2}par: 1 fault, 1 request/);
    expect(list.stdout).toContain('All of them are caught.');
  });

  test.skipIf(process.platform === 'win32')(
    'watches the plan: runs it at every save, and goes on after one that cannot be used',
    async () => {
      const { lab, plan } = await begun();
      const child = lab.start(['hunt', '.', '1', '--watch']);
      const end = ended(child);
      const seen = (text: string): Promise<void> =>
        new Promise((resolve) => {
          child.stdout?.on('data', (chunk: string) => {
            if (chunk.includes(text)) resolve();
          });
        });
      await seen('Watching');
      const broken = seen('does not export `plan`');
      lab.write(plan, 'export const plans = {};');
      await broken;
      const caught = seen('Caught, in 1 fault, 1 request.');
      lab.write(plan, planWith(CUT));
      await caught;
      child.kill('SIGINT');
      const { signal, stderr } = await end;
      expect([signal, stderr]).toEqual(['SIGINT', '']);
      expect(await asked(lab, 'hunt')).toMatchObject({ caught: 1 });
    },
  );

  test('keeps a trace that replays, on the mutant by its hunting name', async () => {
    const { lab, name, plan } = await begun();
    lab.write(plan, planWith(CUT));
    const { trace } = (await asked(lab, 'hunt', '.', '1')) as { trace: string };
    const again = await asked(lab, 'replay', trace);
    expect(again).toMatchObject({ same: true, subject: `hunt:${name}` });
    expect((await typed(lab, 'replay', trace, '--solution')).exitCode).toBe(1);
    expect((await typed(lab, 'replay', trace, '--lines')).trouble?.message).toContain('give away');
  });

  test.each([
    [
      'a fault beyond the model',
      planWith(`{ kind: 'crash', atMs: 10, node: 's1', forMs: 5 }`),
      /crash is not in the model of part B, which has one-way cut, partition, slow link/,
    ],
    ['a syntax error', 'export const plan = {', /line 1/],
    ['no plan in it', 'export const plans = {};', /does not export `plan`/],
    ['code that throws', "throw new Error('not today');", /cannot be loaded: Error: not today/],
    ['another cluster', planWith(`{ kind: 'cut', atMs: 0, links: [['c1', 's2']] }`), /names s2/],
  ])('answers a plan with %s in words, with exit code 3', async (_, text, says) => {
    const { lab, plan } = await begun();
    lab.write(plan, text);
    const { exitCode, trouble } = await typed(lab, 'hunt', '.', '1');
    expect(trouble?.message).toMatch(says);
    expect([exitCode, trouble?.kind]).toEqual([3, 'input']);
  });

  test('says when the reference breaks as well, and counts nothing', async () => {
    const { lab, plan } = await begun();
    lab.write(plan, planWith('').replace('requests:', 'delayMs: 900,\n  requests:'));
    const { exitCode, stdout } = await typed(lab, 'hunt', '.', '1');
    expect(stdout).toContain('✗ The reference breaks: this did not happen within 1000 ms');
    expect(stdout).toContain('This does not count: the reference breaks as well.');
    expect(exitCode).toBe(1);
    expect(await asked(lab, 'hunt')).toMatchObject({ caught: 0 });
  });

  test('blames the plan, and no fault, if the reference gets what the property never asks', async () => {
    const { lab, plan } = await begun();
    const saidTo = async (text: string): Promise<string> => {
      lab.write(plan, text);
      return (await typed(lab, 'hunt', '.', '1')).stdout.replaceAll(/\s+/g, ' ');
    };
    const misdirected = await saidTo(planWith('').replace("node: 'c1'", "node: 's1'"));
    expect(misdirected).toContain('requests[0] goes to s1, whose role is server, and not client');
    expect(misdirected).not.toContain('these faults');
    expect(await saidTo(planWith('').replace("'hello'", '{}'))).toContain(
      'requests[0].request is an object, and should be a text',
    );
    expect(await saidTo(planWith('').replace(", s1: 'server'", ''))).toContain(
      'it has no server s1',
    );
  });

  test('offers a crash of a role that the property crashes', async () => {
    const lab = await huntingGround();
    const crashing = PROPERTY.replace('client: [1, 2], server: 1', 'server: 1, client: 1')
      .replace('oneWayCuts,', 'oneWayCuts, crashes,')
      .replace('oneWayCuts()', "crashes({ roles: ['server'] })");
    lab.write('tests/index.ts', crashing);
    const { plan } = (await asked(lab, 'hunt', '.', '1')) as { plan: string };
    expect(readFileSync(plan, 'utf8')).toContain("{ kind: 'crash', atMs: 20, node: 's1'");
  });

  test.each([
    [
      'asks a node of the right role',
      PROPERTY.replace('client: [1, 2], server: 1', 'server: 1, client: [1, 9]'),
    ],
    ['is a list if the cases are lists', OF_LISTS],
  ])('makes a plan that %s', async (_, tests) => {
    const lab = await huntingGround();
    lab.write('tests/index.ts', tests);
    await typed(lab, 'hunt', '.', '1');
    expect(await asked(lab, 'hunt', '.', '1')).toMatchObject({ outcome: 'survived' });
  });

  test('names what there is for what there is not', async () => {
    const { lab, name } = await begun();
    const unknown = await typed(lab, 'hunt', '.', '7');
    expect(unknown.trouble?.message).toBe('echo has no hunt "7".');
    expect(unknown.exitCode).toBe(2);
    const near = await typed(lab, 'hunt', '.', `${name}x`);
    expect(near.trouble?.message).toContain(`Did you mean ${name}?`);
    const none = await typed(new LoneLab(), 'hunt', '.');
    expect(none.trouble?.message).toBe('echo has no bug hunts.');
    expect(none.exitCode).toBe(3);
  });
});

describe('netsplit verify', () => {
  test('says when the table of what fails is old, and which command makes it anew', async () => {
    const lab = await huntingGround();
    expect(await asked(lab, ...VERIFY)).toMatchObject({ labs: [{ failures: { stale: [] } }] });
    lab.write(
      'tests/examples.ts',
      lab.read('tests/examples.ts').replace('withinMs: 500', 'withinMs: 400'),
    );
    const { exitCode, stdout } = await typed(lab, ...VERIFY);
    expect(stdout).toContain(
      '! mutants/failures.json is out of date: npx netsplit verify echo --record',
    );
    expect(exitCode).toBe(0);
    await typed(lab, ...VERIFY, '--record');
    expect((await typed(lab, ...VERIFY)).stdout).not.toContain('out of date');
    lab.remove('mutants/never-asks-again.diff');
    expect(await asked(lab, ...VERIFY)).toMatchObject({
      labs: [{ failures: { stale: ['never-asks-again'] } }],
    });
  });

  test('runs only those tests again whose module has changed', async () => {
    const lab = await huntingGround();
    const table = lab.read('mutants/failures.json');
    lab.write('mutants/failures.json', table.replaceAll(/("[AB]\d+"): ".*"/g, '$1: "as before"'));
    lab.write('tests/index.ts', PROPERTY.replace('withinMs: 1000', 'withinMs: 900'));
    await typed(lab, ...VERIFY, '--record');
    const { starter } = JSON.parse(lab.read('mutants/failures.json')) as {
      starter: { fails: Record<string, string> };
    };
    expect(starter.fails).toEqual({
      A1: 'as before',
      B1: 'as before',
      B2: expect.not.stringContaining('as before') as unknown,
    });
    expect(await asked(lab, ...VERIFY)).toMatchObject({ labs: [{ failures: { stale: [] } }] });
  });

  test('asks for the table anew after a change of given code that no test imports', async () => {
    const lab = await huntingGround();
    lab.write('given.ts', 'export const RETRY_MS = 10;\n');
    expect((await typed(lab, ...VERIFY)).stdout).toContain('failures.json is out of date');
  });

  test('does not ask for the table anew after a comment', async () => {
    const lab = await huntingGround();
    lab.write('tests/examples.ts', `// a word\n${lab.read('tests/examples.ts')}`);
    expect(await asked(lab, ...VERIFY)).toMatchObject({ labs: [{ failures: { stale: [] } }] });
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
