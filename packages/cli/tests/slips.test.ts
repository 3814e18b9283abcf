import { expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

test('a failure is followed by the slips of its run and of the source', async () => {
  const lab = new LoneLab();
  const slips = 'this.send(`c${[9, 10].sort()[0]}${[from][-1]}`, word);';
  lab.write(
    'solution/index.ts',
    lab.read('solution/index.ts').replace('this.send(from, word);', slips),
  );
  const { stdout } = await typed(lab, 'test', '--solution');
  expect(stdout).toMatch(
    /not do what you mean\s+\S*index\.ts:24:\d+\s+in A1, sort\(\) put 10 before 9/,
  );
  expect(await asked(lab, 'test', '--solution')).toMatchObject({
    slips: [{ what: expect.stringContaining('sort()') }, { line: 24 }],
  });
  expect(await asked(lab, 'test', '--solution', '--no-diagnosis')).not.toHaveProperty('slips');
});

test('an empty catch around a refused message is named', async () => {
  const lab = new LoneLab();
  const solution = lab.read('solution/index.ts');
  const output = async (handler: string): Promise<string> => {
    const sending = `try { this.send(from, { word: undefined } as never); } catch { ${handler} }`;
    lab.write('solution/index.ts', solution.replace('this.send(from, word);', sending));
    return (await typed(lab, 'test', '--solution')).stdout;
  };
  expect(await output('')).toMatch(/empty\s+catch\s+hides\s+the\s+error\s+if\s+this.send/);
  expect(await output("this.note('refused');")).not.toContain('catch hides');
});

test('a constant that is undefined because two files import each other is named', async () => {
  const lab = new LoneLab();
  const solution = lab.read('solution/index.ts').replace('this.send(from, word);', 'limit();');
  const imports = "import { limit } from './limit.ts';\nexport const MOST = 2;";
  lab.write('solution/index.ts', `${imports}\n${solution}`);
  const slipsWith = async (code: string): Promise<unknown> => {
    lab.write('solution/limit.ts', `import { MOST } from './index.ts';\n${code}`);
    return asked(lab, 'test', '--solution');
  };
  expect(
    await slipsWith('const TWICE = 2 * MOST;\nexport const limit = () => TWICE;'),
  ).toMatchObject({
    slips: [
      {
        file: 'solution/limit.ts',
        line: 2,
        what: expect.stringContaining('`MOST` is still undefined'),
      },
    ],
  });
  const later =
    'const NAMES = Object.freeze({ MOST: 1 });\nclass Box { most = MOST; }\nexport const limit = () => [MOST, NAMES, Box];';
  expect(await slipsWith(later)).toMatchObject({ slips: [] });
});
